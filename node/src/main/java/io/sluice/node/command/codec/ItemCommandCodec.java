package io.sluice.node.command.codec;

import io.sluice.node.command.ItemCommand;
import io.sluice.node.model.LaterFormatException;
import io.sluice.record.v1.ItemAddIndexCommand;
import io.sluice.record.v1.ItemCommandRecord;
import io.sluice.record.v1.ItemCreateTableCommand;
import io.sluice.record.v1.ItemDeleteTableCommand;
import io.sluice.record.v1.ItemProtectCommand;
import io.sluice.record.v1.ItemWriteCommand;

/** Converts commands of item tables to records and back. */
final class ItemCommandCodec {
    private ItemCommandCodec() {}

    static ItemCommandRecord toRecord(ItemCommand command) {
        return command.accept(ToRecord.INSTANCE, ItemCommandRecord.newBuilder());
    }

    static ItemCommand fromRecord(ItemCommandRecord record) {
        return switch (record.getCommandCase()) {
            case CREATE_TABLE -> createTable(record.getCreateTable());
            case ADD_INDEX -> addIndex(record.getAddIndex());
            case PROTECT -> protect(record.getProtect());
            case DELETE_TABLE -> deleteTable(record.getDeleteTable());
            case WRITE -> write(record.getWrite());
            case COMMAND_NOT_SET -> throw new LaterFormatException("a command is unknown here");
        };
    }

    private static ItemCommand createTable(ItemCreateTableCommand record) {
        return new ItemCommand.CreateTable(record.getTable(), ItemCodec.fromRecord(record.getDefinition()));
    }

    private static ItemCommand addIndex(ItemAddIndexCommand record) {
        return new ItemCommand.AddIndex(record.getTable(), ItemCodec.fromRecord(record.getIndex()));
    }

    private static ItemCommand protect(ItemProtectCommand record) {
        return new ItemCommand.Protect(record.getTable(), record.getDeletionProtected());
    }

    private static ItemCommand deleteTable(ItemDeleteTableCommand record) {
        return new ItemCommand.DeleteTable(record.getTable());
    }

    private static ItemCommand write(ItemWriteCommand record) {
        return new ItemCommand.Write(
                record.getWritesList().stream().map(ItemCodec::fromRecord).toList(), record.getReturnsItems());
    }

    private enum ToRecord implements ItemCommand.Rules<ItemCommandRecord.Builder, ItemCommandRecord> {
        INSTANCE;

        @Override
        public ItemCommandRecord createTable(ItemCommand.CreateTable command, ItemCommandRecord.Builder record) {
            return record.setCreateTable(ItemCreateTableCommand.newBuilder()
                            .setTable(command.table())
                            .setDefinition(ItemCodec.toRecord(command.definition())))
                    .build();
        }

        @Override
        public ItemCommandRecord addIndex(ItemCommand.AddIndex command, ItemCommandRecord.Builder record) {
            return record.setAddIndex(ItemAddIndexCommand.newBuilder()
                            .setTable(command.table())
                            .setIndex(ItemCodec.toRecord(command.index())))
                    .build();
        }

        @Override
        public ItemCommandRecord protect(ItemCommand.Protect command, ItemCommandRecord.Builder record) {
            return record.setProtect(ItemProtectCommand.newBuilder()
                            .setTable(command.table())
                            .setDeletionProtected(command.deletionProtected()))
                    .build();
        }

        @Override
        public ItemCommandRecord deleteTable(ItemCommand.DeleteTable command, ItemCommandRecord.Builder record) {
            return record.setDeleteTable(ItemDeleteTableCommand.newBuilder().setTable(command.table()))
                    .build();
        }

        @Override
        public ItemCommandRecord write(ItemCommand.Write command, ItemCommandRecord.Builder record) {
            return record.setWrite(ItemWriteCommand.newBuilder()
                            .addAllWrites(command.writes().stream()
                                    .map(ItemCodec::toRecord)
                                    .toList())
                            .setReturnsItems(command.returnsItems()))
                    .build();
        }
    }
}
