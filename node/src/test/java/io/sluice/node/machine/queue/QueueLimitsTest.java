package io.sluice.node.machine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletReply;
import io.sluice.node.fixture.BoundedWork;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.fixture.SizeCheck;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.DeliveryTarget;
import io.sluice.node.model.Format;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.IdempotencyKey;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.Recurrence;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.QueueTables;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sizes and limits of queues. The sums are compared with the rows after each entry. */
final class QueueLimitsTest {
    private static final ResourceId QUEUE = new ResourceId(1);
    private static final ResourceId OTHER = new ResourceId(2);
    private static final ResourceId TOPIC = new ResourceId(9);

    private final MemoryStore store = new MemoryStore();
    private Machine machine = Machines.create();
    private long nowMillis = 1_700_000_000_000L;
    private long index;
    private int sent;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFullQueueRefusesOnlySendsUntilAMessageIsDeleted(boolean fifo) {
        create(QUEUE, fifo, "MaximumMessages", "3");
        create(OTHER, fifo);
        assertThat(send(QUEUE, 2, 10)).isInstanceOf(QueueReply.Sent.class);
        assertThat(send(QUEUE, 1, 10)).isInstanceOf(QueueReply.Sent.class);

        assertThat(send(QUEUE, 1, 10)).isEqualTo(new Reply.Rejected(RejectionCode.QUEUE_FULL, "MaximumMessages of 3"));
        assertThat(send(OTHER, 1, 10)).isInstanceOf(QueueReply.Sent.class);
        Receipt receipt = receive(QUEUE);
        assertThat(send(QUEUE, 1, 10)).as("a message in flight counts").isInstanceOf(Reply.Rejected.class);
        apply(new QueueCommand.Delete(QUEUE, List.of(receipt)));

        assertThat(send(QUEUE, 5, 10)).as("a batch is checked once").isInstanceOf(QueueReply.Sent.class);
        assertThat(size(QUEUE).messages()).isEqualTo(7);
    }

    @Test
    void bytesAreThoseOfThePayloadsAndAPurgeOrAHigherLimitMakesRoom() {
        create(QUEUE, false, "MaximumBytes", "1129");
        send(QUEUE, 1, 1_000);
        send(QUEUE, 1, 1);
        assertThat(size(QUEUE).bytes()).isEqualTo(1_128);
        assertThat(send(QUEUE, 1, 1)).isInstanceOf(QueueReply.Sent.class);
        assertThat(send(QUEUE, 1, 1)).isEqualTo(new Reply.Rejected(RejectionCode.QUEUE_FULL, "MaximumBytes of 1129"));

        apply(new QueueCommand.Configure(QUEUE, new TreeMap<>(Map.of("MaximumBytes", "1000000000000000"))));
        assertThat(send(QUEUE, 1, 1)).isInstanceOf(QueueReply.Sent.class);
        apply(new QueueCommand.Configure(QUEUE, new TreeMap<>(Map.of("MaximumBytes", "1"))));
        assertThat(size(QUEUE).messages()).as("a lower limit deletes nothing").isEqualTo(4);
        apply(new QueueCommand.Purge(QUEUE, false));
        assertThat(send(QUEUE, 1, 1)).isInstanceOf(QueueReply.Sent.class);
    }

    @Test
    void aRefusedCallSucceedsWhenItIsRepeatedAndAnAcceptedOneKeepsItsReply() {
        create(QUEUE, false, "MaximumMessages", "1");
        Command send = new QueueCommand.Send(QUEUE, List.of(message(1)));
        Reply first = apply(new RequestId(1, 1), send);

        assertThat(apply(new RequestId(1, 1), send)).isEqualTo(first);
        assertThat(apply(new RequestId(1, 2), send)).isInstanceOf(Reply.Rejected.class);
        apply(new QueueCommand.Purge(QUEUE, false));
        assertThat(apply(new RequestId(1, 2), send)).isInstanceOf(QueueReply.Sent.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSendThatOnlyRepeatsEarlierMessagesSucceeds(boolean fifo) {
        create(QUEUE, fifo, "MaximumMessages", "1");
        Optional<IdempotencyKey> key = Optional.of(new IdempotencyKey("k", OptionalLong.empty(), Bytes.EMPTY));
        Outgoing once = new Outgoing(
                Bytes.EMPTY,
                0,
                OptionalLong.empty(),
                "g",
                "same",
                false,
                OptionalLong.empty(),
                fifo ? Optional.empty() : key);
        apply(new QueueCommand.Send(QUEUE, List.of(once)));

        assertThat(apply(new QueueCommand.Send(QUEUE, List.of(once)))).isInstanceOf(QueueReply.Sent.class);
        assertThat(apply(new QueueCommand.Send(QUEUE, List.of(once, message(1)))))
                .isInstanceOf(Reply.Rejected.class);
        assertThat(size(QUEUE).messages()).isOne();
    }

    @Test
    void deadLettersEnterAFullQueue() {
        create(OTHER, false, "MaximumMessages", "1");
        apply(new QueueCommand.Create(
                QUEUE,
                "q",
                new TreeMap<>(Map.of("RedrivePolicy", "{}", "VisibilityTimeout", "0")),
                new TreeMap<>(),
                Optional.of(new QueueCommand.Redrive(OTHER, new TabletId(1), 1, "other"))));
        send(OTHER, 1, 10);
        send(QUEUE, 1, 500);
        receive(QUEUE);
        apply(new QueueCommand.Receive(QUEUE, 1, OptionalLong.empty(), false));
        apply(new QueueCommand.Send(OTHER, List.of(message(200)), false, true));

        assertThat(size(QUEUE).bytes()).isZero();
        assertThat(size(OTHER).bytes()).isEqualTo(128 + 500 + 200);
    }

    @Test
    void aFullQueueTakesNothingOfADeliveryAndKeepsItsCursor() {
        create(QUEUE, false, "MaximumMessages", "1");
        create(OTHER, false);
        apply(deliver(1));

        assertThat(apply(deliver(1))).as("a repeat needs no room").isEqualTo(new TabletReply.Accepted(List.of()));
        assertThat(apply(deliver(2)))
                .isEqualTo(new TabletReply.Accepted(List.of(), List.of(QUEUE.value()), List.of(2L)));
        assertThat(size(OTHER).messages()).isEqualTo(2);
        apply(new QueueCommand.Purge(QUEUE, false));
        apply(deliver(2));
        assertThat(size(QUEUE).messages()).isOne();
        assertThat(size(OTHER).messages()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {Format.LOWEST_SERVED, Format.WAITING_RUNS})
    void schedulesCountAndARecurringRunWaitsForRoom(int format) {
        machine = Machines.create(PayloadFilter.Maker.UNSEALED, format);
        create(QUEUE, false, "MaximumMessages", "2");
        Recurrence eachMinute =
                new Recurrence("", "", 60_000, OptionalLong.empty(), OptionalLong.empty(), Recurrence.Missed.RUN_ONCE);
        apply(new ScheduleCommand.Schedule(QUEUE, "again", message(300), nowMillis + 60_000, Optional.of(eachMinute)));
        apply(new ScheduleCommand.Schedule(QUEUE, "once", message(200), nowMillis + 150_000, Optional.empty()));
        assertThat(size(QUEUE).bytes()).isEqualTo(500);
        assertThat(apply(new ScheduleCommand.Schedule(QUEUE, "third", message(1), nowMillis + 1, Optional.empty())))
                .isInstanceOf(Reply.Rejected.class);

        for (int minute = 0; minute < 3; minute++) {
            nowMillis += 60_000;
            apply(new ScheduleCommand.Run(
                    QUEUE,
                    nowMillis,
                    List.of(new ScheduleCommand.Following(1, nowMillis, OptionalLong.of(nowMillis + 60_000))),
                    Optional.empty()));
        }

        assertThat(size(QUEUE).bytes())
                .as("the schedule, two of its runs, and the single one")
                .isEqualTo(3 * 300 + 200);

        long thirdRunMillis = nowMillis;
        nowMillis += 1_000;
        apply(new QueueCommand.Purge(QUEUE, false));
        Reply ran = apply(new ScheduleCommand.Run(
                QUEUE,
                nowMillis,
                List.of(new ScheduleCommand.Following(1, thirdRunMillis, OptionalLong.of(thirdRunMillis + 60_000))),
                Optional.empty()));
        assertThat(ran)
                .as("earlier formats have skipped it")
                .isEqualTo(new QueueReply.Ran(format == Format.WAITING_RUNS ? 1 : 0));
    }

    @Test
    void expiryMakesRoomInBoundedSteps() {
        create(QUEUE, false, "MessageRetentionPeriod", "60");
        Command send = new QueueCommand.Send(
                QUEUE, Collections.nCopies(70_000, new Outgoing(Bytes.EMPTY, 0, OptionalLong.empty())));
        apply(send);
        nowMillis += 30_000;
        send(QUEUE, 1, 777);
        nowMillis += 32_000;

        apply(new TabletCommand.Sweep(QUEUE));
        assertThat(size(QUEUE).messages()).isEqualTo(6_001);
        apply(new TabletCommand.Sweep(QUEUE));
        assertThat(size(QUEUE).bytes()).isEqualTo(777);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void messagesOfAnEarlierFormatHaveNoSizeAndNeverMakeItNegative(boolean fifo) {
        machine = Machines.create(PayloadFilter.Maker.UNSEALED, Format.QUOTAS - 1);
        create(QUEUE, fifo);
        send(QUEUE, 2, 1_000);
        apply(new ScheduleCommand.Schedule(QUEUE, "old", message(1_000), nowMillis + 1_000, Optional.empty()));
        apply(new TabletCommand.RaiseFormat(Format.QUOTAS));
        send(QUEUE, 1, 300);
        assertThat(size(QUEUE))
                .extracting(ResourceSize::bytes, ResourceSize::withoutSize)
                .containsExactly(300L, 3L);

        apply(new QueueCommand.Delete(QUEUE, List.of(receive(QUEUE))));
        apply(new ScheduleCommand.Cancel(QUEUE, "old"));
        assertThat(size(QUEUE))
                .extracting(ResourceSize::bytes, ResourceSize::withoutSize)
                .containsExactly(300L, 1L);

        nowMillis += Duration.ofDays(5).toMillis();
        apply(new TabletCommand.Sweep(QUEUE));
        assertThat(size(QUEUE))
                .extracting(ResourceSize::bytes, ResourceSize::messages)
                .containsExactly(0L, 0L);
    }

    @Test
    void theCheckOfTheSumsFindsAMessageThatWasDeletedWithoutItsSize() {
        create(QUEUE, false);
        send(QUEUE, 2, 10);
        store.write(tx -> {
            tx.delete(QueueTables.MESSAGES, new Keys.InResource(QUEUE, 1));
            return true;
        });

        assertThatThrownBy(() -> apply(new TabletCommand.NoOp())).hasMessageStartingWith("sizes without messages");
    }

    private static Command deliver(long number) {
        List<DeliveryTarget> targets = Stream.of(QUEUE, OTHER)
                .map(queue -> new DeliveryTarget(queue, 0, Bytes.EMPTY, false, List.of(0), true))
                .toList();
        return new TabletCommand.Deliver(
                new DeliveryBatch(TOPIC, List.of(new DeliveryItem(number, Bytes.EMPTY, "")), targets));
    }

    private void create(ResourceId queue, boolean fifo, String... attribute) {
        SortedMap<String, String> attributes = new TreeMap<>(fifo ? Map.of("FifoQueue", "true") : Map.of());
        if (attribute.length > 0) {
            attributes.put(attribute[0], attribute[1]);
        }
        assertThat(apply(new QueueCommand.Create(queue, "q", attributes, new TreeMap<>())))
                .isEqualTo(Reply.Done.DONE);
    }

    private Reply send(ResourceId queue, int count, int bytes) {
        return apply(new QueueCommand.Send(
                queue, Stream.generate(() -> message(bytes)).limit(count).toList()));
    }

    private Outgoing message(int bytes) {
        boolean fifo = store.read(view -> view.get(QueueTables.SETTINGS, new Keys.OfResource(QUEUE)))
                .orElseThrow()
                .attributes()
                .containsKey("FifoQueue");
        return new Outgoing(
                new Bytes(new byte[bytes]),
                bytes,
                OptionalLong.empty(),
                fifo ? "g" : "",
                fifo ? "d" + ++sent : "",
                false);
    }

    private Receipt receive(ResourceId queue) {
        var received = (QueueReply.Received) apply(new QueueCommand.Receive(queue, 1, OptionalLong.empty(), false));
        return new Receipt(received.messages().get(0).sequence(), 1);
    }

    private ResourceSize size(ResourceId queue) {
        return ((QueueReply.QueueDescribed)
                        store.read(view -> machine.query(view, new QueueQuery.DescribeQueue(queue), nowMillis)))
                .size();
    }

    private Reply apply(Command command) {
        return apply(RequestId.NONE, command);
    }

    private Reply apply(RequestId id, Command command) {
        Entry entry = new Entry(nowMillis, List.of(new Entry.Item(id, command)));
        return store.write(tx -> {
            Reply reply =
                    BoundedWork.apply(machine, tx, 1, ++index, entry).replies().get(0);
            SizeCheck.check(tx, false);
            return machine.fill(tx, command, reply);
        });
    }
}
