package io.sluice.node.command.codec;

import io.sluice.node.command.ItemReply;
import io.sluice.node.model.LaterFormatException;
import io.sluice.record.v1.ItemConditionFailedReply;
import io.sluice.record.v1.ItemDescribedReply;
import io.sluice.record.v1.ItemPageReply;
import io.sluice.record.v1.ItemReplyRecord;
import io.sluice.record.v1.ItemTablesReply;
import io.sluice.record.v1.ItemWrittenReply;

/** Converts replies of item tables to records and back. */
final class ItemReplyCodec {
    private ItemReplyCodec() {}

    static ItemReplyRecord toRecord(ItemReply reply) {
        return reply.accept(ToRecord.INSTANCE);
    }

    static ItemReply fromRecord(ItemReplyRecord record) {
        return switch (record.getReplyCase()) {
            case DESCRIBED -> described(record.getDescribed());
            case TABLES -> tables(record.getTables());
            case PAGE -> page(record.getPage());
            case WRITTEN -> written(record.getWritten());
            case CONDITION_FAILED -> conditionFailed(record.getConditionFailed());
            case REPLY_NOT_SET -> throw new LaterFormatException("a reply is unknown here");
        };
    }

    private static ItemReply described(ItemDescribedReply record) {
        return new ItemReply.Described(ItemCodec.fromRecord(record.getTable()));
    }

    private static ItemReply tables(ItemTablesReply record) {
        return new ItemReply.Tables(record.getNamesList());
    }

    private static ItemReply page(ItemPageReply record) {
        return new ItemReply.Page(
                record.getItemsList().stream().map(ItemCodec::fromRecord).toList(),
                ItemCodec.fromRecord(record.getLast()));
    }

    private static ItemReply written(ItemWrittenReply record) {
        return new ItemReply.Written(ItemCodec.fromRecord(record.getBefore()), ItemCodec.fromRecord(record.getAfter()));
    }

    private static ItemReply conditionFailed(ItemConditionFailedReply record) {
        return new ItemReply.ConditionFailed(record.getFailedList(), ItemCodec.fromRecord(record.getItem()));
    }

    private enum ToRecord implements ItemReply.Visitor<ItemReplyRecord> {
        INSTANCE;

        @Override
        public ItemReplyRecord described(ItemReply.Described reply) {
            return ItemReplyRecord.newBuilder()
                    .setDescribed(ItemDescribedReply.newBuilder().setTable(ItemCodec.toRecord(reply.table())))
                    .build();
        }

        @Override
        public ItemReplyRecord tables(ItemReply.Tables reply) {
            return ItemReplyRecord.newBuilder()
                    .setTables(ItemTablesReply.newBuilder().addAllNames(reply.names()))
                    .build();
        }

        @Override
        public ItemReplyRecord page(ItemReply.Page reply) {
            return ItemReplyRecord.newBuilder()
                    .setPage(ItemPageReply.newBuilder()
                            .addAllItems(reply.items().stream()
                                    .map(ItemCodec::toRecord)
                                    .toList())
                            .setLast(ItemCodec.toRecord(reply.last())))
                    .build();
        }

        @Override
        public ItemReplyRecord written(ItemReply.Written reply) {
            return ItemReplyRecord.newBuilder()
                    .setWritten(ItemWrittenReply.newBuilder()
                            .setBefore(ItemCodec.toRecord(reply.before()))
                            .setAfter(ItemCodec.toRecord(reply.after())))
                    .build();
        }

        @Override
        public ItemReplyRecord conditionFailed(ItemReply.ConditionFailed reply) {
            return ItemReplyRecord.newBuilder()
                    .setConditionFailed(ItemConditionFailedReply.newBuilder()
                            .addAllFailed(reply.failed())
                            .setItem(ItemCodec.toRecord(reply.item())))
                    .build();
        }
    }
}
