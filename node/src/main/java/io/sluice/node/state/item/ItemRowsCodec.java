package io.sluice.node.state.item;

import io.sluice.codegen.GenerateCodec;
import io.sluice.node.command.codec.MessageCodec;
import io.sluice.node.command.codec.ValueCodec;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.TableSettings;
import io.sluice.record.v1.ItemTableRecord;
import io.sluice.record.v1.TableItemRecord;
import io.sluice.record.v1.TableSettingsRecord;

/** The messages that the rows of item tables are stored as. */
@GenerateCodec
interface ItemRowsCodec extends ValueCodec {
    MessageCodec<ItemTable, ItemTableRecord> itemTable();

    MessageCodec<Item, TableItemRecord> item();

    MessageCodec<TableSettings, TableSettingsRecord> settings();
}
