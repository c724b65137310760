package io.sluice.node.worker.firehose;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.FormatConversion;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.firehose.format.ParquetFormat;
import io.sluice.node.worker.firehose.format.PlainFormat;
import io.sluice.node.worker.firehose.format.RecordSplitter;
import io.sluice.node.worker.firehose.format.UserRecord;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.record.v1.KplAggregate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BatchObjectsTest {
    private static final BatchPlan PLAN = new BatchPlan(1, 6, 0, 0, 1, "plan");
    private static final KeyTemplate KEYS = new KeyTemplate(
            "prefix", "!{a}!{b}/file", key -> values -> values.partitionKeys().getOrDefault(key, "errors"), "");
    private static final Destination DESTINATION = new Destination(
            1 << 20,
            Duration.ofSeconds(5),
            new Processing(true, RecordSplitter.JSON, any -> {}, PartitionQuery.parse("{a, b}")),
            new PlainFormat(PlainFormat.Compression.NONE, true),
            new Destination.Place("bucket", KEYS),
            new Destination.Place("bucket", KEYS),
            Optional.empty());

    @Test
    void partitionKeysThatGiveOnePrefixShareItsObject() throws IOException {
        assertThat(objects("{'a':1,'b':23}", " {'a':12,'b':3}\n{'a':4,'b':5}").values())
                .containsExactly("{\"a\":1,\"b\":23}\n{\"a\":12,\"b\":3}\n", "{\"a\":4,\"b\":5}\n");
    }

    @Test
    void aRepetitionHasTheSameKeysAlsoWhenRecordsHaveExpired() throws IOException {
        assertThat(objects("{'a':1,'b':2}", "text").keySet())
                .hasSize(2)
                .isEqualTo(objects("{'a':1,'b':2,'c':3}", "{}", "{'a':1,'b':2}", "text")
                        .keySet());
    }

    @Test
    void badRecordsAndExpiredOnesAreCounted() {
        BatchObjects batch = batch("{'a':1,'b':2}", "{'a':'.','b':'.'}", "{'a':1,'b':2} {");
        assertThat(batch.outcome().results()).map(Enum::name).containsExactly("DELIVERED", "FAILED", "FAILED");
        assertThat(batch.expired()).isEqualTo(2);
    }

    @Test
    void aBatchEndsByTimeMemoryAndPartitions() {
        BatchLimits timed = new BatchLimits(DESTINATION, Long.MAX_VALUE);
        assertThat(Stream.of(0, 60_000, 60_001).map(millis -> timed.add(record("{}", millis))))
                .containsExactly(true, true, false);
        assertThat(timed.dueMillis()).isEqualTo(5_000);
        BatchLimits small = new BatchLimits(DESTINATION, 1);
        assertThat(Stream.of("{}", "{}").map(data -> small.add(record(data, 0))))
                .containsExactly(true, false);
        BatchLimits split = new BatchLimits(DESTINATION, Long.MAX_VALUE);
        assertThat(IntStream.range(0, 5_000)
                        .takeWhile(number -> split.add(record("{'a':1,'b':" + number + "}", 0)))
                        .count())
                .isBetween(1_000L, 1_100L);
    }

    @Test
    void oneRecordCannotHaveMorePartitionsThanABatch() {
        BatchObjects batch = batch(
                IntStream.range(0, 1_200)
                        .mapToObj(number -> "{'a':1,'b':" + number % 1_100 + "}")
                        .collect(Collectors.joining()),
                " ");

        assertThat(batch.outcome().results())
                .hasSize(1_201)
                .filteredOn(Outcome.Result.FAILED::equals)
                .hasSize(101);
    }

    @Test
    void whatGrowsAsParquetCountsTowardsTheMemoryOfABatch() {
        var settings = FormatConversion.newBuilder();
        settings.getSchemaConfigurationBuilder()
                .setColumns(IntStream.range(0, 400)
                        .mapToObj(number -> "c" + number + ":int")
                        .collect(Collectors.joining(",", "a array<struct<", ">>")));
        Destination wide = new Destination(
                1 << 20,
                Duration.ZERO,
                new Processing(false, RecordSplitter.NONE, any -> {}, PartitionQuery.NONE),
                new ParquetFormat(settings.build()),
                DESTINATION.objects(),
                DESTINATION.errors(),
                Optional.empty());
        BatchLimits limits = new BatchLimits(wide, 1 << 20);
        BatchObjects batch = new BatchObjects(wide, PLAN);
        ShardRecord small = record("{'a':[" + "{},".repeat(3_000) + "{}]}", 0);

        batch.add(List.of(small, record("{'a':[" + "{},".repeat(90_000) + "{}]}", 0)));

        assertThat(Stream.of(small, small).map(limits::add)).containsExactly(true, false);
        assertThat(batch.outcome().results()).map(Enum::name).containsExactly("DELIVERED", "FAILED");
    }

    @Test
    void noPartOfALargeAggregateIsRejected() throws NoSuchAlgorithmException {
        var aggregate = KplAggregate.newBuilder().addPartitionKeys("key");
        IntStream.range(0, 50_010).forEach(number -> aggregate.addRecordsBuilder());
        ByteString packed = aggregate.build().toByteString();
        ByteString data = ByteString.fromHex("f3899ac2")
                .concat(packed)
                .concat(ByteString.copyFrom(MessageDigest.getInstance("MD5").digest(packed.toByteArray())));
        List<UserRecord> good = new ArrayList<>();

        new Processing(true, RecordSplitter.NONE, any -> {}, PartitionQuery.NONE)
                .run(
                        ShardRecord.newBuilder().setData(data).build(),
                        (part, keys) -> good.add(part),
                        (part, reason) -> {});

        assertThat(good.size()).isEqualTo(50_010);
    }

    @Test
    void aLongReasonDoesNotMultiplyTheSizeOfABatch() throws IOException {
        BatchObjects batch = batch("{'a':1,'b':2}".repeat(100));

        batch.rejectAll("\0€".repeat(5_000));

        assertThat(batch.next().orElseThrow().content().size()).isLessThan(100 * 300);
    }

    private static Map<String, String> objects(String... data) throws IOException {
        BatchObjects batch = batch(data);
        Map<String, String> objects = new TreeMap<>();
        for (var next = batch.next(); next.isPresent(); next = batch.next()) {
            objects.put(next.get().key(), new String(next.get().content().array(), StandardCharsets.UTF_8));
        }
        return objects;
    }

    private static BatchObjects batch(String... data) {
        BatchObjects batch = new BatchObjects(DESTINATION, PLAN);
        batch.add(Stream.of(data).map(one -> record(one, 0)).toList());
        return batch;
    }

    private static ShardRecord record(String data, long millis) {
        return ShardRecord.newBuilder()
                .setData(ByteString.copyFromUtf8(data.replace('\'', '"')))
                .setApproximateArrivalTimestamp(millis)
                .build();
    }
}
