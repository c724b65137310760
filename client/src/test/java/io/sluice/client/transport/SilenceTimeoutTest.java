package io.sluice.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class PatienceTest {
    @Test
    void doublesWithEachSilenceAndIsForgotten() {
        Patience patience = new Patience(3);
        assertThat(patience.limitNanos(0)).isEqualTo(3);

        patience.ranOut(10);
        patience.ranOut(20);

        assertThat(patience.limitNanos(30)).isEqualTo(12);
        assertThat(patience.limitNanos(TimeUnit.MINUTES.toNanos(11))).isEqualTo(3);
    }
}
