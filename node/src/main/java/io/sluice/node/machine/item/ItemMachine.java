package io.sluice.node.machine.item;

import io.sluice.node.command.Command;
import io.sluice.node.command.ItemCommand;
import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.KindRules;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.model.Limits;
import io.sluice.node.model.item.ItemIndex;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.item.ItemTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands of item tables. */
public final class ItemMachine implements KindRules, ItemCommand.Rules<ApplyContext, Reply> {
    private final ItemQueries queries = new ItemQueries();

    @Override
    public Optional<Reply> apply(Command command, ApplyContext context) {
        return command instanceof ItemCommand own ? Optional.of(own.accept(this, context)) : Optional.empty();
    }

    @Override
    public Optional<Reply> query(Query query, ReadContext context) {
        return query instanceof ItemQuery own ? Optional.of(own.accept(queries, context.view())) : Optional.empty();
    }

    @Override
    public Reply createTable(ItemCommand.CreateTable command, ApplyContext context) {
        String name = command.table();
        if (context.tx().get(ItemTables.DEFINITIONS, new Keys.Text(name)).isPresent()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_EXISTS, name);
        }
        if (ItemRows.tables(context.tx(), name.substring(0, name.indexOf('/'))).size() >= Limits.ITEM_TABLES_MAX) {
            return new Reply.Rejected(
                    RejectionCode.LIMIT_REACHED, "An account can have at most " + Limits.ITEM_TABLES_MAX + " tables.");
        }
        return define(name, command.definition().withCreatedMillis(context.nowMillis()), context.tx());
    }

    @Override
    public Reply addIndex(ItemCommand.AddIndex command, ApplyContext context) {
        return ItemRows.withTable(context.tx(), command.table(), table -> {
            List<ItemIndex> indexes = new ArrayList<>(table.indexes());
            if (!indexes.contains(command.index())) {
                indexes.add(command.index());
            }
            return define(command.table(), table.withIndexes(indexes), context.tx());
        });
    }

    @Override
    public Reply protect(ItemCommand.Protect command, ApplyContext context) {
        return ItemRows.withTable(
                context.tx(),
                command.table(),
                table -> define(
                        command.table(), table.withDeletionProtected(command.deletionProtected()), context.tx()));
    }

    @Override
    public Reply deleteTable(ItemCommand.DeleteTable command, ApplyContext context) {
        Tx tx = context.tx();
        return ItemRows.withTable(tx, command.table(), table -> {
            if (table.deletionProtected()) {
                return ItemRows.invalid("The table is protected against deletion. Disable deletion protection first.");
            }
            tx.delete(ItemTables.DEFINITIONS, new Keys.Text(command.table()));
            tx.deleteRange(ItemTables.ITEMS, ItemRows.first(command.table()), ItemRows.end(command.table()));
            return new ItemReply.Described(table);
        });
    }

    @Override
    public Reply write(ItemCommand.Write command, ApplyContext context) {
        return new ItemTransaction(context.tx()).run(command);
    }

    private static Reply define(String name, ItemTable table, Tx tx) {
        List<ItemIndex> indexes = table.indexes();
        if (indexes.size() > Limits.ITEM_INDEXES_MAX) {
            return new Reply.Rejected(
                    RejectionCode.LIMIT_REACHED, "A table can have at most " + Limits.ITEM_INDEXES_MAX + " indexes.");
        }
        if (indexes.stream().map(ItemIndex::name).distinct().count() < indexes.size()) {
            return ItemRows.invalid("Attempting to create an index which already exists");
        }
        if (!indexes.stream().flatMap(index -> index.key().stream().skip(1)).allMatch(table.key()::equals)) {
            return ItemRows.invalid("Sluice supports only the key of the table as the range key of an index.");
        }
        tx.put(ItemTables.DEFINITIONS, new Keys.Text(name), table);
        return new ItemReply.Described(table);
    }
}
