package io.sluice.node.sim;

import com.google.protobuf.ByteString;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.PackedRecords;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.PutRecordsResponse;
import io.sluice.api.v1.RegisterStreamConsumerRequest;
import io.sluice.api.v1.Shard;
import io.sluice.api.v1.ShardFilter;
import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.StartingPosition;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.SubscribeToShardRequest;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.message.Digests;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.leader.stream.ShardSetup;
import io.sluice.node.leader.topic.DeliveryMeters;
import io.sluice.node.leader.topic.TopicDelivery;
import io.sluice.node.machine.Machine;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.raft.api.ProposeFailure;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Three nodes put numbered records and repeat their calls, a topic delivers, and a consumer subscribes, while the
 * stream is resharded and replicas fail.
 */
final class ReshardSimulation {
    private static final ResourceId STREAM = new ResourceId(1);
    private static final String ARN = "arn:aws:kinesis:us-east-1:" + SimulatedRouter.ACCOUNT + ":stream/s";

    private final SimulatedRouter router;
    private final SeededRandom random;
    private final List<SimulatedStreams> nodes;
    private final CatalogReply.Placed topic;
    private final String consumer;
    /** Each key's records have the data 1, 2, 3 and so on. */
    private final Map<String, Integer> counts = new TreeMap<>();

    private final Map<String, List<ShardRecord>> pushed = new TreeMap<>();
    private final Map<String, String> continuations = new TreeMap<>();
    private final Set<String> ended = new TreeSet<>();
    private int calls;

    ReshardSimulation(long seed, Supplier<Machine> machines) {
        router = new SimulatedRouter(seed, machines, MemoryReplicaStore::new, (command, reply, rows) -> {});
        random = router.random;
        nodes = IntStream.range(0, 3)
                .mapToObj(node -> new SimulatedStreams(router, node))
                .toList();
        router.form();
        router.await(node().call(
                        StreamServiceGrpc.getCreateStreamMethod(),
                        CreateStreamRequest.newBuilder()
                                .setStreamName("s")
                                .setShardCount(2)
                                .build()));
        consumer = router.await(node().call(
                                StreamServiceGrpc.getRegisterStreamConsumerMethod(),
                                RegisterStreamConsumerRequest.newBuilder()
                                        .setStreamArn(ARN)
                                        .setConsumerName("c")
                                        .build()))
                .getConsumer()
                .getConsumerArn();
        TopicSettings settings = new TopicSettings(SimulatedRouter.ACCOUNT, "t", new TreeMap<>());
        topic = router.await(router.create(
                new ResourceName(ResourceKind.TOPIC, SimulatedRouter.ACCOUNT, "t"),
                id -> new TopicCommand.Create(id, settings, new TreeMap<>())));
        router.await(router.send(
                topic.tablet(),
                new TopicCommand.Subscribe(
                        topic.resource(),
                        new Subscriber(SimulatedRouter.ACCOUNT, "", Subscriber.STREAM, ARN, ""),
                        new TreeMap<>(Map.of("RawMessageDelivery", "true")))));
    }

    /** Returns how many shards the stream has had. */
    int run() {
        router.underFaults(
                12_000,
                List.of(
                        () -> put("a", false),
                        () -> put("b", true),
                        this::publish,
                        this::deliverSomewhere,
                        this::deliverSomewhere,
                        this::reshard,
                        this::checkCoverage,
                        () -> allShards()
                                .thenCompose(
                                        shards -> subscribe(random.one(shards).getShardId()))));
        router.await(new ShardSetup(router, STREAM, 0).run());
        TopicDelivery last = delivery(
                query -> router.tablet(topic.tablet()).leader().orElseThrow().query(query, 0));
        boolean more = true;
        while (more) {
            more = router.await(last.step());
        }
        List<Shard> shards = router.await(allShards());
        Map<String, List<Integer>> byKey = new TreeMap<>();
        // Children have greater ids than their parents.
        shards.forEach(shard -> check(shard)
                .forEach(record -> byKey.computeIfAbsent(record.getPartitionKey(), any -> new ArrayList<>())
                        .add(Integer.valueOf(record.getData().toStringUtf8()))));
        counts.forEach((key, count) -> Rule.S4_KEY_ORDER.holds(
                IntStream.rangeClosed(1, count).boxed().toList().equals(byKey.get(key)),
                key,
                " has ",
                byKey.getOrDefault(key, List.of()),
                " of ",
                count));
        router.finish();
        return shards.size();
    }

    /** The same call reaches a second node, at once or after further reshards. */
    private CompletableFuture<?> put(String writer, boolean packs) {
        PutRecordsRequest.Builder request =
                PutRecordsRequest.newBuilder().setStreamName("s").setRequestId("call-" + calls++);
        PackedRecords.Builder packed = PackedRecords.newBuilder();
        for (int i = random.below(8); i >= 0; i--) {
            String key = writer + random.below(6);
            if (packs) {
                packed.addRecordsBuilder().setPartitionKey(key).setData(next(key));
            } else {
                request.addRecordsBuilder().setPartitionKey(key).setData(next(key));
            }
        }
        request.setPackedRecords(packed.build().toByteString());
        Supplier<CompletableFuture<PutRecordsResponse>> attempt =
                () -> node().call(StreamServiceGrpc.getPutRecordsMethod(), request.build());
        return attempt.get()
                .thenAcceptBoth(
                        router.pause(1 + random.below(random.percent(20) ? 1_000 : 20))
                                .thenCompose(later -> attempt.get()),
                        (first, second) -> Rule.S1_DURABILITY.holds(
                                first.equals(second), "a retry got ", second, " after ", first));
    }

    private CompletableFuture<?> publish() {
        List<Publication> messages = new ArrayList<>();
        for (int i = random.below(6); i >= 0; i--) {
            String group = "t" + random.below(6);
            byte[] body = next(group).toByteArray();
            messages.add(new Publication(
                    Payloads.encode(body, new byte[0], List.of(), "", "", group, ""), body.length, group, "", false));
        }
        return router.send(topic.tablet(), new TopicCommand.Publish(topic.resource(), messages));
    }

    /** Like a leader that froze after it had read the messages, and sends them late. */
    private CompletableFuture<?> deliverSomewhere() {
        SimulatedReplica replica = random.one(router.tablet(topic.tablet()).replicas);
        Reply read = replica.query(new TopicQuery.Undelivered(topic.resource(), 0), 0);
        TopicDelivery late =
                delivery(query -> query instanceof TopicQuery.Undelivered ? read : replica.query(query, 0));
        return ignoring(
                ProposeFailure.class::isInstance,
                late.step()
                        .thenCompose(compiled -> router.pause(1 + random.below(500)))
                        .thenCompose(thawed -> late.step()));
    }

    private TopicDelivery delivery(Function<Query, Reply> replica) {
        return new TopicDelivery(
                new TopicDelivery.Parts(
                        topic.tablet(),
                        replica,
                        router,
                        new SimulatedEndpoints(router).fanouts(),
                        DeliveryMeters.of(new SimpleMeterRegistry()),
                        MemoryBudget.ofHeap(),
                        Runnable::run),
                topic.resource());
    }

    /** Sometimes the node that began it dies. */
    private CompletableFuture<?> reshard() {
        return node().openShards()
                .thenCompose(open -> {
                    Shard one = random.one(open);
                    return router.send(
                            TabletId.CATALOG,
                            random.one(List.<Command>of(
                                    new StreamCommand.Split(
                                            STREAM,
                                            index(one),
                                            first(one)
                                                    .add(last(one))
                                                    .shiftRight(1)
                                                    .toString()),
                                    new StreamCommand.Merge(STREAM, index(one), index(random.one(open))),
                                    new StreamCommand.Scale(STREAM, 1 + random.below(5)))));
                })
                .thenCompose(begun -> random.percent(20)
                        ? CompletableFuture.completedFuture(begun)
                        : new ShardSetup(router, STREAM, 0).run());
    }

    private CompletableFuture<?> checkCoverage() {
        var filter = ShardFilter.newBuilder()
                .setType(random.one(List.of("AT_LATEST", "AT_TRIM_HORIZON", "AT_TIMESTAMP")))
                .setTimestamp(router.tasks.nowMillis() - random.below(5_000));
        return node().shards(filter).thenAccept(shards -> {
            BigInteger next = BigInteger.ZERO;
            for (Shard shard : shards.stream()
                    .sorted(Comparator.comparing(ReshardSimulation::first))
                    .toList()) {
                Rule.S3_COVERAGE.holds(first(shard).equals(next), filter, shards);
                next = last(shard).add(BigInteger.ONE);
            }
            Rule.S3_COVERAGE.holds(next.equals(BigInteger.TWO.pow(128)), filter, shards);
        });
    }

    /** Reads a few events from where the last subscription stopped, and goes away. */
    private CompletableFuture<?> subscribe(String shard) {
        if (ended.contains(shard)) {
            return CompletableFuture.allOf();
        }
        String after = continuations.getOrDefault(shard, "");
        var request = SubscribeToShardRequest.newBuilder()
                .setConsumerArn(consumer)
                .setShardId(shard)
                .setStartingPosition(StartingPosition.newBuilder()
                        .setType(after.isEmpty() ? "TRIM_HORIZON" : "AFTER_SEQUENCE_NUMBER")
                        .setSequenceNumber(after));
        return ignoring(
                cause -> cause instanceof CancellationException
                        || (cause instanceof ApiFailure failure
                                && failure.error().shape() == ErrorShape.RESOURCE_IN_USE),
                node().open(StreamServiceGrpc.getSubscribeToShardMethod(), request.build())
                        .thenCompose(events -> events.run(event -> {
                            pushed.computeIfAbsent(shard, any -> new ArrayList<>())
                                    .addAll(event.getRecordsList());
                            continuations.put(shard, event.getContinuationSequenceNumber());
                            if (!event.hasContinuationSequenceNumber()) {
                                ended.add(shard);
                            }
                            return random.percent(40)
                                    ? CompletableFuture.failedFuture(new CancellationException())
                                    : router.pause(10);
                        })));
    }

    private List<ShardRecord> check(Shard shard) {
        String id = shard.getShardId();
        List<ShardRecord> all = new ArrayList<>();
        Set<Long> totals = new TreeSet<>();
        String iterator = router.await(node().oldest(id));
        GetRecordsResponse page;
        do {
            page = router.await(node().records(iterator, 1 + random.below(10)));
            iterator = page.getNextShardIterator();
            all.addAll(page.getRecordsList());
            totals.add(all.size() + page.getRecordsBehindLatest());
            Rule.S10_LAG.holds(
                    Long.signum(page.getMillisBehindLatest()) == Long.signum(page.getRecordsBehindLatest()), page);
        } while (!iterator.isEmpty() && page.getRecordsCount() > 0);
        Rule.S10_LAG.holds(totals.equals(Set.of((long) all.size())), "the lag promised ", totals, " of ", all.size());
        boolean closed =
                !shard.getSequenceNumberRange().getEndingSequenceNumber().isEmpty();
        Rule.S4_KEY_ORDER.holds(
                closed == iterator.isEmpty() && closed == (page.getChildShardsCount() > 0), shard, page);
        for (ShardRecord record : all) {
            BigInteger hash = new BigInteger(
                    1, new Digests().ofBody(record.getPartitionKeyBytes().toByteArray()));
            Rule.S3_COVERAGE.holds(
                    hash.compareTo(first(shard)) >= 0 && hash.compareTo(last(shard)) <= 0, record, shard);
        }
        // The first may meet the claim of an earlier one.
        router.await(subscribe(id).thenCompose(done -> subscribe(id)));
        Rule.S9_FAN_OUT.holds(all.equals(pushed.get(id)), "the consumer got other records of ", id);
        return all;
    }

    private static CompletableFuture<?> ignoring(Predicate<Throwable> expected, CompletableFuture<?> step) {
        return step.handle((done, thrown) -> {
            if (thrown != null && !expected.test(Failures.cause(thrown))) {
                throw new CompletionException(Failures.cause(thrown));
            }
            return true;
        });
    }

    private ByteString next(String key) {
        return ByteString.copyFromUtf8(counts.merge(key, 1, Integer::sum).toString());
    }

    private CompletableFuture<List<Shard>> allShards() {
        return node().shards(ShardFilter.newBuilder());
    }

    private SimulatedStreams node() {
        return random.one(nodes);
    }

    private static int index(Shard shard) {
        return Integer.parseInt(shard.getShardId().replace("shardId-", ""));
    }

    private static BigInteger first(Shard shard) {
        return new BigInteger(shard.getHashKeyRange().getStartingHashKey());
    }

    private static BigInteger last(Shard shard) {
        return new BigInteger(shard.getHashKeyRange().getEndingHashKey());
    }
}
