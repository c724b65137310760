package io.sluice.node.worker.firehose;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.OutboundBudget;
import io.sluice.node.model.stream.BatchPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DeliveryBudgetTest {
    private final MemoryBudget memory = new MemoryBudget(200 << 20);
    private final DeliveryBudget budget = new DeliveryBudget(memory, Runnable::run);
    private final CompletableFuture<Void> hanging = new CompletableFuture<>();
    private final List<String> begun = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 40})
    void storesThatHangLeaveRoomForAnother(int count) {
        IntStream.rangeClosed(0, count).mapToObj(store -> "s" + store).forEach(budget::use);
        long large = budget.storeBatchBytesMax();
        for (int store = 1; store <= count; store++) {
            for (int batch = 0; batch < 20; batch++) {
                var unused = run("s" + store, batch < 2 ? large : large / 32, "hangs", hanging);
            }
        }

        assertThat(run("s0", large, "works", CompletableFuture.allOf())).isCompleted();
        assertThat(memory.usedBytes()).isLessThanOrEqualTo(memory.limitBytes() / 2);
    }

    @Test
    void endpointsThatDoNotReadLeaveRoomForAnother() {
        OutboundBudget outbound = OutboundBudget.of(10_000, memory);
        IntStream.range(0, 100).mapToObj(any -> DeliveryBudget.ENDPOINTS).forEach(budget::use);

        for (int endpoint = 0; endpoint < 100; endpoint++) {
            assertThat(outbound.newShare().tryBegin((int) budget.endpointBatchBytesMax() * 4 / 3, false))
                    .isPresent();
        }
    }

    @Test
    void largeBatchesTakeTurnsAndSmallOnesPassThem() {
        long large = budget.storeBatchBytesMax();
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        var first = run("s", large, "first", hanging);
        var dropped = budget.runBatch("s", plan(large), stopped, any -> hanging);
        var second = run("s", large, "second", CompletableFuture.allOf());
        var small = run("s", 1_000, "small", CompletableFuture.allOf());

        stopped.complete(null);
        assertThat(begun).containsExactly("first", "small");
        hanging.complete(null);

        assertThat(List.of(first, second, small)).allMatch(CompletableFuture::isDone);
        assertThat(dropped).isCompletedExceptionally();
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void batchesRunSideBySideWhileTheyFit() {
        long large = budget.storeBatchBytesMax();
        List.of(large / 3, large / 20, 100L)
                .forEach(bytes -> IntStream.range(0, 20).forEach(any -> {
                    var unused = run("s" + bytes, bytes, "of " + bytes, hanging);
                }));

        assertThat(Stream.of(large / 3, large / 20, 100L).map(bytes -> Collections.frequency(begun, "of " + bytes)))
                .containsExactly(3, 5, 16);
    }

    private CompletableFuture<Void> run(String store, long bytes, String name, CompletableFuture<Void> work) {
        return budget.runBatch(store, plan(bytes), new CompletableFuture<>(), reservation -> {
            begun.add(name);
            return work;
        });
    }

    private static BatchPlan plan(long bytes) {
        return new BatchPlan(1, 2, bytes, 0, 1, "plan", 0);
    }
}
