package io.sluice.client.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
final class MeterTest {
    @Test
    void aLoadThatIsBehindByMoreThanItsWindowStillHasALatency() {
        Meter meter = new Meter(new Window(5_000_000, 6_000_000));

        meter.receivedOne(0, 4_000_000);
        meter.receivedOne(4_500_000, 5_500_000);

        assertThat(meter.takeEndToEndMicros().getMaxValue()).isEqualTo(1_000);
    }
}
