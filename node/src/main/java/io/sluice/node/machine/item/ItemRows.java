package io.sluice.node.machine.item;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.TableSettings;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.item.ItemTables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Finds the rows of tables and items. */
final class ItemRows {
    /** What one query returns, or reads between two entries. */
    static final int PAGE_BYTES_MAX = 512 * 1024;

    private ItemRows() {}

    static Reply invalid(String why) {
        return new Reply.Rejected(RejectionCode.ATTRIBUTE_INVALID, why);
    }

    static Reply withTable(View view, String table, Function<ItemTable, Reply> rule) {
        return view.get(ItemTables.DEFINITIONS, new Keys.Text(table))
                .map(rule)
                .orElse(new Reply.Rejected(RejectionCode.RESOURCE_MISSING, table));
    }

    /** The lowest key of an account's tables, or of a table's items. */
    static Keys.Text first(String parent) {
        return new Keys.Text(parent + '/');
    }

    static Keys.Text end(String parent) {
        return new Keys.Text(parent + (char) ('/' + 1));
    }

    static TableSettings settings(View view, String table) {
        return view.get(ItemTables.SETTINGS, first(table)).orElse(TableSettings.NONE);
    }

    static List<String> tables(View view, String account) {
        List<String> names = new ArrayList<>();
        view.scan(
                ItemTables.DEFINITIONS,
                first(account),
                end(account),
                (key, table) -> names.add(key.value().substring(account.length() + 1)));
        return names;
    }
}
