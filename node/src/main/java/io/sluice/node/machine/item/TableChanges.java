package io.sluice.node.machine.item;

import io.sluice.node.command.ItemCommand;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.Limits;
import io.sluice.node.model.item.ItemIndex;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.TableSettings;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.item.ItemTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Creates tables, and changes their indexes and settings. */
final class TableChanges {
    private TableChanges() {}

    /** Passes the new table on if its name is free and the account has room. */
    static Reply create(String name, ItemTable table, ApplyContext context, Function<ItemTable, Reply> store) {
        if (context.tx().get(ItemTables.DEFINITIONS, new Keys.Text(name)).isPresent()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_EXISTS, name);
        }
        if (ItemRows.tables(context.tx(), name.substring(0, name.indexOf('/'))).size() >= Limits.ITEM_TABLES_MAX) {
            return new Reply.Rejected(
                    RejectionCode.LIMIT_REACHED, "An account can have at most " + Limits.ITEM_TABLES_MAX + " tables.");
        }
        return store.apply(table.withCreatedMillis(context.nowMillis()));
    }

    static Optional<Reply> refuseIndexes(List<ItemIndex> indexes) {
        if (indexes.size() > Limits.ITEM_INDEXES_MAX) {
            return Optional.of(new Reply.Rejected(
                    RejectionCode.LIMIT_REACHED, "A table can have at most " + Limits.ITEM_INDEXES_MAX + " indexes."));
        }
        return indexes.stream().map(ItemIndex::name).distinct().count() < indexes.size()
                ? Optional.of(ItemRows.invalid("Attempting to create an index which already exists"))
                : Optional.empty();
    }

    static Reply defineTable(ItemCommand.DefineTable command, ApplyContext context) {
        Function<ItemTable, Reply> change = table -> change(command, table, context.tx());
        return command.created()
                .map(table -> create(command.table(), table, context, change))
                .orElseGet(() -> ItemRows.withTable(context.tx(), command.table(), change));
    }

    private static Reply change(ItemCommand.DefineTable command, ItemTable before, Tx tx) {
        TableSettings old = ItemRows.settings(tx, command.table());
        List<ItemIndex> indexes = new ArrayList<>(before.indexes());
        indexes.removeIf(index -> command.removedIndexes().contains(index.name()));
        List<String> keptKeys =
                command.created().isPresent() ? List.of() : old.keyAttributesOf(before.withIndexes(indexes));
        command.addedIndexes().stream()
                .filter(index -> !indexes.contains(index))
                .forEachOrdered(indexes::add);
        ItemTable table = before.withIndexes(indexes)
                .withDeletionProtected(command.deletionProtected().orElse(before.deletionProtected()));

        SortedMap<String, String> values = new TreeMap<>(old.values());
        values.keySet().removeAll(command.removed());
        values.putAll(command.set().values());
        TableSettings settings = new TableSettings(values).withoutUnused(table);

        if (settings.tags().size() > Limits.TAGS_MAX) {
            return new Reply.Rejected(
                    RejectionCode.LIMIT_REACHED, "A table can have at most " + Limits.TAGS_MAX + " tags.");
        }
        if (keptKeys.stream().anyMatch(attribute -> old.keyType(attribute) != settings.keyType(attribute))) {
            return ItemRows.invalid("The type of a key attribute cannot be changed.");
        }
        return refuseIndexes(indexes).orElseGet(() -> {
            tx.put(ItemTables.DEFINITIONS, new Keys.Text(command.table()), table);
            tx.put(ItemTables.SETTINGS, ItemRows.first(command.table()), settings);
            return new ItemReply.Configured(table, settings);
        });
    }
}
