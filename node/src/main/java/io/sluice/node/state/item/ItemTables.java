package io.sluice.node.state.item;

import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.TableSettings;
import io.sluice.node.state.Keys;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.List;

/** The tables of the kind {@code item}. */
public final class ItemTables {
    private static final ItemRowsCodec CODEC = new GeneratedItemRowsCodec();

    /** By account/name. */
    public static final Table<Keys.Text, ItemTable> DEFINITIONS = new Table<>(
            TableId.ITEM_TABLES,
            Keys.TEXT,
            ProtobufRowCodec.of(
                    CODEC.itemTable(), row -> 256 * (1 + row.indexes().size())));

    /** By account/name/hash key[.range key]. Keys are in hexadecimal, which sorts alike in memory and on disk. */
    public static final Table<Keys.Text, Item> ITEMS =
            new Table<>(TableId.ITEMS, Keys.TEXT, ProtobufRowCodec.of(CODEC.item(), Item::heapBytes));

    /** By account/name/, which sorts as the table's items do. Apart from the definition, which each write changes. */
    public static final Table<Keys.Text, TableSettings> SETTINGS = new Table<>(
            TableId.ITEM_TABLE_SETTINGS, Keys.TEXT, ProtobufRowCodec.of(CODEC.settings(), TableSettings::heapBytes));

    public static final List<Table<?, ?>> ALL = List.of(DEFINITIONS, ITEMS, SETTINGS);

    private ItemTables() {}
}
