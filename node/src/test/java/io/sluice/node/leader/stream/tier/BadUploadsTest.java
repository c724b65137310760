package io.sluice.node.leader.stream.tier;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class BadUploadsTest {
    private final AtomicLong nanos = new AtomicLong();
    private final BadUploads uploads = new BadUploads(nanos::get);

    @Test
    void thePauseDoublesUpToTenMinutesAndBeginsAnewAfterACleanRound() {
        List.of(5, 10, 20, 40, 80, 160, 320, 600, 600).forEach(this::assertPauseSeconds);
        uploads.roundWasClean();
        assertPauseSeconds(5);
    }

    private void assertPauseSeconds(int seconds) {
        uploads.roundFound("an-object");
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds) - 1);
        assertThatThrownBy(uploads::requireNoPause).hasMessageContaining("damaged an-object");
        nanos.incrementAndGet();
        assertThatCode(uploads::requireNoPause).doesNotThrowAnyException();
    }
}
