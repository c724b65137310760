package io.sluice.node.cluster.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class MemoryBudgetTest {
    private static final long MIB = 1 << 20;
    private static final Duration LONG_WAIT = Duration.ofMinutes(1);

    private final MemoryBudget budget = new MemoryBudget(8 * MIB);

    @Test
    void oneAccountLeavesRoomForAnotherAndBothForSmallCalls() {
        assertThat(mebibytesGrantedTo("a")).isEqualTo(5);
        assertThat(mebibytesGrantedTo("b")).isEqualTo(2);
        assertThat(mebibytesGrantedTo("c")).isZero();

        assertThat(budget.open("c").tryGrowTo(MemoryBudget.SMALL_BYTES_MAX)).isTrue();
        assertThat(budget.refusals()).isEqualTo(3);
    }

    @Test
    void theOnlyLargeReservationFitsWhateverItsSize() {
        assertThat(budget.open("a").tryGrowTo(20 * MIB)).isTrue();
        assertThat(budget.open("b").tryGrowTo(MIB)).isFalse();
    }

    @Test
    void aWaiterGetsWhatAnotherGivesBack() {
        Reservation first = budget.open("a");
        first.countAnyway(5 * MIB);
        CompletableFuture<Void> second = budget.open("a").growTo(2 * MIB, LONG_WAIT);
        assertThat(second).isNotDone();

        first.close();

        assertThat(second).isCompleted();
        assertThat(budget.usedBytes()).isEqualTo(2 * MIB);
    }

    @Test
    void aWaiterIsThrottledWhenItsTimeIsOver() {
        budget.open("a").countAnyway(5 * MIB);

        assertThat(budget.open("a").growTo(MIB, Duration.ZERO))
                .failsWithin(LONG_WAIT)
                .withThrowableThat()
                .withMessageContaining("no memory to spare");
        assertThat(budget.waiting()).isZero();
    }

    @Test
    void aCancelledWaiterIsForgotten() {
        budget.open("a").countAnyway(5 * MIB);

        budget.open("a").growTo(MIB, Duration.ofMillis(50)).cancel(false);

        await().until(() -> budget.waiting() == 0);
    }

    @Test
    void theSumStaysWithinTheLimitAndAllComesBack() {
        Random random = new Random(1);
        List<Reservation> open = new ArrayList<>();
        for (int step = 0; step < 20_000; step++) {
            if (open.size() < 50) {
                open.add(budget.open("account-" + random.nextInt(3)));
            }
            Reservation chosen = open.get(random.nextInt(open.size()));
            switch (random.nextInt(4)) {
                case 0 -> {
                    chosen.close();
                    open.remove(chosen);
                }
                case 1 -> chosen.assignTo("account-" + random.nextInt(3));
                default -> chosen.tryGrowTo(1L << random.nextInt(10, 21));
            }
            assertThat(budget.usedBytes()).isLessThanOrEqualTo(budget.limitBytes());
        }

        open.forEach(Reservation::close);

        assertThat(open).noneMatch(closed -> closed.tryGrowTo(1));
        assertThat(budget.usedBytes()).isZero();
        assertThat(mebibytesGrantedTo("account-0")).isEqualTo(5);
    }

    private int mebibytesGrantedTo(String account) {
        int granted = 0;
        while (budget.open(account).tryGrowTo(MIB)) {
            granted++;
        }
        return granted;
    }

    @Test
    void aSlowCallerLosesItsMemoryOnlyWhenAnotherNeedsIt() {
        MemoryBudget small = new MemoryBudget(8 * MIB);
        Reservation slow = small.open("a");
        Reservation recent = small.open("a");
        slow.countAnyway(4 * MIB);
        recent.countAnyway(MIB);
        slow.awaitCaller(slow::close);
        IntStream.range(0, 2 * MemoryBudget.CALLER_TICKS_MAX).forEach(second -> small.tick());
        assertThat(small.usedBytes()).isEqualTo(5 * MIB);

        recent.awaitCaller(recent::close);
        CompletableFuture<Void> needed = small.open("a").growTo(2 * MIB, LONG_WAIT);
        assertThat(needed).isNotDone();
        small.tick();

        assertThat(needed).isCompleted();
        assertThat(small.usedBytes()).isEqualTo(3 * MIB);
    }
}
