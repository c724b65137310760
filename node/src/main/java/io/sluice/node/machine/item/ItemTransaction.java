package io.sluice.node.machine.item;

import io.sluice.node.command.ItemReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.item.expression.ExpressionException;
import io.sluice.node.model.Limits;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemAction;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.item.ItemTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Checks all writes of a command, and only then stores them. */
final class ItemTransaction {
    private final Tx tx;
    private final SortedMap<String, ItemTable> tables = new TreeMap<>();
    private final List<Change> changes = new ArrayList<>();
    private final List<Integer> failed = new ArrayList<>();

    private record Change(Keys.Text key, Item before, Item after) {}

    ItemTransaction(Tx tx) {
        this.tx = tx;
    }

    /** Each write is prepared in its turn, because unpacked values are large. */
    <W> Reply run(List<W> writes, Function<W, PreparedWrite> prepare, boolean returnsItems) {
        for (W given : writes) {
            Reply planned;
            try {
                PreparedWrite write = prepare.apply(given);
                planned = ItemRows.withTable(
                        tx, write.table(), stored -> plan(write, tables.getOrDefault(write.table(), stored)));
            } catch (ExpressionException e) {
                planned = ItemRows.invalid(String.valueOf(e.getMessage()));
            }
            if (planned instanceof Reply.Rejected) {
                return planned;
            }
        }
        Change first = changes.get(0);
        if (!failed.isEmpty()) {
            return new ItemReply.ConditionFailed(failed, first.before());
        }
        if (tables.values().stream().anyMatch(table -> table.items() > Limits.ITEMS_MAX)) {
            return new Reply.Rejected(
                    RejectionCode.LIMIT_REACHED, "A table can have at most " + Limits.ITEMS_MAX + " items.");
        }
        tables.forEach((name, table) -> tx.put(ItemTables.DEFINITIONS, new Keys.Text(name), table));
        for (Change change : changes) {
            if (change.after().exists()) {
                tx.put(ItemTables.ITEMS, change.key(), change.after());
            } else if (change.before().exists()) {
                tx.delete(ItemTables.ITEMS, change.key());
            }
        }
        return returnsItems ? new ItemReply.Written(first.before(), first.after()) : Reply.Done.DONE;
    }

    private Reply plan(PreparedWrite write, ItemTable table) {
        KeySchema schema = KeySchema.of(tx, write.table(), table);
        Optional<Keys.Text> key =
                schema.row(write.action() == ItemAction.PUT ? write.item().only(schema.attributes()) : write.item());
        if (key.isEmpty()) {
            return schema.mismatch();
        }
        if (changes.stream().anyMatch(change -> change.key().equals(key.get()))) {
            return ItemRows.invalid("Transaction request cannot include multiple operations on one item");
        }
        Optional<String> changedKey =
                schema.attributes().stream().filter(write.changes()).findFirst();
        if (changedKey.isPresent()) {
            return ItemRows.invalid(
                    "Cannot update attribute " + changedKey.get() + ". This attribute is part of the key");
        }
        Item before = tx.get(ItemTables.ITEMS, key.get()).orElse(Item.NONE);
        if (!write.condition().test(before)) {
            failed.add(changes.size());
            changes.add(new Change(key.get(), before, before));
            return Reply.Done.DONE;
        }
        return add(write.table(), table, new Change(key.get(), before, write.applyTo(before)));
    }

    private Reply add(String name, ItemTable table, Change change) {
        int bytes = change.after().sizeBytes();
        if (bytes > Limits.ITEM_BYTES_MAX) {
            return ItemRows.invalid(
                    "Item size has exceeded the maximum allowed size of " + Limits.ITEM_BYTES_MAX + " bytes");
        }
        changes.add(change);
        int added = (change.after().exists() ? 1 : 0) - (change.before().exists() ? 1 : 0);
        tables.put(
                name,
                table.withItems(table.items() + added)
                        .withBytes(table.bytes() + bytes - change.before().sizeBytes()));
        return Reply.Done.DONE;
    }
}
