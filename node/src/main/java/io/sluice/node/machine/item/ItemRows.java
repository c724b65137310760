package io.sluice.node.machine.item;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.item.ItemTables;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds the rows of tables and items. */
final class ItemRows {
    private static final int KEY_BYTES_MAX = 2_048;

    static final Reply BAD_KEY = invalid(
            "The provided key element does not match the schema: it is one string of 1 to " + KEY_BYTES_MAX + " bytes");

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

    /** Empty unless {@code key} has the table's key attribute and no other. */
    static Optional<Keys.Text> key(String name, ItemTable table, Item key) {
        String value = key.value(table.key());
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        boolean valid = key.attributes().size() == 1
                && value.startsWith(Item.STRING)
                && bytes.length > 1
                && bytes.length <= 1 + KEY_BYTES_MAX;
        return valid
                ? Optional.of(new Keys.Text(name + '/' + new BigInteger(1, bytes).toString(16)))
                : Optional.empty();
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
