package io.sluice.node.app.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

final class PeriodicTasksTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final PeriodicTasks tasks = new PeriodicTasks(NOPLogger.NOP_LOGGER);
    private final AtomicInteger runs = new AtomicInteger();

    @AfterEach
    void close() {
        tasks.close();
    }

    @Test
    void tasksThatHangOrFailHoldUpNoOtherOfTheirTick() {
        for (int hanging = 0; hanging < 3; hanging++) {
            tasks.every(PeriodicTasks.TICK_MILLIS, "hangs", PeriodicTasksTest::awaitInterrupt);
        }
        tasks.every(PeriodicTasks.TICK_MILLIS, "fails", () -> {
            throw new IllegalStateException("run " + runs.incrementAndGet());
        });

        await().atMost(TIMEOUT).until(() -> runs.get() >= 2);
    }

    @Test
    void closingAGroupInterruptsAndEndsOnlyItsTasks() {
        PeriodicTasks group = tasks.newGroup();
        AtomicInteger runsOfGroup = new AtomicInteger();
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        group.every(1, "hangs", () -> {
            runsOfGroup.incrementAndGet();
            interrupted.complete(awaitInterrupt());
        });
        await().atMost(TIMEOUT).until(() -> runsOfGroup.get() == 1);

        group.close();
        tasks.every(1, "goes on", runs::incrementAndGet);

        assertThat(interrupted).succeedsWithin(TIMEOUT).isEqualTo(true);
        await().atMost(TIMEOUT).until(() -> runs.get() > 20);
        assertThat(runsOfGroup).hasValue(1);
    }

    @Test
    void aTaskThatTheStartAwaitsDoesNotWaitForItsPeriod() {
        tasks.every(Duration.ofDays(1).toMillis(), "awaited", runs::incrementAndGet, () -> runs.get() < 3);

        await().atMost(TIMEOUT).until(() -> runs.get() == 3);
    }

    private static boolean awaitInterrupt() {
        try {
            new CountDownLatch(1).await();
            return false;
        } catch (InterruptedException e) {
            return true;
        }
    }
}
