package io.sluice.node.machine.part;

import io.sluice.node.command.TabletReply;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.DeliveryTarget;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.journal.CursorRow;
import io.sluice.node.state.journal.JournalTables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Makes deliveries from a journal take effect once. The cursor is stored with the receiver and moves in the entry that
 * adds the records, so a sender may repeat any range, as long as it leaves no gap.
 */
public final class DeliveryCursors {
    private DeliveryCursors() {}

    /** Offers each target its new items. {@code receiver} returns false for a target that is missing. */
    public static TabletReply.Accepted deliver(
            Tx tx,
            DeliveryBatch batch,
            Predicate<ResourceId> isFull,
            BiPredicate<ResourceId, List<DeliveryItem>> receiver) {
        List<Long> missing = new ArrayList<>();
        List<Long> full = new ArrayList<>();
        List<Long> firstRefused = new ArrayList<>();
        for (DeliveryTarget target : batch.targets()) {
            Keys.InLine key = new Keys.InLine(target.resource(), batch.source().value(), target.cursor());
            long next = tx.get(JournalTables.CURSORS, key).map(CursorRow::next).orElse(0L);
            List<DeliveryItem> items = new ArrayList<>(target.items().size());
            for (int index : target.items()) {
                DeliveryItem item = batch.items().get(index);
                if (item.number() >= next) {
                    items.add(new DeliveryItem(
                            item.number(),
                            item.payload().concat(target.suffix()),
                            target.grouped() ? item.groupId() : ""));
                    next = item.number() + 1;
                }
            }
            if (items.isEmpty()) {
                continue;
            }
            if (target.limited() && isFull.test(target.resource())) {
                full.add(target.resource().value());
                firstRefused.add(items.get(0).number());
            } else if (receiver.test(target.resource(), items)) {
                tx.put(JournalTables.CURSORS, key, new CursorRow(next));
            } else {
                missing.add(target.resource().value());
            }
        }
        return new TabletReply.Accepted(missing, full, firstRefused);
    }

    public static void drop(Tx tx, ResourceId receiver) {
        tx.deleteRange(JournalTables.CURSORS, new Keys.InLine(receiver, 0, 0), new Keys.InLine(receiver, -1L, 0));
    }
}
