package io.sluice.node.command.codec;

import io.sluice.node.command.StreamCommand;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.StreamChangeRetentionCommand;
import io.sluice.record.v1.StreamChangeTagsCommand;
import io.sluice.record.v1.StreamCommandRecord;
import io.sluice.record.v1.StreamConfirmCommand;
import io.sluice.record.v1.StreamDefineCommand;
import io.sluice.record.v1.StreamOpenCommand;
import io.sluice.record.v1.StreamPutCommand;

/** Converts {@link StreamCommand} to and from protobuf. */
final class StreamCommandCodec {
    private StreamCommandCodec() {}

    static StreamCommandRecord toRecord(StreamCommand command) {
        return command.accept(ToRecord.INSTANCE, StreamCommandRecord.newBuilder());
    }

    static StreamCommand fromRecord(StreamCommandRecord record) {
        return switch (record.getCommandCase()) {
            case DEFINE -> define(record.getDefine());
            case CHANGE_RETENTION -> changeRetention(record.getChangeRetention());
            case CHANGE_TAGS -> changeTags(record.getChangeTags());
            case CONFIRM -> confirm(record.getConfirm());
            case OPEN -> open(record.getOpen());
            case PUT -> put(record.getPut());
            case COMMAND_NOT_SET -> throw new LaterFormatException("a command is unknown here");
        };
    }

    private static StreamCommand define(StreamDefineCommand record) {
        return new StreamCommand.Define(
                new ResourceId(record.getStream()),
                record.getShardCount(),
                record.getOnDemand(),
                NamedValuesCodec.fromRecords(record.getTagsList()));
    }

    private static StreamCommand changeRetention(StreamChangeRetentionCommand record) {
        return new StreamCommand.ChangeRetention(
                new ResourceId(record.getStream()), record.getRetentionHours(), record.getIncrease());
    }

    private static StreamCommand changeTags(StreamChangeTagsCommand record) {
        return new StreamCommand.ChangeTags(
                new ResourceId(record.getStream()),
                NamedValuesCodec.fromRecords(record.getAddedList()),
                record.getRemovedList());
    }

    private static StreamCommand confirm(StreamConfirmCommand record) {
        return new StreamCommand.Confirm(new ResourceId(record.getStream()), record.getRevision());
    }

    private static StreamCommand open(StreamOpenCommand record) {
        return new StreamCommand.Open(
                new ResourceId(record.getStream()),
                record.getName(),
                record.getRevision(),
                record.getRetentionMillis(),
                record.getShardsList());
    }

    private static StreamCommand put(StreamPutCommand record) {
        return new StreamCommand.Put(
                new ResourceId(record.getStream()),
                record.getBatchesList().stream().map(StreamCodec::fromRecord).toList());
    }

    private enum ToRecord implements StreamCommand.Rules<StreamCommandRecord.Builder, StreamCommandRecord> {
        INSTANCE;

        @Override
        public StreamCommandRecord define(StreamCommand.Define command, StreamCommandRecord.Builder record) {
            return record.setDefine(StreamDefineCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setShardCount(command.shardCount())
                            .setOnDemand(command.onDemand())
                            .addAllTags(NamedValuesCodec.toRecords(command.tags())))
                    .build();
        }

        @Override
        public StreamCommandRecord changeRetention(
                StreamCommand.ChangeRetention command, StreamCommandRecord.Builder record) {
            return record.setChangeRetention(StreamChangeRetentionCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setRetentionHours(command.retentionHours())
                            .setIncrease(command.increase()))
                    .build();
        }

        @Override
        public StreamCommandRecord changeTags(StreamCommand.ChangeTags command, StreamCommandRecord.Builder record) {
            return record.setChangeTags(StreamChangeTagsCommand.newBuilder()
                            .setStream(command.stream().value())
                            .addAllAdded(NamedValuesCodec.toRecords(command.added()))
                            .addAllRemoved(command.removed()))
                    .build();
        }

        @Override
        public StreamCommandRecord confirm(StreamCommand.Confirm command, StreamCommandRecord.Builder record) {
            return record.setConfirm(StreamConfirmCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setRevision(command.revision()))
                    .build();
        }

        @Override
        public StreamCommandRecord open(StreamCommand.Open command, StreamCommandRecord.Builder record) {
            return record.setOpen(StreamOpenCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setName(command.name())
                            .setRevision(command.revision())
                            .setRetentionMillis(command.retentionMillis())
                            .addAllShards(command.shards()))
                    .build();
        }

        @Override
        public StreamCommandRecord put(StreamCommand.Put command, StreamCommandRecord.Builder record) {
            return record.setPut(StreamPutCommand.newBuilder()
                            .setStream(command.stream().value())
                            .addAllBatches(command.batches().stream()
                                    .map(StreamCodec::toRecord)
                                    .toList()))
                    .build();
        }
    }
}
