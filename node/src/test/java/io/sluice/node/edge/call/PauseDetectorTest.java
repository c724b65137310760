package io.sluice.node.edge.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class PauseDetectorTest {
    private final AtomicLong seconds = new AtomicLong();
    private final PauseDetector pauses = new PauseDetector(() -> TimeUnit.SECONDS.toNanos(seconds.get()));

    @Test
    void aLongPauseCountsBeforeTheNextTickAndEndsAfterAFew() {
        seconds.addAndGet(135);
        for (int tick = 0; tick < 5; tick++) {
            assertThat(pauses.hasJustResumed()).isTrue();
            pauses.tick();
        }
        assertThat(pauses.hasJustResumed()).isFalse();
    }

    @Test
    void aShortPauseDoesNotCount() {
        seconds.addAndGet(30);
        pauses.tick();
        assertThat(pauses.hasJustResumed()).isFalse();
    }
}
