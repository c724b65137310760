package io.sluice.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.util.Timeout;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class TicklessTimerTest {
    @Test
    void aTaskRunsUnlessItIsCancelledAlsoAfterAnotherHasFailed() {
        TicklessTimer timer = new TicklessTimer();
        Timeout never = timer.newTimeout(timeout -> {}, Long.MAX_VALUE, TimeUnit.DAYS);
        timer.newTimeout(
                timeout -> {
                    throw new IOException("planted");
                },
                0,
                TimeUnit.MILLISECONDS);
        Timeout soon = timer.newTimeout(timeout -> {}, 20, TimeUnit.MILLISECONDS);

        await().until(soon::isExpired);

        assertThat(soon.cancel()).isFalse();
        assertThat(never.cancel()).isTrue();
        assertThat(never.isCancelled()).isTrue();
        timer.stop();
    }
}
