package io.sluice.node.worker.firehose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.firehose.format.RecordRules;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class BatchLimitsTest {
    private static final long MINUTE = 60_000;

    private final Deliveries deliveries = new Deliveries();

    @Test
    void aBacklogIsCutOnlyWhereItsFolderChanges() {
        BatchLimits hourly = limits(Long.MAX_VALUE);
        deliveries.settings.setPrefix("data/!{timestamp:HH/mm}/");
        BatchLimits byMinute = limits(Long.MAX_VALUE);

        assertThat(Stream.of(0L, 59 * MINUTE, 60 * MINUTE).map(millis -> hourly.add(arrivedAt(millis))))
                .containsExactly(true, true, false);
        assertThat(Stream.of(0L, MINUTE, MINUTE + 1).map(millis -> byMinute.add(arrivedAt(millis))))
                .containsExactly(true, true, false);
        assertThat(hourly.dueMillis()).isEqualTo(5_000);
    }

    @ParameterizedTest
    @CsvSource({"1, 11", "3, 32"})
    void aBacklogGrowsToTheSizeForEachPartition(int partitions, int records) {
        deliveries.withQuery("{k}");
        BatchLimits limits = limits(Long.MAX_VALUE);

        assertThat(taken(limits, number -> "{'k':" + number % partitions + ",'v':'" + "x".repeat(100_000) + "'}"))
                .isEqualTo(records);
        assertThat(limits.dueMillis()).isZero();
    }

    @Test
    void partitionsEndABatchOnlyByTheirMemory() {
        deliveries.withQuery("{k}");

        assertThat(taken(limits(4 << 20), number -> "{'k':" + number + "}")).isBetween(4_000L, 5_000L);
        assertThat(taken(limits(4 << 20), number -> "{'k':1}")).isGreaterThan(10_000L);
        assertThat(taken(limits(1), number -> "{'k':1}")).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void aValueCountsForEachColumnThatTakesIt(RecordRules rules) {
        deliveries.rules = rules;
        mapColumnsToOneKey(30);

        assertThat(taken(limits(10 << 20), number -> "{'v':'" + "x".repeat(100_000) + "'}"))
                .isEqualTo(3);
    }

    @Test
    void nullsCountAndCommasInTextsDoNot() {
        deliveries.withColumns(IntStream.range(0, 400)
                .mapToObj(number -> "c" + number + ":int")
                .collect(Collectors.joining(",", "t string, a array<struct<", ">>")));

        assertThat(taken(limits(1 << 20), number -> "{'a':[" + "{'c0':1},".repeat(3_000) + "{}]}"))
                .isOne();
        assertThat(taken(limits(1 << 20), number -> "{'t':'" + ",".repeat(100_000) + "'}"))
                .isEqualTo(5);
    }

    @Test
    void aRowThatIsTooLargeIsAnErrorButFailsAnOldPlan() throws IOException {
        mapColumnsToOneKey(100);
        String large = "{'v':'" + "x".repeat(900_000) + "'}";

        assertThat(deliveries.write(large, "{'v':'x'}").reasons())
                .singleElement()
                .asString()
                .contains("too large");
        deliveries.rules = RecordRules.LOOSE;
        assertThatThrownBy(() -> deliveries.write(large)).hasMessageContaining("too large");
    }

    @Test
    void aGrowingObjectAsksForItsMemory() {
        mapColumnsToOneKey(10);
        BatchObjects batch = new BatchObjects(deliveries.compile(), new BatchPlan(1, 13, 0, 0, 1, "plan", 0), 0);
        batch.add(Collections.nCopies(12, Deliveries.record("{'v':'" + "x".repeat(900_000) + "'}")));
        MemoryBudget memory = new MemoryBudget(40 << 20);
        DeliveryBudget budget = new DeliveryBudget(memory, Runnable::run);
        MemoryBudget.Reservation reservation = memory.open("");

        assertThatThrownBy(() -> batch.next(bytes -> budget.growFor(bytes, reservation)))
                .hasMessageContaining("too large for this node's heap");
    }

    private void mapColumnsToOneKey(int count) {
        List<String> names =
                IntStream.range(0, count).mapToObj(number -> "c" + number).toList();
        deliveries.withColumns(String.join(" string,", names) + " string");
        names.forEach(
                name -> deliveries.deserializer().getOpenXJsonSerDeBuilder().putColumnToJsonKeyMappings(name, "v"));
    }

    private BatchLimits limits(long bytesMax) {
        return new BatchLimits(deliveries.compile(), deliveries.rules, () -> bytesMax);
    }

    private static long taken(BatchLimits limits, IntFunction<String> records) {
        return IntStream.range(0, 100_000)
                .mapToObj(records)
                .map(Deliveries::record)
                .takeWhile(limits::add)
                .count();
    }

    private static ShardRecord arrivedAt(long millis) {
        return Deliveries.record("{}").toBuilder()
                .setApproximateArrivalTimestamp(millis)
                .build();
    }
}
