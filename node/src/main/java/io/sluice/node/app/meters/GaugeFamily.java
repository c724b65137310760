package io.sluice.node.app.meters;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gauges of one name whose tags come and go; updated by one thread. A gauge stays registered while its tags remain: a
 * scrape that meets a gauge while it is replaced would miss it, or see it twice and fail.
 */
final class GaugeFamily {
    private final MultiGauge gauges;
    private final Map<Tags, Number> values = new ConcurrentHashMap<>();

    GaugeFamily(MeterRegistry registry, String name, String description) {
        this(MultiGauge.builder(name).description(description).register(registry));
    }

    GaugeFamily(MultiGauge gauges) {
        this.gauges = gauges;
    }

    void show(Map<Tags, Number> current) {
        values.putAll(current);
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        current.keySet().forEach(tags -> rows.add(MultiGauge.Row.of(tags, () -> values.getOrDefault(tags, 0))));
        gauges.register(rows);
        values.keySet().retainAll(current.keySet());
    }
}
