package io.sluice.node.edge.stream.group;

import com.google.common.collect.Lists;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.StartingPosition;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.GroupMeters;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletReply;
import io.sluice.node.edge.resource.ResourceRouting;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.edge.stream.read.IteratorOperations;
import io.sluice.node.edge.stream.read.ReadOperations;
import io.sluice.node.edge.stream.read.RecordPage;
import io.sluice.node.edge.stream.read.ShardIterator;
import io.sluice.node.edge.stream.shard.LocalShards;
import io.sluice.node.edge.stream.shard.ShardMap;
import io.sluice.node.edge.stream.shard.ShardMaps;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.stream.ShardPosition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;

/** What the operations and the members of consumer groups work with. */
public record GroupServices(
        ServiceParts parts,
        StreamRouting routing,
        LocalShards local,
        IteratorOperations iterators,
        ReadOperations reads,
        ResourceRouting queues,
        GroupMeters meters,
        Duration electionTimeoutMax) {
    private static final StartingPosition OLDEST =
            StartingPosition.newBuilder().setType("TRIM_HORIZON").build();

    /** Shards that one call asks about at once. */
    private static final int LOOKUPS_MAX = 100;

    private static final long ELECTION_MILLIS_MIN = 2_000;

    private static final Action CONSUME = Action.of(ResourceKind.STREAM, "ConsumeStream");

    private static final Action SEND = Action.of(ResourceKind.QUEUE, "SendMessage");
    private static final Pattern QUEUE_NAME = Pattern.compile("[\\w.-]{1,80}");

    static String checked(String field, String name) {
        if (!StreamRouting.NAME.matcher(name).matches()) {
            throw StreamErrors.violation(field, "satisfy regular expression pattern: " + StreamRouting.NAME);
        }
        return name;
    }

    /** The results, in the order of the shards. */
    static <T, R> CompletableFuture<List<R>> eachShard(List<T> shards, Function<T, CompletableFuture<R>> ask) {
        List<R> all = new ArrayList<>();
        return Futures.inOrder(
                        Lists.partition(shards, LOOKUPS_MAX),
                        chunk -> Futures.map(chunk, ask).thenAccept(all::addAll))
                .thenApply(done -> all);
    }

    /** How long the catalog may be without a leader: a follower's timeout, and a second round after a split vote. */
    long electionMillis() {
        return Math.max(ELECTION_MILLIS_MIN, 2 * electionTimeoutMax.toMillis());
    }

    /** One step of a member, with a deadline of its own. */
    public ApiCall step(Caller caller) {
        return new ApiCall(
                System.nanoTime() + parts.times().defaultTime().toNanos(),
                caller,
                CONSUME,
                Optional.empty(),
                true,
                parts.memory().open(caller.account()));
    }

    /** A step that needs no permission, or has it already. */
    public ApiCall step() {
        return step(Caller.development(""));
    }

    CompletableFuture<LocatedResource> stream(ApiCall call, String name) {
        return routing.locate(call, routing.name(call, name, ""));
    }

    /** A queue that the caller may send to. */
    CompletableFuture<LocatedResource> queue(ApiCall call, String name) {
        return queue(call, SEND, name);
    }

    CompletableFuture<LocatedResource> queue(ApiCall call, Action action, String name) {
        StreamErrors.require(
                QUEUE_NAME.matcher(name).matches(), "A queue is given by its name, of 1 to 80 characters.");
        return queues.find(call, action, new ResourceName(ResourceKind.QUEUE, call.account(), name))
                .thenApply(found -> found.orElseThrow(() -> missingQueue(name)));
    }

    /** A queue of a pipe. Checks no permission. */
    public CompletableFuture<LocatedResource> listedQueue(String account, String name) {
        return queues.findListed(step(), new ResourceName(ResourceKind.QUEUE, account, name))
                .thenApply(found -> found.orElseThrow(() -> missingQueue(name)));
    }

    /** Fails if the queue is gone or full. */
    public CompletableFuture<Void> deliver(LocatedResource queue, DeliveryBatch batch) {

        return queues.execute(step(), queue, RequestId.NONE, new TabletCommand.Deliver(batch.limitedFor(any -> true)))
                .thenApply(TabletReply.Accepted.class::cast)
                .thenAccept(reply -> {
                    if (!reply.refused().isEmpty()) {
                        throw missingQueue(queue.name().name());
                    }
                    if (!reply.full().isEmpty()) {
                        throw fullQueue(queue);
                    }
                    meters.piped().increment(batch.items().size());
                });
    }

    /** Fails if the queue is full. Unlike a refused delivery, it writes nothing to the log. */
    public CompletableFuture<LocatedResource> withRoom(LocatedResource queue) {
        return queues.size(step(), queue.tablet(), queue.id()).thenApply(size -> {
            if (size.isFull()) {
                throw fullQueue(queue);
            }
            return queue;
        });
    }

    private static ApiFailure fullQueue(LocatedResource queue) {
        return new ApiFailure(ErrorShape.OVER_LIMIT, "Queue " + queue.name().name() + " is full.");
    }

    static ApiFailure missingQueue(String name) {
        return new ApiFailure(ErrorShape.RESOURCE_NOT_FOUND, "Queue " + name + " not found.");
    }

    public CompletableFuture<Reply> execute(ConsumerCommand command) {
        return routing.execute(
                step(),
                TabletId.CATALOG,
                parts.ids().fresh(ApiOperation.CONSUME_STREAM).only(),
                command);
    }

    public <R extends Reply> CompletableFuture<R> query(
            ApiCall call, LocatedResource stream, ConsumerQuery query, Class<R> type) {
        return routing.query(call, TabletId.CATALOG, query)
                .thenApply(reply -> StreamErrors.expect(type, reply, stream.name()));
    }

    /** All pipes of the cluster, from the leader of the catalog. */
    public CompletableFuture<List<Pipe>> pipes(ApiCall call) {
        return routing.query(call, TabletId.CATALOG, new ConsumerQuery.ListPipes())
                .thenApply(reply -> ((ConsumerReply.Pipes) reply).pipes());
    }

    /** The pipes of one stream or queue, from the leader of the catalog. One of release 0.4.0 adds all others. */
    public CompletableFuture<List<Pipe>> pipes(ApiCall call, ResourceId source) {
        return routing.query(call, TabletId.CATALOG, new ConsumerQuery.ListPipes(Optional.of(source)))
                .thenApply(reply -> ((ConsumerReply.Pipes) reply).pipes());
    }

    /** Where a new group begins in each shard. */
    public CompletableFuture<List<ShardPosition>> beginning(
            ApiCall call, LocatedResource stream, StartingPosition start) {
        return start.equals(StartingPosition.getDefaultInstance())
                ? CompletableFuture.completedFuture(List.of())
                : routing.maps()
                        .load(stream, call.deadlineNanos())
                        .thenCompose(map -> withShardsAt(call, map, start))
                        .thenCompose(map -> positions(call, map, shardsUpTo(map, start), start));
    }

    /** A pipe counts all that expires from its position on, so it needs one even to begin at the oldest record. */
    public CompletableFuture<List<ShardPosition>> beginningOfPipe(
            ApiCall call, LocatedResource stream, StartingPosition start) {
        return beginning(call, stream, start.equals(StartingPosition.getDefaultInstance()) ? OLDEST : start);
    }

    /** Adds the archived shards that were open at a position. */
    CompletableFuture<ShardMap> withShardsAt(ApiCall call, ShardMap map, StartingPosition start) {
        long millis = millisOf(map, start);
        return routing.maps()
                .withArchived(
                        map, new ShardMaps.ArchiveRange(0, millis, millis, Integer.MAX_VALUE), call.deadlineNanos());
    }

    /** The shards that need a position. Where there is an archive, later ones get their leases in their turn. */
    static List<Integer> shardsUpTo(ShardMap map, StartingPosition start) {
        return map.all()
                .filter(shard -> !map.hasArchive() || shard.openedMillis() <= millisOf(map, start))
                .map(ShardPlacement::index)
                .toList();
    }

    private static long millisOf(ShardMap map, StartingPosition start) {
        return switch (start.getType()) {
            case "TRIM_HORIZON" -> map.horizonMillis();
            case "AT_TIMESTAMP" -> Math.max(map.horizonMillis(), start.getTimestamp());
            default -> Long.MAX_VALUE;
        };
    }

    CompletableFuture<List<ShardPosition>> positions(
            ApiCall call, ShardMap map, List<Integer> shards, StartingPosition start) {
        StreamErrors.require(
                shards.size() == 1 || start.getSequenceNumber().isEmpty(),
                "A sequence number is a position in one shard only.");
        boolean mayHaveExpired = millisOf(map, start) == map.horizonMillis();
        return eachShard(
                shards,
                shard -> iterators
                        .seek(call, map, shard, start)
                        .thenApply(found -> new ShardPosition(shard, found.number()))
                        .thenCompose(found -> mayHaveExpired
                                ? afterExpired(call, map, found)
                                : CompletableFuture.completedFuture(found)));
    }

    /** A search also finds the expired records that are not removed yet. */
    private CompletableFuture<ShardPosition> afterExpired(ApiCall call, ShardMap map, ShardPosition from) {
        return lag(call, map, from).thenApply(left -> new ShardPosition(from.shard(), left.first()));
    }

    /** What a shard has from a position on, by the word of its leader. */
    CompletableFuture<StreamReply.Lag> lag(ApiCall call, ShardMap map, ShardPosition from) {
        StreamQuery query = new StreamQuery.Lag(map.stream().id(), from.shard(), from.next());
        return routing.query(call, map.tabletOf(from.shard()), query)
                .thenApply(reply -> StreamErrors.expect(
                        StreamReply.Lag.class, reply, map.stream().name()));
    }

    /** Reads without waiting for records. Empty if the shard has expired. The caller must end the call. */
    CompletableFuture<Optional<GetRecordsResponse>> read(
            ApiCall call, LocatedResource stream, ShardPosition from, int countMax) {
        ShardIterator start = new ShardIterator(stream.name(), stream.id(), from.shard(), from.next(), 0, 0);
        return routing.maps()
                .get(stream, call.deadlineNanos())
                .thenCompose(map -> routing.maps().having(map, from.shard(), call.deadlineNanos()))
                .thenCompose(map -> map.has(from.shard())
                        ? reads.readNearby(call, map, new RecordPage(start, countMax, map, local.cipher()))
                                .thenApply(Optional::of)
                        : CompletableFuture.completedFuture(Optional.empty()));
    }
}
