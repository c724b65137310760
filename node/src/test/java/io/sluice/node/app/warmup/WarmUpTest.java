package io.sluice.node.app.warmup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** When a warm-up ends. */
final class WarmUpTest {
    private static final Duration LONG = Duration.ofMinutes(10);

    private final FakeLoad load = new FakeLoad();
    private final AtomicInteger servingChecks = new AtomicInteger();
    private final AtomicBoolean needed = new AtomicBoolean();
    private final AtomicBoolean caughtUp = new AtomicBoolean(true);
    private final AtomicInteger catchUpChecks = new AtomicInteger();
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
        assertThat(warmUp.obstacle()).contains("warming up, for at most 600 s");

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
        assertThat(load.stopped).isTrue();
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

        await().untilTrue(warm);
        assertThat(load.stopped).isTrue();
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
        assertThat(new WarmUp(Duration.ZERO).isRunning()).isFalse();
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
        WarmUp warmUp = new WarmUp(max);
        warmUp.start(
                load,
                new WarmUp.Standing(() -> servingChecks.incrementAndGet() > 2, needed::get, this::hasCaughtUp),
                () -> warm.set(true));
        return warmUp;
    }

    private boolean hasCaughtUp() {
        catchUpChecks.incrementAndGet();
        return caughtUp.get();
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
