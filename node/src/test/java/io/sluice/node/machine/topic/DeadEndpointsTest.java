package io.sluice.node.machine.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.fixture.MemoryStore;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.DeliveryTarget;
import io.sluice.node.model.Format;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.topic.AttemptOutcome;
import io.sluice.node.model.topic.AttemptReport;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.state.Keys;
import io.sluice.node.state.topic.BacklogRow;
import io.sluice.node.state.topic.TopicTables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is kept for endpoints that never take their messages. */
final class DeadEndpointsTest {
    private static final ResourceId TOPIC = new ResourceId(1);
    private static final Bytes PAYLOAD = new Bytes(new byte[10_000]);
    private static final int ENDPOINTS = 3;

    private final MemoryStore store = new MemoryStore();
    private Machine machine = Machines.create();
    private long index;
    private long millis = 1_000;

    @Test
    void endpointsShareAPayloadUntilTheLastHasIt() {
        enqueue();
        assertThat(storedBytes()).isEqualTo(PAYLOAD.size() + ENDPOINTS);

        report(1, AttemptOutcome.DELIVERED);
        report(2, AttemptOutcome.DELIVERED);
        assertThat(due(3).messages()).map(JournalBatch::records).containsExactly(PAYLOAD.concat(suffix(3)));

        report(3, AttemptOutcome.DELIVERED);
        assertThat(storedBytes()).isZero();
    }

    @Test
    void anEarlierFormatStoresACopyForEach() {
        machine = Machines.create(PayloadFilter.Maker.UNSEALED, Format.EXPIRING_FAILURES - 1);
        enqueue();
        assertThat(storedBytes()).isEqualTo(ENDPOINTS * (PAYLOAD.size() + 1));
    }

    @Test
    void endedSubscriptionsAndOldFailuresGiveTheirSpaceBack() {
        enqueue();
        report(1, AttemptOutcome.FAILED);
        apply(new TopicCommand.Unsubscribe(TOPIC, 2));
        apply(new TopicCommand.Unsubscribe(TOPIC, 3));

        sweepWhenDue();
        assertThat(storedBytes()).isEqualTo(PAYLOAD.size() + 1);

        sweepWhenDue();
        assertThat(Duration.ofMillis(millis).toDays()).isEqualTo(15);
        assertThat(storedBytes()).isZero();
    }

    @Test
    void aDeletedTopicLeavesNothing() {
        enqueue();
        LongStream.rangeClosed(1, ENDPOINTS).forEach(id -> report(id, AttemptOutcome.FAILED));
        apply(new TabletCommand.DropResource(TOPIC));
        assertThat(storedBytes()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"15, 0", "16, 1"})
    void aBacklogHasALimitOfItsOwnOnlyInEarlierFormats(int format, int taken) {
        subscribeWith(format, new BacklogRow(0, 0, 0, 0, 0, 0, Limits.OUTBOUND_BYTES_MAX, 0, 0));

        offer(1);

        assertThat(due(1).deliveries()).hasSize(taken);
    }

    @ParameterizedTest
    @CsvSource({"15, 0", "16, 1"})
    void failuresDisplaceEachOtherOnlyInEarlierFormats(int format, int kept) {
        subscribeWith(format, new BacklogRow(0, 0, 0, 0, 0, 0, 0, 0, Limits.FAILED_BYTES_MAX));
        offer(1);

        report(1, AttemptOutcome.FAILED);
        apply(new TopicCommand.Redeliver(TOPIC, 1, 0, 0));

        assertThat(due(1).deliveries()).hasSize(kept);
    }

    private void subscribeWith(int format, BacklogRow counters) {
        machine = Machines.create(PayloadFilter.Maker.UNSEALED, format);
        subscribe();
        store.write(tx -> {
            tx.put(TopicTables.BACKLOGS, new Keys.InResource(TOPIC, 1), counters);
            return true;
        });
    }

    private void enqueue() {
        subscribe();
        LongStream.rangeClosed(1, ENDPOINTS).forEach(this::offer);
    }

    private void subscribe() {
        apply(new TopicCommand.Create(TOPIC, new TopicSettings("0", "t", new TreeMap<>()), new TreeMap<>()));
        for (long id = 1; id <= ENDPOINTS; id++) {
            apply(new TopicCommand.Subscribe(
                    TOPIC, new Subscriber("0", "", "sms", "+1555010" + id, ""), new TreeMap<>()));
        }
    }

    private void offer(long id) {
        apply(new TopicCommand.Enqueue(
                TOPIC,
                0,
                new DeliveryBatch(
                        TOPIC,
                        List.of(new DeliveryItem(1, PAYLOAD, "")),
                        List.of(new DeliveryTarget(TOPIC, id, suffix(id), false, List.of(0))))));
    }

    private static Bytes suffix(long subscription) {
        return new Bytes(new byte[] {(byte) subscription});
    }

    private void report(long subscription, AttemptOutcome outcome) {
        apply(new TopicCommand.ReportAttempts(
                TOPIC,
                List.of(new AttemptReport(
                        subscription, 1, millis, 0, new DeliveryAttempt("", 1, millis, 0, outcome, 0, "")))));
    }

    private TopicReply.DueDeliveries due(long subscription) {
        return (TopicReply.DueDeliveries) store.read(
                view -> machine.query(view, new TopicQuery.DueDeliveries(TOPIC, subscription, List.of(), 10), millis));
    }

    private void sweepWhenDue() {
        long dueMillis =
                store.read(view -> StoredTopic.find(view, TOPIC).orElseThrow().dueMillis(view));
        millis = Math.max(millis, dueMillis);
        apply(new TabletCommand.Sweep(TOPIC));
    }

    private int storedBytes() {
        List<JournalBatch> rows = new ArrayList<>();
        return store.read(view -> {
            for (var table : List.of(TopicTables.OUTBOUND_MESSAGES, TopicTables.SHARED_PAYLOADS)) {
                view.scan(
                        table,
                        new Keys.InLine(TOPIC, 0, 0),
                        new Keys.InLine(TOPIC, -1L, 0),
                        (key, row) -> rows.add(row));
            }
            return rows.stream().mapToInt(JournalBatch::size).sum();
        });
    }

    private void apply(Command command) {
        store.write(tx ->
                machine.apply(tx, 1, ++index, new Entry(millis, List.of(new Entry.Item(RequestId.NONE, command)))));
    }
}
