package io.sluice.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SilenceTimeoutTest {
    @Test
    void doublesWithEachSilenceAndIsForgotten() {
        SilenceTimeout silenceTimeout = new SilenceTimeout(3);
        assertThat(silenceTimeout.limitNanos(0)).isEqualTo(3);

        silenceTimeout.ranOut(10);
        silenceTimeout.ranOut(20);

        assertThat(silenceTimeout.limitNanos(30)).isEqualTo(12);
        assertThat(silenceTimeout.limitNanos(TimeUnit.MINUTES.toNanos(11))).isEqualTo(3);
    }
}
