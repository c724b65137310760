package io.sluice.node.command.codec;

import io.sluice.node.command.Item;
import io.sluice.node.command.ItemAction;
import io.sluice.node.command.ItemCondition;
import io.sluice.node.command.ItemIndex;
import io.sluice.node.command.ItemTable;
import io.sluice.node.command.ItemWrite;
import io.sluice.record.v1.ItemConditionRecord;
import io.sluice.record.v1.ItemIndexRecord;
import io.sluice.record.v1.ItemTableRecord;
import io.sluice.record.v1.ItemWriteRecord;
import io.sluice.record.v1.TableItemRecord;

/** Converts the values of item tables to records and back. */
public final class ItemCodec {
    private ItemCodec() {}

    public static TableItemRecord toRecord(Item item) {
        return TableItemRecord.newBuilder()
                .addAllAttributes(NamedValuesCodec.toRecords(item.attributes()))
                .build();
    }

    public static Item fromRecord(TableItemRecord record) {
        return new Item(NamedValuesCodec.fromRecords(record.getAttributesList()));
    }

    public static ItemConditionRecord toRecord(ItemCondition condition) {
        return ItemConditionRecord.newBuilder()
                .setAttribute(condition.attribute())
                .setEqual(condition.equal())
                .setValue(condition.value())
                .build();
    }

    public static ItemCondition fromRecord(ItemConditionRecord record) {
        return new ItemCondition(record.getAttribute(), record.getEqual(), record.getValue());
    }

    public static ItemWriteRecord toRecord(ItemWrite write) {
        return ItemWriteRecord.newBuilder()
                .setTable(write.table())
                .setAction(write.action().number())
                .setItem(toRecord(write.item()))
                .addAllConditions(
                        write.conditions().stream().map(ItemCodec::toRecord).toList())
                .setAssigned(toRecord(write.assigned()))
                .setAdded(toRecord(write.added()))
                .build();
    }

    public static ItemWrite fromRecord(ItemWriteRecord record) {
        return new ItemWrite(
                record.getTable(),
                ItemAction.of(record.getAction()),
                fromRecord(record.getItem()),
                record.getConditionsList().stream().map(ItemCodec::fromRecord).toList(),
                fromRecord(record.getAssigned()),
                fromRecord(record.getAdded()));
    }

    public static ItemIndexRecord toRecord(ItemIndex index) {
        return ItemIndexRecord.newBuilder()
                .setName(index.name())
                .addAllKey(index.key())
                .setKeysOnly(index.keysOnly())
                .build();
    }

    public static ItemIndex fromRecord(ItemIndexRecord record) {
        return new ItemIndex(record.getName(), record.getKeyList(), record.getKeysOnly());
    }

    public static ItemTableRecord toRecord(ItemTable table) {
        return ItemTableRecord.newBuilder()
                .setKey(table.key())
                .addAllIndexes(table.indexes().stream().map(ItemCodec::toRecord).toList())
                .setDeletionProtected(table.deletionProtected())
                .setCreatedMillis(table.createdMillis())
                .setItems(table.items())
                .setBytes(table.bytes())
                .build();
    }

    public static ItemTable fromRecord(ItemTableRecord record) {
        return new ItemTable(
                record.getKey(),
                record.getIndexesList().stream().map(ItemCodec::fromRecord).toList(),
                record.getDeletionProtected(),
                record.getCreatedMillis(),
                record.getItems(),
                record.getBytes());
    }
}
