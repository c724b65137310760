package io.sluice.node.app.warmup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** When a warm-up ends. */
final class WarmUpTest {
    private static final Duration LONG = Duration.ofMinutes(10);

    private final FakeLoad load = new FakeLoad();
    private final AtomicInteger servingChecks = new AtomicInteger();
    private final AtomicLong nowNanos = new AtomicLong();
    private final AtomicBoolean awaited = new AtomicBoolean();
    private final AtomicBoolean needed = new AtomicBoolean();
    private final AtomicBoolean caughtUp = new AtomicBoolean(true);
    private final AtomicInteger catchUpChecks = new AtomicInteger();
    private final AtomicLong appliedEntries = new AtomicLong(5_000);
    private final AtomicBoolean warm = new AtomicBoolean();

    @Test
    void itEndsWhenTheLoadIsDoneAndTheReplicasHaveCaughtUp() {
        WarmUp warmUp = start(LONG);
        await().until(() -> load.started);
        caughtUp.set(false);
        int checksBefore = catchUpChecks.get();
        await().until(() -> catchUpChecks.get() > checksBefore);
        load.done = true;
        await().until(() -> load.stopped);
        assertThat(warmUp.obstacle()).contains("warming up");

        caughtUp.set(true);

        await().untilTrue(warm);
        assertThat(warmUp.obstacle()).isEmpty();
    }

    @Test
    void itEndsWhenTheClusterComesToNeedTheNode() {
        WarmUp warmUp = start(LONG);
        assertThat(warmUp.isRunning()).isTrue();

        needed.set(true);

        await().untilTrue(warm);
        passTimeUntil(() -> !warmUp.isRunning());
        assertThat(load.stopped).isTrue();
    }

    @Test
    void itGoesOnIfTheNodeWasNeededOnlyForAMoment() {
        WarmUp warmUp = start(LONG);
        await().until(() -> load.started);
        needed.set(true);
        await().untilTrue(warm);

        needed.set(false);

        await().untilFalse(warm);
        assertThat(load.stopped).isFalse();
        warmUp.stop();
    }

    @Test
    void aNodeThatCallersWaitForIsReadyWhileItWarmsUp() {
        awaited.set(true);
        WarmUp warmUp = start(LONG);

        passTimeUntil(() -> load.started);

        assertThat(warmUp.obstacle()).isEmpty();
        assertThat(warmUp.isRunning()).isTrue();
        warmUp.stop();
    }

    @Test
    void earlyCallersOfAClusterThatStartsColdPreventTheLoad() {
        awaited.set(true);
        WarmUp warmUp = start(LONG);
        applyAndAwaitChecks(0);

        appliedEntries.addAndGet(1_000);

        await().until(() -> !warmUp.isRunning());
        assertThat(load.started).isFalse();
    }

    @Test
    void laterCallersOfAClusterThatStartsColdEndTheLoad() {
        awaited.set(true);
        WarmUp warmUp = start(LONG);
        passTimeUntil(() -> load.started);
        applyAndAwaitChecks(20);
        assertThat(load.stopped).isFalse();

        appliedEntries.addAndGet(1_000);

        await().until(() -> load.stopped && !warmUp.isRunning());
    }

    @Test
    void callersOfWarmNodesDoNotEndIt() {
        WarmUp warmUp = start(LONG);
        await().until(() -> load.started);

        applyAndAwaitChecks(1_000);

        assertThat(load.stopped).isFalse();
        warmUp.stop();
    }

    @Test
    void theLoadBeginsOnlyWhenTheNodeServesAndHasCaughtUp() {
        caughtUp.set(false);
        WarmUp warmUp = start(LONG);
        await().until(() -> catchUpChecks.get() >= 2);
        assertThat(servingChecks).hasValue(3);
        assertThat(load.started).isFalse();

        caughtUp.set(true);

        await().until(() -> load.started);
        warmUp.stop();
    }

    @Test
    void itEndsAtItsLimit() {
        start(Duration.ofMillis(1));

        passTimeUntil(warm::get);
        assertThat(load.stopped).isTrue();
    }

    @Test
    void aNodeThatHasNotCaughtUpIsNotReadyAtTheLimit() {
        WarmUp warmUp = start(LONG);
        await().until(() -> load.started);
        caughtUp.set(false);
        int checksBefore = catchUpChecks.get();
        await().until(() -> catchUpChecks.get() > checksBefore);

        nowNanos.addAndGet(2 * LONG.toNanos());

        await().until(() -> load.stopped);
        assertThat(warmUp.obstacle()).contains("catching up");
        caughtUp.set(true);
        await().untilTrue(warm);
    }

    @Test
    void itEndsEvenIfTheNodeNeverServes() {
        servingChecks.set(Integer.MIN_VALUE);
        start(Duration.ofMillis(1));

        passTimeUntil(warm::get);
    }

    @Test
    void aNodeThatIsNeededFromTheStartHasNone() {
        needed.set(true);

        assertThat(start(LONG).isRunning()).isFalse();
        assertThat(warm).isTrue();
        assertThat(load.started).isFalse();
    }

    @Test
    void aLimitOfZeroTurnsItOff() {
        assertThat(new WarmUp(Duration.ZERO, nowNanos::get).isRunning()).isFalse();
        start(Duration.ZERO);

        assertThat(warm).isTrue();
        assertThat(load.started).isFalse();
    }

    @Test
    void aNodeThatStopsDoesNotBecomeWarm() {
        WarmUp warmUp = start(LONG);

        warmUp.stop();

        await().until(() -> load.stopped);
        assertThat(warmUp.isRunning()).isTrue();
        assertThat(warm).isFalse();
    }

    @Test
    void theCompilersAreQuietAfterASecondInWhichTheyWorkedLittle() {
        AtomicLong nowMillis = new AtomicLong();
        AtomicLong compiledMillis = new AtomicLong(5_000);
        CompilerActivity compilers = new CompilerActivity(nowMillis::get, compiledMillis::get);

        nowMillis.set(999);
        assertThat(compilers.isQuiet()).isFalse();
        nowMillis.set(1_000);
        compiledMillis.addAndGet(250);
        assertThat(compilers.isQuiet()).isFalse();
        nowMillis.set(2_000);
        compiledMillis.addAndGet(249);
        assertThat(compilers.isQuiet()).isTrue();
    }

    private WarmUp start(Duration max) {
        WarmUp warmUp = new WarmUp(max, nowNanos::get);
        warmUp.start(load, new FakeClusterState(), warm::set);
        return warmUp;
    }

    private void applyAndAwaitChecks(int entries) {
        appliedEntries.addAndGet(entries);
        int checksBefore = catchUpChecks.get();
        await().until(() -> catchUpChecks.get() > checksBefore + 1);
    }

    /** Lets a second pass for each look. */
    private void passTimeUntil(Callable<Boolean> condition) {
        await().until(() -> {
            nowNanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            return condition.call();
        });
    }

    private final class FakeClusterState implements WarmUp.ClusterState {
        @Override
        public boolean isServing() {
            return servingChecks.incrementAndGet() > 2;
        }

        @Override
        public boolean isNeeded() {
            return needed.get();
        }

        @Override
        public boolean isColdStart() {
            return awaited.get();
        }

        @Override
        public boolean hasCaughtUp() {
            catchUpChecks.incrementAndGet();
            return caughtUp.get();
        }

        @Override
        public long appliedEntries() {
            return appliedEntries.get();
        }
    }

    private static final class FakeLoad implements WarmUp.Load {
        private volatile boolean started;
        private volatile boolean done;
        private volatile boolean stopped;

        @Override
        public void start() {
            started = true;
        }

        @Override
        public boolean isDone() {
            return done;
        }

        @Override
        public String summary() {
            return "";
        }

        @Override
        public void stop() {
            stopped = true;
        }
    }
}
