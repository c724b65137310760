package io.sluice.node.machine.item;

import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.model.item.Item;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.item.ItemTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The queries of item tables. */
final class ItemQueries {
    Reply answer(ItemQuery query, ReadContext context) {
        return switch (query) {
            case ItemQuery.Describe describe ->
                ItemRows.withTable(context.view(), describe.table(), ItemReply.Described::new);
            case ItemQuery.ListTables list -> new ItemReply.Tables(ItemRows.tables(context.view(), list.account()));
            case ItemQuery.Get get -> get(get, context);
            case ItemQuery.Scan scan -> scan(scan, context);
            case ItemQuery.DescribeSettings describe -> describeSettings(describe, context);
            case ItemQuery.Select select ->
                withSchema(
                        context.view(), select.table(), schema -> new SortedPage(select, schema).read(context.view()));
            case ItemQuery.FindExpired find -> new ExpiredItems(context).find(find.from());
        };
    }

    private Reply describeSettings(ItemQuery.DescribeSettings query, ReadContext context) {
        View view = context.view();
        return ItemRows.withTable(
                view, query.table(), table -> new ItemReply.Configured(table, ItemRows.settings(view, query.table())));
    }

    private Reply get(ItemQuery.Get query, ReadContext context) {
        View view = context.view();
        return withSchema(
                view,
                query.table(),
                schema -> schema.row(query.key())
                        .<Reply>map(key -> new ItemReply.Page(
                                view.get(ItemTables.ITEMS, key).stream().toList(), Item.NONE))
                        .orElseGet(schema::mismatch));
    }

    private Reply scan(ItemQuery.Scan query, ReadContext context) {
        View view = context.view();
        return withSchema(view, query.table(), schema -> {
            Optional<Keys.Text> after = query.after().exists()
                    ? schema.row(query.after().only(schema.attributes()))
                    : Optional.of(ItemRows.first(query.table()));
            if (after.isEmpty()) {
                return schema.mismatch();
            }
            Page page = new Page(query);
            view.scan(ItemTables.ITEMS, new Keys.Text(after.get().value() + ' '), ItemRows.end(query.table()), page);
            return new ItemReply.Page(page.items, page.last.only(schema.attributes()));
        });
    }

    private static Reply withSchema(View view, String name, Function<KeySchema, Reply> rule) {
        return ItemRows.withTable(view, name, table -> rule.apply(KeySchema.of(view, name, table)));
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
            if (items.size() >= query.countMax() || scannedBytes >= ItemRows.PAGE_BYTES_MAX) {
                last = item;
            }
            return !last.exists();
        }
    }
}
