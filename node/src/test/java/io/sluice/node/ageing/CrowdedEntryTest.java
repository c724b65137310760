package io.sluice.node.ageing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.node.command.Command;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.part.Outbox;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.ThrottleReason;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.state.TableId;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.rocks.StoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many commands that each have overdue work meet in one entry. {@link AgeingTablet} fails if it exceeds its limit. */
final class CrowdedEntryTest {
    private static final int QUEUES = 100;
    private static final ResourceId HEALTHY = new ResourceId(1);
    private static final ResourceId REMOTE = new ResourceId(2);
    private static final Bytes LARGE = new Bytes(new byte[1 << 20]);
    private static final Outgoing LARGE_MESSAGE = new Outgoing(LARGE, LARGE.size(), OptionalLong.empty());

    private final StoreEngine engine = new StoreEngine(StoreConfig.defaults());
    private final Path directory;
    private AgeingTablet tablet;

    CrowdedEntryTest(@TempDir Path directory) {
        this.directory = directory;
        this.tablet = new AgeingTablet(engine, directory.resolve("newest"), Format.NEWEST);
    }

    @AfterEach
    void close() {
        tablet.close();
        engine.close();
    }

    private static <T> List<T> forEachQueue(int queues, Function<ResourceId, T> make) {
        return LongStream.range(100, 100L + queues)
                .mapToObj(ResourceId::new)
                .map(make)
                .toList();
    }

    private List<Command> receivesOfExpiredBacklogs(int queues) {
        return forEachQueue(queues, queue -> {
            OldQueues.create(tablet, queue, "FifoQueue", "true");
            OldQueues.send(tablet, queue, 1_000, number -> OldQueues.message(number, "g" + number));
            return OldQueues.receive(queue, 1);
        });
    }

    @Test
    void aQueueWithLittleOverdueIsServedBehindQueuesThatExpire() {
        List<Command> receives = new ArrayList<>(receivesOfExpiredBacklogs(20));
        tablet.pass(AgeingTablet.TWO_WEEKS);
        OldQueues.create(tablet, HEALTHY, "DelaySeconds", "1");
        OldQueues.send(tablet, HEALTHY, 10, number -> OldQueues.message(number, ""));
        tablet.pass(OldQueues.SECOND);
        receives.add(OldQueues.receive(HEALTHY, 10));

        List<Reply> replies = tablet.applyTogether(receives);

        assertThat(replies.subList(0, 20)).containsOnly(new QueueReply.Received(List.of(), ThrottleReason.EXPIRING));
        assertThat(((QueueReply.Received) replies.get(20)).messages()).hasSize(10);
        assertThat(tablet.runDuties(AgeingTablet.STEPS_MAX)).isTrue();
        assertThat(tablet.rowCounts()).doesNotContainKey(TableId.FIFO_ENTRIES);
    }

    @Test
    void theLimitCatchesTheSameEntryInAnEarlierFormat() {
        tablet.close();
        tablet = new AgeingTablet(engine, directory.resolve("earlier"), Format.BOUNDED_ENTRIES - 1);
        List<Command> receives = receivesOfExpiredBacklogs(20);
        tablet.pass(AgeingTablet.TWO_WEEKS);

        assertThatThrownBy(() -> tablet.applyTogether(receives)).hasMessageContaining("more than WorkLimit");
    }

    /** A queue keeps a row for each second with a send, also after its messages were deleted. */
    @Test
    void queuesThatWereBusyForHoursExpireInOneSmallEntryInAnEarlierFormat() {
        tablet.close();
        tablet = new AgeingTablet(engine, directory.resolve("earlier"), Format.BOUNDED_ENTRIES - 1);
        List<ResourceId> queues = forEachQueue(20, queue -> queue);
        queues.forEach(queue -> OldQueues.create(tablet, queue));
        List<Command> sends =
                forEachQueue(20, queue -> new QueueCommand.Send(queue, List.of(OldQueues.message(0, ""))));
        for (int second = 0; second < 7_200; second++) {
            tablet.pass(OldQueues.SECOND);
            tablet.applyTogether(sends);
        }
        tablet.pass(AgeingTablet.TWO_WEEKS);

        assertThat(tablet.runDuties(2)).isTrue();

        assertThat(tablet.largestEntry().rows()).isLessThan(2_000);
        assertThat(tablet.rowCounts()).doesNotContainKeys(TableId.QUEUE_MESSAGES, TableId.QUEUE_SPANS);
    }

    @Test
    void largeDeadLettersMoveOverSeveralEntries() {
        List<Command> receives = forEachQueue(QUEUES, queue -> {
            OldQueues.createWithDeadLetters(tablet, queue, REMOTE);
            tablet.apply(new QueueCommand.Send(queue, List.of(LARGE_MESSAGE)));
            OldQueues.receiveAll(tablet, queue, 1, 1);
            return OldQueues.receive(queue, 1);
        });
        tablet.pass(OldQueues.SECOND);

        for (int entries = 0; entries < 4; entries++) {
            tablet.applyTogether(receives);
        }

        assertThat(messagesUnderWay()).isEqualTo(QUEUES);
    }

    @Test
    void largeScheduledMessagesAreSentOverSeveralEntries() {
        for (ResourceId queue : forEachQueue(QUEUES, queue -> queue)) {
            OldQueues.create(tablet, queue);
            tablet.apply(OldQueues.schedule(tablet, queue, 1, LARGE));
        }
        tablet.pass(Duration.ofHours(2));

        assertThat(tablet.runDuties(AgeingTablet.STEPS_MAX)).isTrue();

        assertThat(tablet.rowCounts()).containsEntry(TableId.QUEUE_MESSAGES, (long) QUEUES);
    }

    @Test
    void largeDeadLettersExpireWithoutBeingRead() {
        fillWithLargeDeadLetters(HEALTHY, 20);
        tablet.pass(AgeingTablet.TWO_WEEKS);
        long before = tablet.largestEntry().bytes();

        assertThat(tablet.runDuties(AgeingTablet.STEPS_MAX)).isTrue();

        assertThat(tablet.largestEntry().bytes()).isEqualTo(before);
        assertThat(tablet.rowCounts()).doesNotContainKeys(TableId.QUEUE_MESSAGES, TableId.QUEUE_ARRIVALS);
    }

    @Test
    void largeDeadLettersAreDeletedWithoutBeingRead() {
        fillWithLargeDeadLetters(HEALTHY, 20);
        var received = (QueueReply.Received) tablet.apply(OldQueues.receive(HEALTHY, 20));
        long before = tablet.largestEntry().bytes();

        tablet.apply(new QueueCommand.Delete(HEALTHY, received.receipts()));

        assertThat(tablet.largestEntry().bytes()).isEqualTo(before);
        assertThat(tablet.rowCounts()).doesNotContainKeys(TableId.QUEUE_MESSAGES, TableId.QUEUE_ARRIVALS);
    }

    @Test
    void largeDeadLettersWithADeadLetterQueueOfTheirOwnAreReceivedOverSeveralEntries() {
        fillWithLargeDeadLetters(HEALTHY, 150);
        var redrive = new QueueCommand.Redrive(REMOTE, AgeingTablet.ELSEWHERE, 1, "last");
        tablet.apply(new QueueCommand.Configure(
                HEALTHY, new TreeMap<>(Map.of("RedrivePolicy", "{}")), Optional.of(redrive)));

        for (int entries = 0; entries < 5; entries++) {
            tablet.applyTogether(Collections.nCopies(15, OldQueues.receive(HEALTHY, 10)));
        }

        assertThat(tablet.rowCounts()).containsEntry(TableId.QUEUE_DUE, 150L);
    }

    @Test
    void messagesWithLongTracesAreDeletedInOneEntry() {
        OldQueues.create(tablet, HEALTHY, "TraceRetentionPeriod", "86400");
        tablet.apply(new QueueCommand.Send(HEALTHY, Collections.nCopies(100, OldQueues.message(0, ""))));
        for (int receives = 0; receives < 1_000; receives++) {
            OldQueues.receiveAll(tablet, HEALTHY, 100, 0);
        }
        var received = (QueueReply.Received) tablet.apply(OldQueues.receive(HEALTHY, 100));

        tablet.apply(new QueueCommand.Delete(HEALTHY, received.receipts()));

        assertThat(tablet.rowCounts()).doesNotContainKeys(TableId.QUEUE_MESSAGES);
    }

    @Test
    void aSelectiveMoveOfLargeMessagesStopsBeforeTheFirstThatItMayNotMove() {
        fillWithLargeDeadLetters(HEALTHY, 50);
        var to = new QueueCommand.Destination(REMOTE, AgeingTablet.ELSEWHERE, "remote");
        tablet.apply(new QueueCommand.StartMove(
                HEALTHY, Optional.of(to), 0, Optional.of(BrowseFilter.ALL), Optional.empty()));

        for (int steps = 1; steps <= 2; steps++) {
            tablet.pass(OldQueues.SECOND);
            var step = (QueueReply.SelectiveMoveStep) tablet.apply(new QueueCommand.ContinueMove(HEALTHY));
            BrowseCursor from = step.selection().cursor();
            List<Long> sequences = LongStream.rangeClosed(Math.max(1, from.transferred()), 50)
                    .mapToObj(number -> QueueTables.ARRIVED_SPACE | number)
                    .toList();
            tablet.apply(new QueueCommand.MoveSelected(
                    HEALTHY, step.number(), from, sequences, BrowseCursor.END, false, 50));
            assertThat(messagesUnderWay()).isLessThan(35L * steps);
        }

        assertThat(messagesUnderWay()).isEqualTo(50);
    }

    private long messagesUnderWay() {
        return tablet.store().read(view -> Outbox.waiting(view, AgeingTablet.ELSEWHERE));
    }

    private void fillWithLargeDeadLetters(ResourceId queue, int count) {
        ResourceId source = new ResourceId(3);
        OldQueues.create(tablet, queue);
        OldQueues.createWithDeadLetters(tablet, source, queue);
        for (int sent = 0; sent < count; sent++) {
            tablet.apply(new QueueCommand.Send(source, List.of(LARGE_MESSAGE)));
            OldQueues.receiveAll(tablet, source, 1, 0);
            tablet.apply(OldQueues.receive(source, 1));
        }
    }
}
