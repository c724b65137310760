package io.sluice.node.ageing;

import static io.sluice.node.ageing.OldQueues.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.part.Outbox;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.state.TableId;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.rocks.StoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The largest things in a relocation. {@link Relocator} fails if a batch fits no command, or an entry no limit. */
final class CopyLimitsTest {
    /** More than a message of 1 MiB has with its attributes, its envelope and its encryption. */
    private static final Bytes LARGE = new Bytes(new byte[(1 << 20) + (128 << 10)]);

    private static final Command SEND =
            new QueueCommand.Send(QUEUE, List.of(new Outgoing(LARGE, 1 << 20, OptionalLong.empty())));
    private static final Reply WAITS = new Reply.Rejected(RejectionCode.RELOCATING);

    private final StoreEngine engine = new StoreEngine(StoreConfig.defaults());
    private final AgeingTablet source;
    private final AgeingTablet target;
    private final Relocator relocator;

    CopyLimitsTest(@TempDir Path directory) {
        source = new AgeingTablet(engine, directory.resolve("source"), Format.NEWEST);
        target = source.neighbour();
        relocator = new Relocator(source, target, QUEUE, 1);
        OldQueues.create(source, QUEUE);
    }

    @AfterEach
    void close() {
        source.close();
        target.close();
        engine.close();
    }

    @Test
    void theScanCarriesTheLargestMessagesBehindAlmostFullParts() {
        Bytes half = new Bytes(new byte[Limits.OUTBOX_BATCH_BYTES_MAX - 1_000]);
        for (int i = 0; i < 3; i++) {
            source.apply(new QueueCommand.Send(QUEUE, List.of(new Outgoing(half, half.size(), OptionalLong.empty()))));
            source.apply(SEND);
            source.apply(OldQueues.schedule(source, QUEUE, i, new Bytes(new byte[1 << 20])));
        }

        relocator.run();
    }

    @Test
    void theChangesOfTheLargestEntriesAreSplit() {
        relocator.begin();
        OldQueues.send(source, QUEUE, 20_000, number -> OldQueues.message(number, ""));
        source.applyItems(calls(20, OldQueues.receive(QUEUE, 1_000)));
        source.applyTogether(Collections.nCopies(8, SEND));

        relocator.finish();

        assertThat(target.rowCounts()).containsEntry(TableId.QUEUE_MESSAGES, 20_008L);
        assertThat(target.applyItems(calls(20, OldQueues.receive(QUEUE, 1_000))))
                .allMatch(reply -> ((QueueReply.Received) reply).count() == 1_000);
    }

    /** After a pause, all replies become hashes in one row. */
    @Test
    void theHashesOfAWholeWindowAreSplit() {
        List<Entry.Item> calls = calls(Limits.REPLIES_KEPT_MAX, new TabletCommand.NoOp());
        Lists.partition(calls, 1_000).forEach(source::applyItems);
        source.pass(Duration.ofMinutes(3));

        relocator.run();

        assertThat(target.applyItems(List.of(calls.getFirst(), calls.getLast())))
                .containsOnly(new Reply.Rejected(RejectionCode.REQUEST_ID_EXPIRED));
    }

    @Test
    void callsWaitOnlyForATargetThatMakesProgress() {
        source.applyTogether(Collections.nCopies(3, SEND));
        relocator.begin();
        relocator.carry(Relocator.TARGET);
        source.applyTogether(Collections.nCopies(3, SEND));
        assertThat(source.applyTogether(List.of(SEND))).containsExactly(WAITS);

        source.pass(Duration.ofSeconds(2));
        assertThat(source.applyTogether(List.of(SEND))).doesNotContain(WAITS);
    }

    @Test
    void callsGoOnWhileATargetThatWasAwayCatchesUp() {
        source.applyTogether(Collections.nCopies(3, SEND));
        relocator.begin();
        relocator.carry(Relocator.TARGET);
        source.pass(Duration.ofSeconds(3));
        for (int i = 0; i < 40; i++) {
            source.apply(SEND);
        }

        relocator.carry(Relocator.TARGET);

        assertThat(source.applyTogether(List.of(SEND))).doesNotContain(WAITS);
        relocator.finish();
    }

    /** An offer could not be taken back. */
    @Test
    void aQueueIsNotOfferedToATargetThatHasStoppedAnswering() {
        relocator.begin();
        relocator.carry(Relocator.TARGET);
        assertThat(source.applyTogether(List.of(SEND))).containsExactly(WAITS);

        source.pass(Duration.ofSeconds(2));

        assertThat(source.applyTogether(List.of(SEND))).doesNotContain(WAITS);
    }

    @Test
    void theSourceGivesUpWhenItsQueueHasClosedInVainFiveTimes() {
        relocator.begin();
        for (int attempt = 0; attempt < 5; attempt++) {
            assertThat(relocator.begin().running()).isTrue();
            relocator.carry(Relocator.TARGET);
            source.pass(Duration.ofSeconds(2));
            source.apply(new TabletCommand.NoOp());
        }
        source.apply(new TabletCommand.NoOp());

        assertThat(relocator.begin().detail()).isEqualTo("the hand-over to t3 took too long 5 times");
    }

    @Test
    void theSourceGivesUpWhen64MibWait() {
        relocator.begin();
        for (long bytes = 0; bytes < 64 << 20; bytes += LARGE.size()) {
            assertThat(relocator.begin().running()).isTrue();
            source.apply(SEND);
        }
        source.apply(new TabletCommand.NoOp());

        assertThat(relocator.begin().detail()).isEqualTo("t3 has stopped taking the queue's changes");
        while (!source.store().read(Outbox::destinations).isEmpty()) {
            relocator.carry(Relocator.TARGET);
        }
        assertThat(target.rowCounts()).doesNotContainKey(TableId.QUEUE_MESSAGES);
    }

    private static List<Entry.Item> calls(int count, Command command) {
        return IntStream.range(0, count)
                .mapToObj(call -> new Entry.Item(new RequestId(1, call, 0, true), command))
                .toList();
    }
}
