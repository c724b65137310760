package io.sluice.node.edge.stream.read;

import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.SubscribeToShardRequest;
import io.sluice.api.v1.SubscribeToShardResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.ShardIds;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.EventSource;
import io.sluice.node.edge.call.StatusMapping;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.edge.stream.shard.LocalShards;
import io.sluice.node.edge.stream.shard.ShardMap;
import io.sluice.node.edge.stream.shard.StreamMeters;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.edge.stream.shard.Targets;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** SubscribeToShard. Each subscription reads for itself and holds one response, so a slow one delays no other. */
public final class ShardSubscriptions {
    private static final long LIFE_MILLIS = 300_000;
    private static final long CHECK_MILLIS = 500;
    private static final long AUTHORIZE_MILLIS = 1_000;
    private static final long UNREAD_SECONDS_MAX = 60;
    private static final int OPEN_MAX = 5_000;

    private final ServiceParts parts;
    private final StreamRouting routing;
    private final Targets targets;
    private final LocalShards local;
    private final IteratorOperations iterators;
    private final ReadOperations reads;
    private final AtomicInteger open;
    private volatile boolean stopping;

    public ShardSubscriptions(
            ServiceParts parts,
            StreamRouting routing,
            Targets targets,
            LocalShards local,
            IteratorOperations iterators,
            ReadOperations reads,
            StreamMeters meters) {
        this.parts = parts;
        this.routing = routing;
        this.targets = targets;
        this.local = local;
        this.iterators = iterators;
        this.reads = reads;
        this.open = meters.subscriptions();
    }

    /** A subscription that meets another fails with its first event, as on AWS. */
    public CompletableFuture<EventSource<SubscribeToShardResponse>> open(
            ApiCall call, Targets.Target consumer, SubscribeToShardRequest request) {
        LocatedResource stream = consumer.stream();
        int shard = StreamErrors.shardIndex(stream.name(), request.getShardId());
        if (open.get() >= OPEN_MAX) {
            throw new ApiFailure(ErrorShape.LIMIT_EXCEEDED, "A node serves at most " + OPEN_MAX + " subscriptions.");
        }
        CallId id = routing.id(call, "", ApiOperation.SUBSCRIBE_TO_SHARD, stream.name());
        StreamCommand.Claim claim = new StreamCommand.Claim(stream.id(), shard, consumer.consumer(), id.number(0));
        return routing.maps()
                .get(stream, call.deadlineNanos())
                .thenCompose(map -> routing.maps().having(map, shard, call.deadlineNanos()))
                .thenCompose(map -> iterators
                        .seek(call, map, shard, request.getStartingPosition())
                        .thenCompose(start -> {
                            StreamErrors.stopIfDryRun(request.getDryRun(), "SubscribeToShard");
                            return routing.execute(call, map.tabletOf(shard), id.only(), claim)
                                    .thenApply(claimed -> new Subscription(call, consumer, map, claim, start));
                        }));
    }

    /** Subscriptions end within a second, as if their time were over. */
    public void stop() {
        stopping = true;
    }

    private static boolean isThrottled(@Nullable Throwable thrown) {
        return thrown != null
                && Failures.cause(thrown) instanceof ProposeFailure failure
                && failure.kind() == ProposeFailure.Kind.OVERLOADED;
    }

    /** Takes one step at a time. */
    private final class Subscription implements EventSource<SubscribeToShardResponse> {
        private final ApiCall opening;
        private final Targets.Target consumer;
        private final ShardMap map;
        private final StreamCommand.Claim claim;
        private final long endMillis = parts.clockMillis().getAsLong() + LIFE_MILLIS;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private ShardIterator position;
        private long checkedMillis;
        private long authorizedMillis = parts.clockMillis().getAsLong();
        private boolean shardEnded;

        Subscription(
                ApiCall opening,
                Targets.Target consumer,
                ShardMap map,
                StreamCommand.Claim claim,
                ShardIterator start) {
            this.opening = opening;
            this.consumer = consumer;
            this.map = map;
            this.claim = claim;
            this.position = start;
        }

        @Override
        public CompletableFuture<Void> run(Function<SubscribeToShardResponse, CompletableFuture<Void>> send) {
            open.incrementAndGet();
            step(send, 0);
            return ended.whenComplete((done, thrown) -> open.decrementAndGet());
        }

        private void step(Function<SubscribeToShardResponse, CompletableFuture<Void>> send, int waitMillis) {
            ApiCall call = new ApiCall(
                    System.nanoTime() + parts.times().defaultTime().toNanos(),
                    opening.caller(),
                    opening.action(),
                    opening.origin(),
                    opening.isGrpc(),
                    parts.memory().open(opening.account()));
            RecordPage page = new RecordPage(position, ReadOperations.RECORDS_MAX, map, local.cipher());
            var unused = CompletableFuture.completedFuture(call)
                    .thenCompose(this::check)
                    .thenCompose(checked -> reads.read(call, map, List.of(page), waitMillis))
                    .thenCompose(read -> authorize(call).thenApply(allowed -> read))
                    .thenCompose(read -> send.apply(event(page, read)).orTimeout(UNREAD_SECONDS_MAX, TimeUnit.SECONDS))
                    .whenCompleteAsync(
                            (sent, thrown) -> {
                                call.end();
                                if (isThrottled(thrown) && !stopping) {
                                    CompletableFuture.delayedExecutor(
                                                    CHECK_MILLIS, TimeUnit.MILLISECONDS, local.readers())
                                            .execute(() -> step(send, waitMillis));
                                } else if (thrown != null && StatusMapping.refusesCaller(Failures.error(thrown))) {
                                    // AWS has no event for this. The caller subscribes again, and is told then.
                                    ended.complete(null);
                                } else if (thrown != null) {
                                    ended.completeExceptionally(
                                            thrown.getCause() instanceof TimeoutException
                                                    ? new CancellationException()
                                                    : thrown);
                                } else if (shardEnded
                                        || stopping
                                        || parts.clockMillis().getAsLong() >= endMillis) {
                                    ended.complete(null);
                                } else {
                                    step(send, ReadOperations.WAIT_MILLIS_MAX);
                                }
                            },
                            local.readers());
        }

        /** After the read, which may have waited for records. */
        private CompletableFuture<?> authorize(ApiCall call) {
            long nowMillis = parts.clockMillis().getAsLong();
            if (call.caller().identity().trusted() || Math.abs(nowMillis - authorizedMillis) < AUTHORIZE_MILLIS) {
                return CompletableFuture.allOf();
            }
            return targets.consumer(call, consumer.arn()).thenRun(() -> authorizedMillis = nowMillis);
        }

        private SubscribeToShardResponse event(RecordPage page, GetRecordsResponse read) {
            position = page.position(0);
            shardEnded = read.getChildShardsCount() > 0;
            SubscribeToShardResponse.Builder event = SubscribeToShardResponse.newBuilder()
                    .addAllRecords(read.getRecordsList())
                    .setMillisBehindLatest(read.getMillisBehindLatest())
                    .addAllChildShards(read.getChildShardsList());
            if (!shardEnded) {
                event.setContinuationSequenceNumber(
                        map.sequenceNumber(claim.shard(), Math.max(0, position.number() - 1)));
            }
            return event.build();
        }

        /** Fails if the consumer is gone, or another subscription has the shard. */
        private CompletableFuture<Void> check(ApiCall call) {
            long nowMillis = parts.clockMillis().getAsLong();
            if (Math.abs(nowMillis - checkedMillis) < CHECK_MILLIS) {
                return CompletableFuture.allOf();
            }
            checkedMillis = nowMillis;
            ResourceName name = map.stream().name();
            return require(
                            call,
                            TabletId.CATALOG,
                            new StreamQuery.Consumers(claim.stream()),
                            reply -> ((StreamReply.Consumers) reply)
                                    .consumers().stream().anyMatch(consumer::is),
                            () -> StreamErrors.missingConsumer(name, claim.consumer()))
                    .thenCompose(registered -> require(
                            call,
                            map.tabletOf(claim.shard()),
                            new StreamQuery.Inspect(claim.stream(), claim.shard()),
                            reply -> reply instanceof StreamReply.Inspected shard
                                    && shard.subscriptions().contains(claim.subscription()),
                            () -> replaced(name)));
        }

        private ApiFailure replaced(ResourceName stream) {
            return new ApiFailure(
                    ErrorShape.RESOURCE_IN_USE,
                    "Another active subscription exists for this consumer: "
                            + String.join(
                                    ":",
                                    stream.account(),
                                    stream.name(),
                                    ShardIds.of(claim.shard()),
                                    claim.consumer()));
        }

        /** This node's replica may be behind, so only the leader's answer causes a failure. */
        private CompletableFuture<Void> require(
                ApiCall call, TabletId tablet, Query query, Predicate<Reply> holds, Supplier<ApiFailure> failure) {
            if (local.read(tablet, query, Reply.class).filter(holds).isPresent()) {
                return CompletableFuture.allOf();
            }
            return routing.query(call, tablet, query).thenAccept(reply -> {
                if (!holds.test(
                        StreamErrors.expect(Reply.class, reply, map.stream().name()))) {
                    throw failure.get();
                }
            });
        }
    }
}
