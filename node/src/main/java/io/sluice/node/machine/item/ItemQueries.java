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
final class ItemQueries implements ItemQuery.Rules<ReadContext, Reply> {
    @Override
    public Reply describe(ItemQuery.Describe query, ReadContext context) {
        return ItemRows.withTable(context.view(), query.table(), ItemReply.Described::new);
    }

    @Override
    public Reply describeSettings(ItemQuery.DescribeSettings query, ReadContext context) {
        View view = context.view();
        return ItemRows.withTable(
                view, query.table(), table -> new ItemReply.Configured(table, ItemRows.settings(view, query.table())));
    }

    @Override
    public Reply listTables(ItemQuery.ListTables query, ReadContext context) {
        return new ItemReply.Tables(ItemRows.tables(context.view(), query.account()));
    }

    @Override
    public Reply get(ItemQuery.Get query, ReadContext context) {
        View view = context.view();
        return withSchema(
                view,
                query.table(),
                schema -> schema.row(query.key())
                        .<Reply>map(key -> new ItemReply.Page(
                                view.get(ItemTables.ITEMS, key).stream().toList(), Item.NONE))
                        .orElseGet(schema::mismatch));
    }

    @Override
    public Reply scan(ItemQuery.Scan query, ReadContext context) {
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

    @Override
    public Reply select(ItemQuery.Select query, ReadContext context) {
        return withSchema(context.view(), query.table(), schema -> new SortedPage(query, schema).read(context.view()));
    }

    @Override
    public Reply findExpired(ItemQuery.FindExpired query, ReadContext context) {
        return new ExpiredItems(context).find(query.from());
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
