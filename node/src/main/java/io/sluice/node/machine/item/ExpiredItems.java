package io.sluice.node.machine.item;

import io.sluice.node.command.ItemReply;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemAction;
import io.sluice.node.model.item.ItemCondition;
import io.sluice.node.model.item.ItemWrite;
import io.sluice.node.model.item.TableSettings;
import io.sluice.node.state.Keys;
import io.sluice.node.state.item.ItemTables;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** One bounded step of the search for items whose time to live is over. */
final class ExpiredItems {
    private static final int DELETES_MAX = 100;

    /** DynamoDB takes a time that is longer ago for a mistake, and keeps the item. */
    private static final long AGE_SECONDS_MAX = 5 * 365 * 86_400L;

    private static final Keys.Text END = new Keys.Text("~");

    private final ReadContext context;
    private final List<ItemWrite> deletes = new ArrayList<>();
    private int readBytes;
    private String next = "";

    ExpiredItems(ReadContext context) {
        this.context = context;
    }

    Reply find(String from) {
        Keys.Text firstTable = new Keys.Text(from.substring(0, from.lastIndexOf('/') + 1));
        context.view().scan(ItemTables.SETTINGS, firstTable, END, (key, settings) -> {
            if (goesOnAt(key, settings.heapBytes())) {
                String table = key.value().substring(0, key.value().length() - 1);
                settings.find(TableSettings.EXPIRY_ATTRIBUTE)
                        .ifPresent(attribute ->
                                search(table, settings, attribute, key.equals(firstTable) ? new Keys.Text(from) : key));
            }
            return next.isEmpty();
        });
        return new ItemReply.Expired(deletes, next);
    }

    private void search(String table, TableSettings settings, String attribute, Keys.Text from) {
        List<String> key = settings.keyOf(
                context.view().get(ItemTables.DEFINITIONS, new Keys.Text(table)).orElseThrow());
        context.view().scan(ItemTables.ITEMS, from, ItemRows.end(table), (row, item) -> {
            String expiry = item.value(attribute);
            if (goesOnAt(row, item.heapBytes()) && isOver(expiry)) {
                deletes.add(new ItemWrite(
                        table,
                        ItemAction.DELETE,
                        item.only(key),
                        List.of(new ItemCondition(attribute, true, expiry)),
                        Item.NONE,
                        Item.NONE));
            }
            return next.isEmpty();
        });
    }

    private boolean goesOnAt(Keys.Text row, int bytes) {
        if (readBytes >= ItemRows.PAGE_BYTES_MAX || deletes.size() >= DELETES_MAX) {
            next = row.value();
        }
        readBytes += bytes;
        return next.isEmpty();
    }

    private boolean isOver(String expiry) {
        if (!expiry.startsWith(Item.NUMBER)) {
            return false;
        }
        BigDecimal seconds = new BigDecimal(expiry.substring(1));
        BigDecimal ageSeconds = BigDecimal.valueOf(context.nowMillis(), 3).subtract(seconds);
        return ageSeconds.signum() > 0
                && ageSeconds.compareTo(BigDecimal.valueOf(AGE_SECONDS_MAX)) < 0
                && context.downtimes().postponed(seconds.movePointRight(3).longValue()) <= context.nowMillis();
    }
}
