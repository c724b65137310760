package io.sluice.node.machine.item;

import io.sluice.node.command.Command;
import io.sluice.node.command.ItemCommand;
import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.KindRules;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.model.item.ItemIndex;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.item.ItemTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands of item tables. */
public final class ItemMachine implements KindRules {
    private final ItemQueries queries = new ItemQueries();

    @Override
    public Optional<Reply> apply(Command command, ApplyContext context) {
        return command instanceof ItemCommand own ? Optional.of(run(own, context)) : Optional.empty();
    }

    @Override
    public Optional<Reply> query(Query query, ReadContext context) {
        return query instanceof ItemQuery own ? Optional.of(queries.answer(own, context)) : Optional.empty();
    }

    private Reply run(ItemCommand command, ApplyContext context) {
        return switch (command) {
            case ItemCommand.CreateTable create -> createTable(create, context);
            case ItemCommand.AddIndex add -> addIndex(add, context);
            case ItemCommand.Protect protect -> protect(protect, context);
            case ItemCommand.DeleteTable delete -> deleteTable(delete, context);
            case ItemCommand.Write write ->
                new ItemTransaction(context.tx()).run(write.writes(), PreparedWrite::of, write.returnsItems());
            case ItemCommand.DefineTable define -> TableChanges.defineTable(define, context);
            case ItemCommand.Evaluate evaluate ->
                new ItemTransaction(context.tx()).run(evaluate.writes(), PreparedWrite::of, evaluate.returnsItems());
        };
    }

    private Reply createTable(ItemCommand.CreateTable command, ApplyContext context) {
        String name = command.table();
        return TableChanges.create(name, command.definition(), context, table -> define(name, table, context.tx()));
    }

    private Reply addIndex(ItemCommand.AddIndex command, ApplyContext context) {
        return ItemRows.withTable(context.tx(), command.table(), table -> {
            List<ItemIndex> indexes = new ArrayList<>(table.indexes());
            if (!indexes.contains(command.index())) {
                indexes.add(command.index());
            }
            return define(command.table(), table.withIndexes(indexes), context.tx());
        });
    }

    private Reply protect(ItemCommand.Protect command, ApplyContext context) {
        return ItemRows.withTable(
                context.tx(),
                command.table(),
                table -> define(
                        command.table(), table.withDeletionProtected(command.deletionProtected()), context.tx()));
    }

    private Reply deleteTable(ItemCommand.DeleteTable command, ApplyContext context) {
        Tx tx = context.tx();
        return ItemRows.withTable(tx, command.table(), table -> {
            if (table.deletionProtected()) {
                return ItemRows.invalid("The table is protected against deletion. Disable deletion protection first.");
            }
            tx.delete(ItemTables.DEFINITIONS, new Keys.Text(command.table()));
            if (tx.get(ItemTables.SETTINGS, ItemRows.first(command.table())).isPresent()) {
                tx.delete(ItemTables.SETTINGS, ItemRows.first(command.table()));
            }
            tx.deleteRange(ItemTables.ITEMS, ItemRows.first(command.table()), ItemRows.end(command.table()));
            return new ItemReply.Described(table);
        });
    }

    private static Reply define(String name, ItemTable table, Tx tx) {
        List<ItemIndex> indexes = table.indexes();
        Optional<Reply> refusal = TableChanges.refuseIndexes(indexes);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (!indexes.stream().flatMap(index -> index.key().stream().skip(1)).allMatch(table.key()::equals)) {
            return ItemRows.invalid("Sluice supports only the key of the table as the range key of an index.");
        }
        tx.put(ItemTables.DEFINITIONS, new Keys.Text(name), table);
        return new ItemReply.Described(table);
    }
}
