package io.sluice.node.raft.ratis;

import com.google.common.base.Splitter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.sluice.node.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.util.TimeDuration;

/**
 * Publishes Ratis's metrics through Micrometer. Ratis finds this class by its service file, creates one instance per
 * process, and does not start without it. Each node of the process attaches its registry to that instance,
 * and gets only its own meters.
 */
public final class RatisMeters extends MetricRegistries {
    /** The name of a group of meters begins with a node's id. */
    private static final Splitter AFTER_NODE = Splitter.onPattern("[^A-Za-z0-9-]");

    private final Map<String, CompositeMeterRegistry> metersByNode = new ConcurrentHashMap<>();
    private final Map<MetricRegistryInfo, RatisMeterGroup> registries = new ConcurrentHashMap<>();

    /** For the service loader. */
    public RatisMeters() {}

    /** The instance that Ratis uses. */
    public static RatisMeters inUse() {
        if (MetricRegistries.global() instanceof RatisMeters ours) {
            return ours;
        }
        throw new IllegalStateException("another provider of Ratis metrics is on the class path: "
                + MetricRegistries.global().getClass().getName());
    }

    public void attach(NodeId node, MeterRegistry registry) {
        metersOf(node.value()).add(registry);
    }

    public void detach(NodeId node, MeterRegistry registry) {
        CompositeMeterRegistry meters = metersOf(node.value());
        meters.remove(registry);
        if (meters.getRegistries().isEmpty()) {
            // Ratis leaves some gauges behind, which would keep the closed server in the heap.
            Set.copyOf(registries.keySet()).stream()
                    .filter(info -> metersOf(info.getPrefix()).equals(meters))
                    .forEach(this::remove);
        }
    }

    private CompositeMeterRegistry metersOf(String name) {
        return metersByNode.computeIfAbsent(AFTER_NODE.splitToList(name).get(0), node -> new CompositeMeterRegistry());
    }

    @Override
    public void clear() {
        Set.copyOf(registries.keySet()).forEach(this::remove);
    }

    @Override
    public RatisMetricRegistry create(MetricRegistryInfo info) {
        return registries.computeIfAbsent(info, key -> new RatisMeterGroup(key, metersOf(key.getPrefix())));
    }

    @Override
    public boolean remove(MetricRegistryInfo key) {
        RatisMeterGroup removed = registries.remove(key);
        if (removed != null) {
            removed.removeAll();
        }
        return removed != null;
    }

    @Override
    public Optional<RatisMetricRegistry> get(MetricRegistryInfo info) {
        return Optional.ofNullable(registries.get(info));
    }

    @Override
    public Set<MetricRegistryInfo> getMetricRegistryInfos() {
        return Set.copyOf(registries.keySet());
    }

    @Override
    public Collection<RatisMetricRegistry> getMetricRegistries() {
        return List.copyOf(registries.values());
    }

    /** Does nothing: Micrometer's registries do the reporting. */
    @Override
    public void addReporterRegistration(
            Consumer<RatisMetricRegistry> reporterRegistration, Consumer<RatisMetricRegistry> stopReporter) {}

    @Override
    public void enableJmxReporter() {}

    @Override
    public void enableConsoleReporter(TimeDuration consoleReportRate) {}
}
