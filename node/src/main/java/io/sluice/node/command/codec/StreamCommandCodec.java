package io.sluice.node.command.codec;

import io.sluice.node.command.RateLimit;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.StreamChangeRetentionCommand;
import io.sluice.record.v1.StreamChangeTagsCommand;
import io.sluice.record.v1.StreamClaimCommand;
import io.sluice.record.v1.StreamCommandRecord;
import io.sluice.record.v1.StreamConfigureCommand;
import io.sluice.record.v1.StreamConfirmCommand;
import io.sluice.record.v1.StreamDefineCommand;
import io.sluice.record.v1.StreamDeregisterCommand;
import io.sluice.record.v1.StreamMergeCommand;
import io.sluice.record.v1.StreamOpenCommand;
import io.sluice.record.v1.StreamPutCommand;
import io.sluice.record.v1.StreamRegisterCommand;
import io.sluice.record.v1.StreamScaleCommand;
import io.sluice.record.v1.StreamSplitCommand;
import io.sluice.record.v1.StreamStageCommand;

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
            case STAGE -> stage(record.getStage());
            case CONFIGURE -> configure(record.getConfigure());
            case SPLIT -> split(record.getSplit());
            case MERGE -> merge(record.getMerge());
            case SCALE -> scale(record.getScale());
            case REGISTER -> register(record.getRegister());
            case DEREGISTER -> deregister(record.getDeregister());
            case CLAIM -> claim(record.getClaim());
            case COMMAND_NOT_SET -> throw new LaterFormatException("a command is unknown here");
        };
    }

    private static StreamCommand define(StreamDefineCommand record) {
        return new StreamCommand.Define(
                new ResourceId(record.getStream()),
                record.getShardCount(),
                NamedValuesCodec.fromRecords(record.getSettingsList()),
                NamedValuesCodec.fromRecords(record.getTagsList()));
    }

    private static StreamCommand changeRetention(StreamChangeRetentionCommand record) {
        return new StreamCommand.ChangeRetention(
                new ResourceId(record.getStream()), record.getRetentionHours(), record.getIncrease());
    }

    private static StreamCommand changeTags(StreamChangeTagsCommand record) {
        return new StreamCommand.ChangeTags(
                new ResourceId(record.getStream()),
                record.getConsumer(),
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
                record.getShardsList(),
                record.getClosedList(),
                record.getLayout());
    }

    private static StreamCommand put(StreamPutCommand record) {
        return new StreamCommand.Put(
                new ResourceId(record.getStream()),
                record.getBatchesList().stream().map(StreamCodec::fromRecord).toList(),
                record.getLayout(),
                RateLimit.of(record.getLimit()),
                record.getUpload());
    }

    private static StreamCommand stage(StreamStageCommand record) {
        return new StreamCommand.Stage(
                new ResourceId(record.getStream()),
                record.getUpload(),
                record.getPosition(),
                BytesCodec.keep(record.getPiece()));
    }

    private static StreamCommand configure(StreamConfigureCommand record) {
        return new StreamCommand.Configure(
                new ResourceId(record.getStream()),
                record.getConsumer(),
                NamedValuesCodec.fromRecords(record.getSettingsList()));
    }

    private static StreamCommand split(StreamSplitCommand record) {
        return new StreamCommand.Split(new ResourceId(record.getStream()), record.getShard(), record.getHashKey());
    }

    private static StreamCommand merge(StreamMergeCommand record) {
        return new StreamCommand.Merge(new ResourceId(record.getStream()), record.getLower(), record.getUpper());
    }

    private static StreamCommand scale(StreamScaleCommand record) {
        return new StreamCommand.Scale(new ResourceId(record.getStream()), record.getShardCount());
    }

    private static StreamCommand register(StreamRegisterCommand record) {
        return new StreamCommand.Register(
                new ResourceId(record.getStream()),
                record.getConsumer(),
                NamedValuesCodec.fromRecords(record.getTagsList()));
    }

    private static StreamCommand deregister(StreamDeregisterCommand record) {
        return new StreamCommand.Deregister(new ResourceId(record.getStream()), record.getConsumer());
    }

    private static StreamCommand claim(StreamClaimCommand record) {
        return new StreamCommand.Claim(
                new ResourceId(record.getStream()), record.getShard(), record.getConsumer(), record.getSubscription());
    }

    private enum ToRecord implements StreamCommand.Rules<StreamCommandRecord.Builder, StreamCommandRecord> {
        INSTANCE;

        @Override
        public StreamCommandRecord define(StreamCommand.Define command, StreamCommandRecord.Builder record) {
            return record.setDefine(StreamDefineCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setShardCount(command.shardCount())
                            .addAllSettings(NamedValuesCodec.toRecords(command.settings()))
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
                            .setConsumer(command.consumer())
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
                            .addAllShards(command.shards())
                            .addAllClosed(command.closed())
                            .setLayout(command.layout()))
                    .build();
        }

        @Override
        public StreamCommandRecord put(StreamCommand.Put command, StreamCommandRecord.Builder record) {
            return record.setPut(StreamPutCommand.newBuilder()
                            .setStream(command.stream().value())
                            .addAllBatches(command.batches().stream()
                                    .map(StreamCodec::toRecord)
                                    .toList())
                            .setLayout(command.layout())
                            .setLimit(command.limit().number())
                            .setUpload(command.upload()))
                    .build();
        }

        @Override
        public StreamCommandRecord stage(StreamCommand.Stage command, StreamCommandRecord.Builder record) {
            return record.setStage(StreamStageCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setUpload(command.upload())
                            .setPosition(command.position())
                            .setPiece(BytesCodec.wrap(command.piece())))
                    .build();
        }

        @Override
        public StreamCommandRecord configure(StreamCommand.Configure command, StreamCommandRecord.Builder record) {
            return record.setConfigure(StreamConfigureCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setConsumer(command.consumer())
                            .addAllSettings(NamedValuesCodec.toRecords(command.settings())))
                    .build();
        }

        @Override
        public StreamCommandRecord split(StreamCommand.Split command, StreamCommandRecord.Builder record) {
            return record.setSplit(StreamSplitCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setShard(command.shard())
                            .setHashKey(command.hashKey()))
                    .build();
        }

        @Override
        public StreamCommandRecord merge(StreamCommand.Merge command, StreamCommandRecord.Builder record) {
            return record.setMerge(StreamMergeCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setLower(command.lower())
                            .setUpper(command.upper()))
                    .build();
        }

        @Override
        public StreamCommandRecord scale(StreamCommand.Scale command, StreamCommandRecord.Builder record) {
            return record.setScale(StreamScaleCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setShardCount(command.shardCount()))
                    .build();
        }

        @Override
        public StreamCommandRecord register(StreamCommand.Register command, StreamCommandRecord.Builder record) {
            return record.setRegister(StreamRegisterCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setConsumer(command.consumer())
                            .addAllTags(NamedValuesCodec.toRecords(command.tags())))
                    .build();
        }

        @Override
        public StreamCommandRecord deregister(StreamCommand.Deregister command, StreamCommandRecord.Builder record) {
            return record.setDeregister(StreamDeregisterCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setConsumer(command.consumer()))
                    .build();
        }

        @Override
        public StreamCommandRecord claim(StreamCommand.Claim command, StreamCommandRecord.Builder record) {
            return record.setClaim(StreamClaimCommand.newBuilder()
                            .setStream(command.stream().value())
                            .setShard(command.shard())
                            .setConsumer(command.consumer())
                            .setSubscription(command.subscription()))
                    .build();
        }
    }
}
