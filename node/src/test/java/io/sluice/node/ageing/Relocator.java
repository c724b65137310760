package io.sluice.node.ageing;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TabletReply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.machine.part.Outbox;
import io.sluice.node.machine.relocation.CopiedTables;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.state.AllRows;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Carries a relocation between two tablets, as the source's outbox would. Other tablets accept everything. */
record Relocator(AgeingTablet source, AgeingTablet target, ResourceId queue, long number) {
    static final TabletId TARGET = new TabletId(3);

    private static final TabletId SOURCE = new TabletId(1);

    /** Relocates a queue to a new tablet, whose entries then count as those of the source. */
    static void relocateAway(AgeingTablet source, ResourceId queue) {
        try (AgeingTablet target = source.neighbour()) {
            new Relocator(source, target, queue, source.nowMillis() + queue.value()).run();
            source.countEntriesOf(target);
        }
    }

    void run() {
        List<Integer> rows = rows(source);
        begin();
        finish();
        assertThat(rows(target)).as("the copy").isEqualTo(rows);
    }

    /** May be repeated. */
    TabletReply.RelocationStatus begin() {
        return (TabletReply.RelocationStatus) source.apply(new TabletCommand.Relocate(number, queue, TARGET));
    }

    void finish() {
        for (int steps = 0; begin().running(); steps++) {
            assertThat(steps).isLessThan(AgeingTablet.STEPS_MAX);
            source.store().read(Outbox::destinations).forEach(this::carry);
        }
        assertThat(rows(source)).as("what is left on the source").isEmpty();
    }

    /** Delivers one batch. */
    void carry(TabletId to) {
        var batch = (TabletReply.OutboxBatch)
                source.ask(new TabletQuery.Outbox(to, Limits.OUTBOX_BATCH_MAX, Limits.OUTBOX_BATCH_BYTES_MAX));
        if (to.equals(TARGET)) {
            var accept = new TabletCommand.Accept(SOURCE, batch.first(), batch.messages());
            assertThat(EntryCodec.encodeItem(RequestId.NONE, accept).length).isLessThan(Limits.COMMAND_BYTES_MAX);
            target.pass(Duration.ofMillis(source.nowMillis() - target.nowMillis()));
            assertThat(target.apply(accept)).isEqualTo(new TabletReply.Accepted(List.of()));
        }
        source.apply(
                new TabletCommand.Settle(to, batch.first(), batch.messages().size(), List.of()));
    }

    /** A checksum for each row of the queue. */
    private List<Integer> rows(AgeingTablet tablet) {
        List<Integer> sums = new ArrayList<>();
        tablet.store()
                .read(view -> AllRows.visit(
                        view,
                        CopiedTables.ALL,
                        (table, key, row) -> ByteBuffer.wrap(key).getLong() != queue.value()
                                || sums.add(Objects.hash(table.number(), Arrays.hashCode(key), Arrays.hashCode(row)))));
        return sums;
    }
}
