package io.sluice.node.command.codec;

import io.sluice.node.command.ItemQuery;
import io.sluice.node.model.LaterFormatException;
import io.sluice.record.v1.ItemDescribeQuery;
import io.sluice.record.v1.ItemGetQuery;
import io.sluice.record.v1.ItemListTablesQuery;
import io.sluice.record.v1.ItemQueryRecord;
import io.sluice.record.v1.ItemScanQuery;

/** Converts queries of item tables to records and back. */
final class ItemQueryCodec {
    private ItemQueryCodec() {}

    static ItemQueryRecord toRecord(ItemQuery query) {
        return query.accept(ToRecord.INSTANCE, ItemQueryRecord.newBuilder());
    }

    static ItemQuery fromRecord(ItemQueryRecord record) {
        return switch (record.getQueryCase()) {
            case DESCRIBE -> describe(record.getDescribe());
            case LIST_TABLES -> listTables(record.getListTables());
            case GET -> get(record.getGet());
            case SCAN -> scan(record.getScan());
            case QUERY_NOT_SET -> throw new LaterFormatException("a query is unknown here");
        };
    }

    private static ItemQuery describe(ItemDescribeQuery record) {
        return new ItemQuery.Describe(record.getTable());
    }

    private static ItemQuery listTables(ItemListTablesQuery record) {
        return new ItemQuery.ListTables(record.getAccount());
    }

    private static ItemQuery get(ItemGetQuery record) {
        return new ItemQuery.Get(record.getTable(), ItemCodec.fromRecord(record.getKey()));
    }

    private static ItemQuery scan(ItemScanQuery record) {
        return new ItemQuery.Scan(
                record.getTable(),
                ItemCodec.fromRecord(record.getAfter()),
                record.getConditionsList().stream().map(ItemCodec::fromRecord).toList(),
                record.getSegment(),
                record.getSegments(),
                record.getCountMax());
    }

    private enum ToRecord implements ItemQuery.Rules<ItemQueryRecord.Builder, ItemQueryRecord> {
        INSTANCE;

        @Override
        public ItemQueryRecord describe(ItemQuery.Describe query, ItemQueryRecord.Builder record) {
            return record.setDescribe(ItemDescribeQuery.newBuilder().setTable(query.table()))
                    .build();
        }

        @Override
        public ItemQueryRecord listTables(ItemQuery.ListTables query, ItemQueryRecord.Builder record) {
            return record.setListTables(ItemListTablesQuery.newBuilder().setAccount(query.account()))
                    .build();
        }

        @Override
        public ItemQueryRecord get(ItemQuery.Get query, ItemQueryRecord.Builder record) {
            return record.setGet(
                            ItemGetQuery.newBuilder().setTable(query.table()).setKey(ItemCodec.toRecord(query.key())))
                    .build();
        }

        @Override
        public ItemQueryRecord scan(ItemQuery.Scan query, ItemQueryRecord.Builder record) {
            return record.setScan(ItemScanQuery.newBuilder()
                            .setTable(query.table())
                            .setAfter(ItemCodec.toRecord(query.after()))
                            .addAllConditions(query.conditions().stream()
                                    .map(ItemCodec::toRecord)
                                    .toList())
                            .setSegment(query.segment())
                            .setSegments(query.segments())
                            .setCountMax(query.countMax()))
                    .build();
        }
    }
}
