package io.sluice.node.app.meters;

import com.google.common.collect.Maps;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.sluice.node.cluster.routing.TabletSizes;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.leader.Leadership;
import io.sluice.node.leader.queue.PollDuty;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.quota.QueueLimits;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.raft.api.Tablets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Meters of the queues that this node leads: depth, bytes, limits, and age. Sum over all nodes for cluster totals.
 */
public final class QueueMeters {
    /** Queues reported per node, each with seven time series or more; bounds the cost of monitoring. */
    static final int QUEUES_MAX = 2_000;

    /** Pages of a thousand sizes that one measurement reads on average, at most. */
    private static final int PAGES_PER_MEASUREMENT = 100;

    private final Source source;
    private final GaugeFamily messages;
    private final GaugeFamily limits;
    private final GaugeFamily kept;
    private final GaugeFamily ages;
    private final GaugeFamily keys;
    private final List<SizeSeries> sizes;
    private final AtomicInteger omitted = new AtomicInteger();
    private Set<ResourceId> chosenFullest = Set.of();
    private Set<TabletId> chosenAmong = Set.of();
    private int measurementsUntilChoice;

    /** A gauge of each queue that has a value for it. */
    private record SizeSeries(GaugeFamily gauge, Predicate<ResourceSize> shown, Function<ResourceSize, Number> value) {}

    /** What the meters read from this node. */
    interface Source {
        /** Tablets with a replica on this node. */
        List<TabletId> tablets();

        /** The queues of a tablet; empty if this node does not lead it. */
        Set<ResourceId> queues(TabletId tablet);

        /** Log time of a tablet, to compute message ages. */
        long logMillis(TabletId tablet);

        /** Answers from the local replica. */
        Optional<Reply> ask(TabletId tablet, Query query);
    }

    public QueueMeters(Leadership leadership, Tablets tablets, MeterRegistry registry) {
        this(
                new Source() {
                    @Override
                    public List<TabletId> tablets() {
                        return tablets.held();
                    }

                    @Override
                    public Set<ResourceId> queues(TabletId tablet) {
                        return leadership
                                .duty(tablet, PollDuty.class)
                                .map(PollDuty::resources)
                                .orElse(Set.of());
                    }

                    @Override
                    public long logMillis(TabletId tablet) {
                        return tablets.logMillis(tablet);
                    }

                    @Override
                    public Optional<Reply> ask(TabletId tablet, Query query) {
                        return tablets.queryStale(tablet, query);
                    }
                },
                registry);
    }

    QueueMeters(Source source, MeterRegistry registry) {
        this.source = source;
        this.messages = new GaugeFamily(
                registry, "sluice.queue.messages", "messages of a queue by state: visible, in_flight, delayed");
        this.limits = new GaugeFamily(
                registry, "sluice.queue.in.flight.limit", "messages of a queue that may be in flight at once");
        this.kept = new GaugeFamily(
                registry,
                "sluice.queue.withheld",
                "visible messages of a queue that a pause, a parked message group or a limit holds back");
        this.ages = new GaugeFamily(MultiGauge.builder("sluice.queue.oldest.age")
                .baseUnit("seconds")
                .description("age of the oldest message of a queue, whatever its state; 0 when it is empty")
                .register(registry));
        this.keys = new GaugeFamily(
                registry,
                "sluice.queue.idempotency.keys",
                "idempotency keys that a queue remembers; absent if there are none");
        this.sizes = sizeSeries(registry);
        Gauge.builder("sluice.queues.omitted", omitted, AtomicInteger::get)
                .description("queues that this node leads and does not show, because it shows only " + QUEUES_MAX
                        + ", the fullest first")
                .register(registry);
    }

    private static List<SizeSeries> sizeSeries(MeterRegistry registry) {
        return List.of(
                new SizeSeries(
                        new GaugeFamily(
                                registry, "sluice.queue.bytes", "bytes of the messages and schedules of a queue"),
                        size -> true,
                        ResourceSize::bytes),
                new SizeSeries(
                        new GaugeFamily(
                                registry,
                                "sluice.queue.messages.without.size",
                                "messages from before format 12, which the bytes leave out; absent if none"),
                        size -> size.withoutSize() > 0,
                        ResourceSize::withoutSize),
                new SizeSeries(
                        new GaugeFamily(
                                registry, "sluice.queue.bytes.limit", "MaximumBytes of a queue; absent if it has none"),
                        size -> size.limits().bytes() > 0,
                        size -> size.limits().bytes()),
                new SizeSeries(
                        new GaugeFamily(
                                registry,
                                "sluice.queue.messages.limit",
                                "MaximumMessages of a queue; absent if it has none"),
                        size -> size.limits().messages() > 0,
                        size -> size.limits().messages()),
                new SizeSeries(
                        new GaugeFamily(
                                registry,
                                "sluice.queue.limit.used.ratio",
                                "share of its nearer limit that a queue uses; from 1 on it refuses sends"),
                        size -> !size.limits().equals(QueueLimits.NONE),
                        ResourceSize::usedRatio));
    }

    /** Updates all meters; blocks during the reads. */
    public void measure() {
        Map<Tags, Number> depths = new HashMap<>();
        Map<Tags, Number> most = new HashMap<>();
        Map<Tags, Number> withheld = new HashMap<>();
        Map<Tags, Number> oldest = new HashMap<>();
        Map<Tags, Number> remembered = new HashMap<>();
        Map<Tags, ResourceSize> stored = new HashMap<>();
        for (Measured each : choose()) {
            QueueReply.QueueDescribed queue = each.queue();
            Tags tags = AccountTag.of(each.id(), source::ask).and("queue", queue.name());
            depths.put(tags.and("state", "visible"), queue.visible());
            depths.put(tags.and("state", "in_flight"), queue.inFlight());
            depths.put(tags.and("state", "delayed"), queue.delayed());
            most.put(tags, QueueAttribute.IN_FLIGHT_LIMIT.numberIn(queue.attributes()));
            withheld.put(tags, queue.withheld());
            oldest.put(tags, each.ageSeconds());
            stored.put(tags, queue.size());
            if (queue.keys() > 0) {
                remembered.put(tags, queue.keys());
            }
        }
        messages.show(depths);
        limits.show(most);
        kept.show(withheld);
        ages.show(oldest);
        keys.show(remembered);
        for (SizeSeries series : sizes) {
            series.gauge.show(Maps.transformValues(Maps.filterValues(stored, series.shown::test), series.value::apply));
        }
    }

    /** A queue on a tablet that this node leads. */
    private record Led(TabletId tablet, ResourceId queue) {}

    /** A queue's description at a log time. */
    private record Measured(ResourceId id, QueueReply.QueueDescribed queue, long logMillis) {
        double ageSeconds() {
            return queue.oldestMillis() == 0 ? 0 : Math.max(0, logMillis - queue.oldestMillis()) / 1000.0;
        }
    }

    /** The queues to report: the fullest, then empty ones up to the limit. */
    private List<Measured> choose() {
        Map<TabletId, Set<ResourceId>> led = new LinkedHashMap<>();
        source.tablets().forEach(tablet -> led.put(tablet, source.queues(tablet)));
        led.values().removeIf(Set::isEmpty);
        int count = led.values().stream().mapToInt(Set::size).sum();
        Set<ResourceId> fullest = count > QUEUES_MAX ? fullest(led) : Set.of();
        List<Led> chosen = new ArrayList<>();
        List<Led> others = new ArrayList<>();
        led.forEach((tablet, queues) -> queues.forEach(queue -> {
            if (fullest.contains(queue)) {
                chosen.add(new Led(tablet, queue));
            } else if (fullest.size() + others.size() < QUEUES_MAX) {
                others.add(new Led(tablet, queue));
            }
        }));
        chosen.addAll(others);
        omitted.set(Math.max(0, count - chosen.size()));
        return chosen.stream().flatMap(one -> describe(one).stream()).toList();
    }

    /** Reads a counter of every queue, so with very many of them the choice is renewed less often. */
    private Set<ResourceId> fullest(Map<TabletId, Set<ResourceId>> led) {
        if (measurementsUntilChoice-- > 0 && led.keySet().equals(chosenAmong)) {
            return chosenFullest;
        }
        FullestQueues fullest = new FullestQueues(QUEUES_MAX);
        int pages = 0;
        for (Map.Entry<TabletId, Set<ResourceId>> one : led.entrySet()) {
            pages += TabletSizes.forEach(query -> source.ask(one.getKey(), query), size -> {
                if (one.getValue().contains(size.resource())) {
                    fullest.add(size);
                }
            });
        }
        measurementsUntilChoice = pages / PAGES_PER_MEASUREMENT;
        chosenAmong = Set.copyOf(led.keySet());
        chosenFullest = fullest.chosen();
        return chosenFullest;
    }

    private Optional<Measured> describe(Led led) {
        return source.ask(led.tablet(), new QueueQuery.DescribeQueue(led.queue()))
                .flatMap(reply -> reply instanceof QueueReply.QueueDescribed queue
                        ? Optional.of(new Measured(led.queue(), queue, source.logMillis(led.tablet())))
                        : Optional.empty());
    }
}
