package io.sluice.node.state.item;

import io.sluice.node.command.Item;
import io.sluice.node.command.ItemTable;
import io.sluice.node.command.codec.ItemCodec;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.record.v1.ItemTableRecord;
import io.sluice.record.v1.TableItemRecord;

/** Encodes the rows of item tables. */
final class ItemRowsCodec {
    static final RowCodec<ItemTable> TABLE = ProtobufRowCodec.of(
            ItemCodec::toRecord,
            bytes -> ItemCodec.fromRecord(ItemTableRecord.parseFrom(bytes)),
            row -> 256 * (1 + row.indexes().size()));

    static final RowCodec<Item> ITEM = ProtobufRowCodec.of(
            ItemCodec::toRecord, bytes -> ItemCodec.fromRecord(TableItemRecord.parseFrom(bytes)), Item::heapBytes);

    private ItemRowsCodec() {}
}
