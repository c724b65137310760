package io.sluice.node.machine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.queue.browse.Selection;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.tablet.OutboxChannelRow;
import io.sluice.node.state.tablet.TabletTables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Bounds on moves that scripts are too small for. */
final class MoveBoundsTest {
    private static final ResourceId DEAD = new ResourceId(1);
    private static final ResourceId ORDERS = new ResourceId(2);
    private static final ResourceId AWAY = new ResourceId(3);
    private static final TabletId FAR = new TabletId(9);

    private final MemoryStore store = new MemoryStore();
    private final Machine machine = Machines.create();
    private long index;

    private Reply at(long millis, Command command) {
        Entry entry = new Entry(millis, List.of(new Entry.Item(RequestId.NONE, command)));
        return store.write(tx -> machine.apply(tx, 1, ++index, entry)).replies().get(0);
    }

    private void ordersWithDeadLetters(int count, int bytes) {
        SortedMap<String, String> attributes = new TreeMap<>();
        attributes.put("RedrivePolicy", "of the edge");
        at(0, new QueueCommand.Create(DEAD, "dead", new TreeMap<>(), new TreeMap<>()));
        at(
                0,
                new QueueCommand.Create(
                        ORDERS,
                        "orders",
                        attributes,
                        new TreeMap<>(),
                        Optional.of(new QueueCommand.Redrive(DEAD, FAR, 1, "dead"))));
        for (int i = 0; i < count; i++) {
            at(1, send(ORDERS, bytes));
        }
        at(2, receive());
    }

    private static Command send(ResourceId queue, int bytes) {
        return new QueueCommand.Send(queue, List.of(new Outgoing(new Bytes(new byte[bytes]), 1, OptionalLong.empty())));
    }

    private static Command receive() {
        return new QueueCommand.Receive(ORDERS, 10, OptionalLong.of(0), true);
    }

    private long visible(ResourceId queue) {
        Reply reply = store.read(view -> machine.query(view, new QueueQuery.DescribeQueue(queue), 0));
        return ((QueueReply.QueueDescribed) reply).visible();
    }

    @Test
    void aTurnStopsAfterAMebibyteOfDeadLetters() {
        ordersWithDeadLetters(3, Limits.MOVED_BYTES_PER_ENTRY_MAX);

        at(3, receive());
        assertThat(visible(DEAD)).isEqualTo(1);
        at(4, receive());
        assertThat(visible(DEAD)).isEqualTo(2);
    }

    @Test
    void aTurnGoesOnUntilAMebibyteOfDeadLetters() {
        ordersWithDeadLetters(3, Limits.MOVED_BYTES_PER_ENTRY_MAX - 1);

        at(3, receive());
        assertThat(visible(DEAD)).isEqualTo(2);
    }

    @Test
    void aMovePausesWhenItsLaneIsFull() {
        at(0, new QueueCommand.Create(DEAD, "dead", new TreeMap<>(), new TreeMap<>()));
        for (int i = 0; i < 3; i++) {
            at(0, send(DEAD, 1));
        }
        channel(Limits.OUTBOX_CHANNEL_MAX);
        at(
                1,
                new QueueCommand.StartMove(
                        DEAD,
                        Optional.of(new QueueCommand.Destination(ORDERS, FAR, "orders")),
                        0,
                        Optional.empty(),
                        Optional.empty()));

        at(1_000, new QueueCommand.ContinueMove(DEAD));
        assertThat(visible(DEAD)).isEqualTo(2);
        at(2_000, new QueueCommand.ContinueMove(DEAD));
        assertThat(visible(DEAD)).isEqualTo(2);
    }

    @Test
    void aRedriveWaitsAtTheFirstMessageWhoseLaneIsFull() {
        ordersWithDeadLetters(3, 1);
        at(3, receive());
        channel(Limits.OUTBOX_CHANNEL_MAX);
        at(
                4,
                new QueueCommand.StartMove(
                        DEAD,
                        Optional.of(new QueueCommand.Destination(AWAY, FAR, "away")),
                        0,
                        Optional.of(
                                new BrowseFilter(List.of(), "", 0, Long.MAX_VALUE, "", Optional.of(Selection.DEAD))),
                        Optional.empty()));

        at(1_000, picked(BrowseCursor.START, 1, 2, 3));
        assertThat(visible(DEAD)).isEqualTo(2);
        BrowseCursor second = new BrowseCursor(1, 2, 1);
        channel(1);
        at(1_500, picked(second, 2, 3));
        assertThat(visible(DEAD)).isEqualTo(2);
        at(2_000, picked(second, 2, 3));
        assertThat(visible(DEAD)).isZero();
    }

    @Test
    void aMoveTakesFreeMessageGroupsBehindMoreBusyOnesThanItRemembers() {
        int busy = Limits.PASSED_GROUPS_MAX + 1;
        for (ResourceId queue : List.of(DEAD, ORDERS)) {
            at(
                    0,
                    new QueueCommand.Create(
                            queue, queue + ".fifo", new TreeMap<>(Map.of("FifoQueue", "true")), new TreeMap<>()));
        }
        for (int group = 1; group <= busy; group++) {
            sendInGroup("busy" + group, "a" + group);
            at(0, new QueueCommand.Receive(DEAD, 1, OptionalLong.empty(), false));
        }
        sendInGroup("busy" + busy, "behind");
        sendInGroup("free", "first");
        sendInGroup("free", "second");
        var to = new QueueCommand.Destination(ORDERS, FAR, "orders");
        at(0, new QueueCommand.StartMove(DEAD, Optional.of(to), 0, Optional.of(BrowseFilter.ALL), Optional.empty()));

        BrowseCursor from = BrowseCursor.START;
        for (List<Long> page :
                Lists.partition(LongStream.rangeClosed(1, busy + 3).boxed().toList(), busy)) {
            BrowseCursor next = new BrowseCursor(page.getLast() + 1, 1, 1);
            at(1_000, new QueueCommand.MoveSelected(DEAD, 1, from, page, next, true, page.size()));
            from = next;
        }

        assertThat(visible(ORDERS)).as("the free group").isEqualTo(2);
        assertThat(visible(DEAD)).as("the message behind one in flight").isOne();
    }

    private void sendInGroup(String group, String id) {
        var message = new Outgoing(
                Bytes.EMPTY, 1, OptionalLong.empty(), group, id, false, OptionalLong.empty(), Optional.empty());
        at(0, new QueueCommand.Send(DEAD, List.of(message)));
    }

    private void channel(long next) {
        store.write(tx -> {
            tx.put(TabletTables.OUTBOX_CHANNELS, new Keys.OfNumber(FAR.value()), new OutboxChannelRow(1, next));
            return true;
        });
    }

    private static Command picked(BrowseCursor from, long... arrived) {
        List<Long> sequences = LongStream.of(arrived)
                .map(number -> QueueTables.ARRIVED_SPACE | number)
                .boxed()
                .toList();
        return new QueueCommand.MoveSelected(
                DEAD, 1, from, sequences, new BrowseCursor(1, 4, 1), false, arrived.length);
    }
}
