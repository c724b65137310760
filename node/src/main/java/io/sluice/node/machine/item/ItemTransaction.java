package io.sluice.node.machine.item;

import io.sluice.node.command.ItemCommand;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Limits;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemAction;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.ItemWrite;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.item.ItemTables;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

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

    Reply run(ItemCommand.Write command) {
        for (ItemWrite write : command.writes()) {
            Reply planned = ItemRows.withTable(
                    tx, write.table(), stored -> plan(write, tables.getOrDefault(write.table(), stored)));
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
        return command.returnsItems() ? new ItemReply.Written(first.before(), first.after()) : Reply.Done.DONE;
    }

    private Reply plan(ItemWrite write, ItemTable table) {
        Optional<Keys.Text> key = ItemRows.key(
                write.table(),
                table,
                write.action() == ItemAction.PUT ? write.item().only(List.of(table.key())) : write.item());
        if (key.isEmpty()) {
            return ItemRows.BAD_KEY;
        }
        if (changes.stream().anyMatch(change -> change.key().equals(key.get()))) {
            return ItemRows.invalid("Transaction request cannot include multiple operations on one item");
        }
        if (write.assigned().attributes().containsKey(table.key())) {
            return ItemRows.invalid("Cannot update attribute " + table.key() + ". This attribute is part of the key");
        }
        Item before = tx.get(ItemTables.ITEMS, key.get()).orElse(Item.NONE);
        if (!before.meets(write.conditions())) {
            failed.add(changes.size());
            changes.add(new Change(key.get(), before, before));
            return Reply.Done.DONE;
        }
        Optional<Item> after = switch (write.action()) {
            case PUT -> Optional.of(write.item());
            case UPDATE -> updated(before, write);
            case DELETE -> Optional.of(Item.NONE);
            case CHECK -> Optional.of(before);
        };
        return after.map(item -> add(write.table(), table, new Change(key.get(), before, item)))
                .orElse(ItemRows.invalid("ADD needs an attribute that is a number, and a sum of at most 38 digits"));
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

    /** Empty if an addition is impossible. */
    private static Optional<Item> updated(Item before, ItemWrite write) {
        SortedMap<String, String> attributes = new TreeMap<>(before.attributes());
        attributes.putAll(write.item().attributes());
        attributes.putAll(write.assigned().attributes());
        attributes.values().removeIf(String::isEmpty);
        for (Map.Entry<String, String> added : write.added().attributes().entrySet()) {
            String old = attributes.getOrDefault(added.getKey(), Item.NUMBER + 0);
            Optional<String> sum = old.startsWith(Item.NUMBER)
                    ? Item.number(new BigDecimal(old.substring(1))
                            .add(new BigDecimal(added.getValue().substring(1))))
                    : Optional.empty();
            if (sum.isEmpty()) {
                return Optional.empty();
            }
            attributes.put(added.getKey(), sum.get());
        }
        return Optional.of(new Item(attributes));
    }
}
