package io.sluice.node.edge.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.edge.delivery.format.PlainFormat;
import io.sluice.node.edge.delivery.format.RecordSplitter;
import io.sluice.node.model.stream.BatchPlan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
