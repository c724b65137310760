package io.sluice.node.app.meters;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class GaugeFamilyTest {
    @Test
    void aGaugeStaysRegisteredWhileItsValueChanges() {
        MeterRegistry registry = new SimpleMeterRegistry();
        List<String> removed = new ArrayList<>();
        registry.config().onMeterRemoved(meter -> removed.add(meter.getId().getTag("queue")));
        GaugeFamily family = new GaugeFamily(registry, "depth", "");

        family.show(Map.of(Tags.of("queue", "kept"), 1, Tags.of("queue", "deleted"), 1));
        family.show(Map.of(Tags.of("queue", "kept"), 2));

        assertThat(removed).containsExactly("deleted");
        assertThat(registry.get("depth").gauges()).map(Gauge::value).containsExactly(2.0);
    }
}
