package io.sluice.node.sim;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetShardIteratorRequest;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.PutRecordsRequestEntry;
import io.sluice.api.v1.PutRecordsResultEntry;
import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.leader.stream.ShardSetup;
import io.sluice.node.machine.Machine;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writers and readers use the real API of streams under faults, in periods ten hours apart with changing retention.
 * After each period, what they saw is compared with a full read of each shard.
 */
final class StreamSimulation {
    private static final int SHARDS = 3;
    private static final int PERIODS = 6;
    private static final int HOURS_APART = 10;
    private static final ResourceId STREAM = new ResourceId(1);

    private final SimulatedRouter router;
    private final SeededRandom random;
    private final List<SimulatedStreams> nodes;
    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private final List<Reading> readings = new ArrayList<>();
    private final List<List<ByteString>> batches = new ArrayList<>();
    private int period;
    private int firstKeptPeriod;
    private int retentionHours = 24;
    private int sent;

    private record Acknowledged(int period, String shard, String sequence, ByteString data) {}

    /**
     * What one iterator returned.
     *
     * @param acknowledgedBefore the greatest sequence number acknowledged before the iterator was asked for
     * @param sentBefore records sent before it was granted
     */
    private record Reading(
            GetShardIteratorRequest request, String acknowledgedBefore, int sentBefore, List<ShardRecord> records) {}

    record Result(int records, int expiredPeriods, List<String> digests) {}

    StreamSimulation(long seed, Supplier<Machine> machines, Supplier<ReplicaStore> stores) {
        router = new SimulatedRouter(seed, machines, stores, (command, reply, rows) -> {});
        random = router.random;
        nodes = IntStream.range(0, 3)
                .mapToObj(node -> new SimulatedStreams(router, node))
                .toList();
    }

    Result run() {
        router.form();
        router.await(call(
                StreamServiceGrpc.getCreateStreamMethod(),
                CreateStreamRequest.newBuilder()
                        .setStreamName("s")
                        .setShardCount(SHARDS)
                        .build()));
        for (period = 0; period < PERIODS; period++) {
            changeRetention();
            changeRetention();
            router.underFaults(3_000, List.of(this::put, this::put, this::read, this::read, this::sweep));
            IntStream.range(0, SHARDS).mapToObj(StreamSimulation::shardId).forEach(this::check);
            readings.clear();
            router.tasks.after(TimeUnit.HOURS.toMillis(HOURS_APART), () -> {});
            router.tasks.run();
        }
        return new Result(acknowledged.size(), firstKeptPeriod, router.finish());
    }

    private void changeRetention() {
        int hours = random.one(List.of(24, 36, 48));
        firstKeptPeriod = Math.max(firstKeptPeriod, period - Math.min(hours, retentionHours) / HOURS_APART);
        router.await(router.send(
                TabletId.CATALOG, new StreamCommand.ChangeRetention(STREAM, hours, hours > retentionHours)));
        router.await(new ShardSetup(router, STREAM, 0).run());
        retentionHours = hours;
    }

    private CompletableFuture<?> sweep() {
        return router.send(new TabletId(1 + random.below(2)), new TabletCommand.Sweep(STREAM));
    }

    private CompletableFuture<?> put() {
        PutRecordsRequest.Builder request = PutRecordsRequest.newBuilder().setStreamName("s");
        for (int i = random.below(6); i >= 0; i--) {
            request.addRecordsBuilder()
                    .setPartitionKey("k" + random.below(20))
                    .setData(ByteString.copyFromUtf8(Integer.toString(sent++)));
        }
        return call(StreamServiceGrpc.getPutRecordsMethod(), request.build()).thenAccept(response -> {
            batches.add(request.getRecordsList().stream()
                    .map(PutRecordsRequestEntry::getData)
                    .toList());
            for (int i = 0; i < request.getRecordsCount(); i++) {
                PutRecordsResultEntry result = response.getRecords(i);
                acknowledged.add(new Acknowledged(
                        period,
                        result.getShardId(),
                        result.getSequenceNumber(),
                        request.getRecords(i).getData()));
            }
        });
    }

    private CompletableFuture<?> read() {
        String shard = shardId(random.below(SHARDS));
        List<String> known =
                acknowledgedIn(shard).stream().map(Acknowledged::sequence).toList();
        GetShardIteratorRequest.Builder request = iterator(
                        shard, random.one(List.of("TRIM_HORIZON", "LATEST", "AT_TIMESTAMP")))
                .setTimestamp(router.tasks.nowMillis() - random.below(2_000));
        if (!known.isEmpty() && random.percent(40)) {
            request.setShardIteratorType(random.percent(50) ? "AT_SEQUENCE_NUMBER" : "AFTER_SEQUENCE_NUMBER")
                    .setStartingSequenceNumber(random.one(known));
        }
        return call(StreamServiceGrpc.getGetShardIteratorMethod(), request.build())
                .thenCompose(granted -> {
                    Reading reading = new Reading(
                            request.build(),
                            known.isEmpty() ? "" : known.get(known.size() - 1),
                            sent,
                            new ArrayList<>());
                    readings.add(reading);
                    return put().thenCompose(done -> readToEnd(granted.getShardIterator(), reading.records()));
                });
    }

    private CompletableFuture<Void> readToEnd(String iterator, List<ShardRecord> into) {
        var request = GetRecordsRequest.newBuilder().setShardIterator(iterator).setLimit(1 + random.below(40));
        return call(StreamServiceGrpc.getGetRecordsMethod(), request.build())
                .thenCompose(page -> into.addAll(page.getRecordsList())
                        ? readToEnd(page.getNextShardIterator(), into)
                        : CompletableFuture.allOf());
    }

    private void check(String shard) {
        List<ShardRecord> all = new ArrayList<>();
        router.await(call(
                        StreamServiceGrpc.getGetShardIteratorMethod(),
                        iterator(shard, "TRIM_HORIZON").build())
                .thenCompose(granted -> readToEnd(granted.getShardIterator(), all)));
        Rule.S2_SHARD_ORDER.holds(
                rises(all.stream().map(ShardRecord::getSequenceNumber))
                        && rises(acknowledgedIn(shard).stream().map(Acknowledged::sequence)),
                "numbers of ",
                shard,
                " do not rise");
        Map<ByteString, String> stored = new HashMap<>();
        all.forEach(record -> Rule.S1_DURABILITY.holds(
                stored.put(record.getData(), record.getSequenceNumber()) == null, "stored twice: ", record));
        for (List<ByteString> batch : batches) {
            Rule.S5_BATCH_ORDER.holds(
                    rises(batch.stream().filter(stored::containsKey).map(stored::get)), batch);
        }
        for (Acknowledged record : acknowledgedIn(shard)) {
            Rule rule = record.period() == period ? Rule.S1_DURABILITY : Rule.S11_RETENTION;
            rule.holds(
                    Objects.equals(
                            stored.remove(record.data()), record.period() < firstKeptPeriod ? null : record.sequence()),
                    record,
                    " in period ",
                    period);
        }
        Rule.S1_DURABILITY.holds(stored.isEmpty(), "never put: ", stored);
        readings.stream()
                .filter(reading -> reading.request().getShardId().equals(shard)
                        && !reading.records().isEmpty())
                .forEach(reading -> checkReading(reading, all));
    }

    private static void checkReading(Reading reading, List<ShardRecord> all) {
        int start = Collections.indexOfSubList(all, reading.records());
        Rule.S2_SHARD_ORDER.holds(start >= 0, "a reader saw another sequence: ", reading.request());
        GetShardIteratorRequest request = reading.request();
        Predicate<ShardRecord> wanted = switch (request.getShardIteratorType()) {
            case "AT_SEQUENCE_NUMBER" ->
                record -> record.getSequenceNumber().compareTo(request.getStartingSequenceNumber()) >= 0;
            case "AFTER_SEQUENCE_NUMBER" ->
                record -> record.getSequenceNumber().compareTo(request.getStartingSequenceNumber()) > 0;
            case "AT_TIMESTAMP" -> record -> record.getApproximateArrivalTimestamp() >= request.getTimestamp();
            case "LATEST" -> record -> Integer.parseInt(record.getData().toStringUtf8()) >= reading.sentBefore();
            default -> record -> true;
        };
        Rule.S6_ITERATORS.holds(all.subList(0, start).stream().noneMatch(wanted), "records were missed: ", request);
        // A record that was under way when the iterator was granted may fall on either side.
        boolean underWay = all.get(start).getSequenceNumber().compareTo(reading.acknowledgedBefore()) > 0;
        Rule.S6_ITERATORS.holds(underWay || wanted.test(all.get(start)), "began too early: ", request);
    }

    private List<Acknowledged> acknowledgedIn(String shard) {
        return acknowledged.stream()
                .filter(record -> record.shard().equals(shard))
                .sorted(Comparator.comparing(Acknowledged::sequence))
                .toList();
    }

    private static boolean rises(Stream<String> numbers) {
        List<String> all = numbers.toList();
        return all.equals(List.copyOf(new TreeSet<>(all)));
    }

    private static String shardId(int index) {
        return "shardId-%012d".formatted(index);
    }

    private static GetShardIteratorRequest.Builder iterator(String shard, String type) {
        return GetShardIteratorRequest.newBuilder()
                .setStreamName("s")
                .setShardId(shard)
                .setShardIteratorType(type);
    }

    private <Q, R> CompletableFuture<R> call(MethodDescriptor<Q, R> method, Q request) {
        return random.one(nodes).call(method, request);
    }
}
