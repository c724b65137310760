package io.sluice.node.worker.firehose;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.firehose.format.PlainFormat;
import io.sluice.node.worker.firehose.format.RecordRules;
import io.sluice.node.worker.firehose.format.RecordSplitter;
import io.sluice.node.worker.firehose.format.UserRecord;
import io.sluice.node.worker.firehose.query.PartitionQuery;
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
    private static final BatchPlan PLAN = new BatchPlan(1, 6, 0, 0, 1, "plan", 0);
    private static final KeyTemplate KEYS = new KeyTemplate(
            "prefix", "!{a}!{b}/file", key -> values -> values.partitionKeys().getOrDefault(key, "errors"), "");
    private static final Destination DESTINATION = new Destination(
            1 << 20,
            Duration.ofSeconds(5),
            new Processing(true, RecordSplitter.JSON, any -> {}, PartitionQuery.parse("{a, b}", RecordRules.EXACT)),
            new PlainFormat(PlainFormat.Compression.NONE, true, RecordRules.EXACT),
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
    void oneRecordHasAThousandPartitionsAtMost() {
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

        assertThat(batch.next(bytes -> {}).orElseThrow().content().size()).isLessThan(100 * 450);
    }

    private static Map<String, String> objects(String... data) throws IOException {
        BatchObjects batch = batch(data);
        Map<String, String> objects = new TreeMap<>();
        for (var next = batch.next(bytes -> {}); next.isPresent(); next = batch.next(bytes -> {})) {
            objects.put(next.get().key(), new String(next.get().content().array(), StandardCharsets.UTF_8));
        }
        return objects;
    }

    private static BatchObjects batch(String... data) {
        BatchObjects batch = new BatchObjects(DESTINATION, PLAN, 0);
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
