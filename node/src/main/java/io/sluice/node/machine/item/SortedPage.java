package io.sluice.node.machine.item;

import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.ItemReply;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.item.expression.AttributeCodec;
import io.sluice.node.machine.item.expression.AttributeValue;
import io.sluice.node.machine.item.expression.ConditionExpression;
import io.sluice.node.model.item.Item;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.item.ItemTables;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** One page of a query. Tables are small and indexes have no rows, so it reads all candidates and keeps the first. */
final class SortedPage {
    private final ItemQuery.Select query;
    private final KeySchema schema;
    private final ConditionExpression selection;

    /** The key of the index, and that of the table to break ties. */
    private final List<String> sortKey;

    private final NavigableSet<Item> items = new TreeSet<>(this::compare);
    private Item firstLeftOut = Item.NONE;
    private int bytes;

    SortedPage(ItemQuery.Select query, KeySchema schema) {
        this.query = query;
        this.schema = schema;
        this.selection = new ConditionExpression(query.selection());
        this.sortKey = Stream.concat(query.key().stream(), schema.attributes().stream())
                .distinct()
                .toList();
    }

    Reply read(View view) {
        Item after = query.after();
        if (after.exists() && !(schema.fits(after, query.key()) && schema.fits(after, schema.attributes()))) {
            return ItemRows.invalid("The provided starting key is invalid: it needs the attributes " + sortKey);
        }
        Optional<String> partition =
                selection.requiredValue(schema.attributes().get(0)).map(schema::partition);
        view.scan(
                ItemTables.ITEMS,
                partition.map(Keys.Text::new).orElse(ItemRows.first(query.table())),
                partition.map(ItemRows::first).orElse(ItemRows.end(query.table())),
                (key, item) -> offer(item));
        boolean more = firstLeftOut.exists() || items.size() == query.countMax();
        return new ItemReply.Page(List.copyOf(items), more ? items.last().only(sortKey) : Item.NONE);
    }

    private boolean offer(Item item) {
        if (schema.fits(item, query.key())
                && selection.holds(item.only(query.key()))
                && (!query.after().exists() || compare(item, query.after()) > 0)
                && (!firstLeftOut.exists() || compare(item, firstLeftOut) < 0)) {
            items.add(item);
            bytes += item.sizeBytes();
        }
        while (items.size() > query.countMax() || bytes > ItemRows.PAGE_BYTES_MAX) {
            firstLeftOut = items.last();
            items.remove(firstLeftOut);
            bytes -= firstLeftOut.sizeBytes();
        }
        return true;
    }

    private int compare(Item one, Item other) {
        for (String attribute : sortKey) {
            int order = AttributeValue.compare(
                    AttributeCodec.decode(one.value(attribute)), AttributeCodec.decode(other.value(attribute)));
            if (order != 0) {
                return query.descending() ? -order : order;
            }
        }
        return 0;
    }
}
