package io.sluice.node.machine.item;

import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.Reply;
import io.sluice.node.model.item.Item;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.item.ItemTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The queries of item tables. */
final class ItemQueries implements ItemQuery.Rules<View, Reply> {
    private static final int SCANNED_BYTES_MAX = 512 * 1024;

    @Override
    public Reply describe(ItemQuery.Describe query, View view) {
        return ItemRows.withTable(view, query.table(), ItemReply.Described::new);
    }

    @Override
    public Reply listTables(ItemQuery.ListTables query, View view) {
        return new ItemReply.Tables(ItemRows.tables(view, query.account()));
    }

    @Override
    public Reply get(ItemQuery.Get query, View view) {
        return ItemRows.withTable(
                view,
                query.table(),
                table -> ItemRows.key(query.table(), table, query.key())
                        .<Reply>map(key -> new ItemReply.Page(
                                view.get(ItemTables.ITEMS, key).stream().toList(), Item.NONE))
                        .orElse(ItemRows.BAD_KEY));
    }

    @Override
    public Reply scan(ItemQuery.Scan query, View view) {
        return ItemRows.withTable(view, query.table(), table -> {
            List<String> key = List.of(table.key());
            Optional<Keys.Text> after = query.after().exists()
                    ? ItemRows.key(query.table(), table, query.after().only(key))
                    : Optional.of(ItemRows.first(query.table()));
            if (after.isEmpty()) {
                return ItemRows.BAD_KEY;
            }
            Page page = new Page(query);
            view.scan(ItemTables.ITEMS, new Keys.Text(after.get().value() + ' '), ItemRows.end(query.table()), page);
            return new ItemReply.Page(page.items, page.last.only(key));
        });
    }

    private static final class Page implements View.Visitor<Keys.Text, Item> {
        private final ItemQuery.Scan query;
        private final List<Item> items = new ArrayList<>();
        private Item last = Item.NONE;
        private int scannedBytes;

        Page(ItemQuery.Scan query) {
            this.query = query;
        }

        @Override
        public boolean visit(Keys.Text key, Item item) {
            int hash = key.value().chars().reduce(0, (sum, next) -> 31 * sum + next);
            if (Math.floorMod(hash, query.segments()) == query.segment() && item.meets(query.conditions())) {
                items.add(item);
            }
            scannedBytes += item.sizeBytes();
            if (items.size() >= query.countMax() || scannedBytes >= SCANNED_BYTES_MAX) {
                last = item;
            }
            return !last.exists();
        }
    }
}
