package io.sluice.node.app.meters;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.GroupChange;
import io.sluice.node.model.queue.Outgoing;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What is measured of queues, with the real rules upon rows in memory. */
final class QueueMetersTest {
    private static final long MILLIS = 1_700_000_000_000L;
    private static final ResourceId ORDERS = new ResourceId(1);
    private static final ResourceId LINES = new ResourceId(2);

    private final MemoryStore store = new MemoryStore();
    private final Machine machine = Machines.create();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Set<ResourceId> led = new LinkedHashSet<>(List.of(ORDERS, LINES));
    private final QueueMeters measured = new QueueMeters(new OneTablet(), meters);
    private long index;

    private final class OneTablet implements QueueMeters.Source {
        @Override
        public List<TabletId> tablets() {
            return List.of(new TabletId(1));
        }

        @Override
        public Set<ResourceId> queues(TabletId tablet) {
            return led;
        }

        @Override
        public long logMillis(TabletId tablet) {
            return MILLIS + 5_000;
        }

        @Override
        public Optional<Reply> ask(TabletId tablet, Query query) {
            return Optional.of(store.read(view -> machine.query(view, query, MILLIS)));
        }
    }

    QueueMetersTest() {
        store.read(view -> {
            machine.open(view);
            return true;
        });
        apply(new QueueCommand.Create(ORDERS, "orders", new TreeMap<>(Map.of("InFlightLimit", "2")), new TreeMap<>()));
        apply(new QueueCommand.Create(
                LINES, "lines.fifo", new TreeMap<>(Map.of("FifoQueue", "true")), new TreeMap<>()));
    }

    private void apply(Command command) {
        Entry entry = new Entry(MILLIS, List.of(new Entry.Item(RequestId.NONE, command)));
        var unused = store.write(tx -> machine.apply(tx, 1, ++index, entry));
    }

    private void send(ResourceId queue, String group, int count) {
        for (int i = 0; i < count; i++) {
            apply(new QueueCommand.Send(
                    queue, List.of(new Outgoing(Bytes.EMPTY, 0, OptionalLong.empty(), group, group + i, false))));
        }
    }

    private double gauge(String name, String... tags) {
        return meters.get(name).tags(tags).gauge().value();
    }

    @Test
    void tellsDepthFlightAndAge() {
        send(ORDERS, "", 5);
        apply(new QueueCommand.Receive(ORDERS, 2, OptionalLong.empty(), true));

        measured.measure();

        assertThat(gauge("sluice.queue.messages", "queue", "orders", "state", "visible"))
                .isEqualTo(3);
        assertThat(gauge("sluice.queue.messages", "queue", "orders", "state", "in_flight"))
                .isEqualTo(2);
        assertThat(gauge("sluice.queue.messages", "queue", "orders", "state", "delayed"))
                .isZero();
        assertThat(gauge("sluice.queue.oldest.age", "queue", "orders")).isEqualTo(5);
    }

    @Test
    void tellsTheLimitInFlight() {
        measured.measure();

        assertThat(gauge("sluice.queue.in.flight.limit", "queue", "orders")).isEqualTo(2);
        assertThat(gauge("sluice.queue.in.flight.limit", "queue", "lines.fifo")).isEqualTo(120_000);
    }

    @Test
    void countsWhatParkedGroupsKeepBack() {
        send(LINES, "good", 2);
        send(LINES, "bad", 3);
        apply(new QueueCommand.ChangeGroups(LINES, new GroupChange.Park("bad")));
        send(ORDERS, "customer", 4);
        apply(new QueueCommand.ChangeGroups(ORDERS, new GroupChange.Park("customer")));

        measured.measure();

        assertThat(gauge("sluice.queue.withheld", "queue", "lines.fifo")).isEqualTo(3);
        assertThat(gauge("sluice.queue.withheld", "queue", "orders")).isEqualTo(4);
    }

    @Test
    void tellsBytesAndLimits() {
        apply(new QueueCommand.Configure(
                ORDERS, new TreeMap<>(Map.of("MaximumMessages", "5", "MaximumBytes", "5120"))));
        send(ORDERS, "", 4);

        measured.measure();

        assertThat(gauge("sluice.queue.bytes", "queue", "orders")).isEqualTo(512);
        assertThat(gauge("sluice.queue.bytes.limit", "queue", "orders")).isEqualTo(5120);
        assertThat(gauge("sluice.queue.messages.limit", "queue", "orders")).isEqualTo(5);
        assertThat(gauge("sluice.queue.limit.used.ratio", "queue", "orders")).isEqualTo(0.8);
        assertThat(meters.find("sluice.queue.limit.used.ratio")
                        .tag("queue", "lines.fifo")
                        .gauge())
                .isNull();
    }

    @Test
    void amongTooManyQueuesShowsTheLargestTheLongestAndTheNearestToItsLimit() {
        led.clear();
        int others = 5 * QueueMeters.QUEUES_MAX;
        for (int i = 0; i < others; i++) {
            create(10 + i, "other" + i, Map.of(), 2, 1_000);
        }
        create(20_000, "large", Map.of(), 1, 100_000);
        create(20_001, "long", Map.of(), 3, 0);
        create(20_002, "nearly-full", Map.of("MaximumMessages", "2"), 1, 0);

        measured.measure();

        assertThat(meters.find("sluice.queue.bytes").gauges())
                .hasSize(QueueMeters.QUEUES_MAX)
                .extracting(gauge -> gauge.getId().getTag("queue"))
                .contains("large", "long", "nearly-full");
        assertThat(gauge("sluice.queues.omitted")).isEqualTo(others + 3 - QueueMeters.QUEUES_MAX);
    }

    private void create(int number, String name, Map<String, String> attributes, int messages, int bytes) {
        ResourceId queue = new ResourceId(number);
        apply(new QueueCommand.Create(queue, name, new TreeMap<>(attributes), new TreeMap<>()));
        apply(new QueueCommand.Send(
                queue,
                Collections.nCopies(messages, new Outgoing(new Bytes(new byte[bytes]), bytes, OptionalLong.empty()))));
        led.add(queue);
    }

    @Test
    void forgetsQueuesThatItLeadsNoMore() {
        measured.measure();
        led.remove(ORDERS);

        measured.measure();

        assertThat(meters.find("sluice.queue.oldest.age").tag("queue", "orders").gauge())
                .isNull();
    }
}
