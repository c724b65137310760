package io.sluice.node.state.item;

import io.sluice.node.command.Item;
import io.sluice.node.command.ItemTable;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.List;

/** The tables of the kind {@code item}. */
public final class ItemTables {
    /** By account/name. */
    public static final Table<Keys.Text, ItemTable> DEFINITIONS =
            new Table<>(TableId.ITEM_TABLES, Keys.TEXT, ItemRowsCodec.TABLE);

    /** By account/name/key. The key is in hexadecimal, which sorts alike in memory and on disk. */
    public static final Table<Keys.Text, Item> ITEMS = new Table<>(TableId.ITEMS, Keys.TEXT, ItemRowsCodec.ITEM);

    public static final List<Table<?, ?>> ALL = List.of(DEFINITIONS, ITEMS);

    private ItemTables() {}
}
