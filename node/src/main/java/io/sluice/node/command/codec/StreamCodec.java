package io.sluice.node.command.codec;

import io.sluice.node.command.RegisteredConsumer;
import io.sluice.node.command.ShardBatch;
import io.sluice.node.command.ShardPlacement;
import io.sluice.node.command.StreamDefinition;
import io.sluice.node.command.StreamRevision;
import io.sluice.node.model.TabletId;
import io.sluice.record.v1.RegisteredConsumerRecord;
import io.sluice.record.v1.ShardBatchRecord;
import io.sluice.record.v1.ShardPlacementRecord;
import io.sluice.record.v1.StreamDefinitionRecord;
import io.sluice.record.v1.StreamRevisionRecord;

/** Converts the values of streams to and from protobuf. */
public final class StreamCodec {
    private StreamCodec() {}

    public static ShardBatchRecord toRecord(ShardBatch batch) {
        return ShardBatchRecord.newBuilder()
                .setShard(batch.shard())
                .setCount(batch.count())
                .setRecords(BytesCodec.wrap(batch.records()))
                .build();
    }

    public static ShardBatch fromRecord(ShardBatchRecord record) {
        return new ShardBatch(record.getShard(), record.getCount(), BytesCodec.slice(record.getRecords()));
    }

    public static ShardPlacementRecord toRecord(ShardPlacement placement) {
        return ShardPlacementRecord.newBuilder()
                .setIndex(placement.index())
                .setTablet(placement.tablet().value())
                .setFirstHashKey(placement.firstHashKey())
                .setLastHashKey(placement.lastHashKey())
                .addAllParents(placement.parents())
                .setFromLayout(placement.fromLayout())
                .setUntilLayout(placement.untilLayout())
                .setOpenedMillis(placement.openedMillis())
                .setClosedMillis(placement.closedMillis())
                .build();
    }

    public static ShardPlacement fromRecord(ShardPlacementRecord record) {
        return new ShardPlacement(
                record.getIndex(),
                new TabletId(record.getTablet()),
                record.getFirstHashKey(),
                record.getLastHashKey(),
                record.getParentsList(),
                record.getFromLayout(),
                record.getUntilLayout(),
                record.getOpenedMillis(),
                record.getClosedMillis());
    }

    public static StreamRevisionRecord toRecord(StreamRevision revision) {
        return StreamRevisionRecord.newBuilder()
                .setNumber(revision.number())
                .setConfirmed(revision.confirmed())
                .setLayout(revision.layout())
                .setNextLayout(revision.nextLayout())
                .addAllTablets(revision.tablets().stream().map(TabletId::value).toList())
                .build();
    }

    public static StreamRevision fromRecord(StreamRevisionRecord record) {
        return new StreamRevision(
                record.getNumber(),
                record.getConfirmed(),
                record.getLayout(),
                record.getNextLayout(),
                record.getTabletsList().stream().map(TabletId::new).toList());
    }

    public static StreamDefinitionRecord toRecord(StreamDefinition definition) {
        return StreamDefinitionRecord.newBuilder()
                .setName(definition.name())
                .setCreatedMillis(definition.createdMillis())
                .setVersion(definition.version())
                .setShardCount(definition.shardCount())
                .setRetentionHours(definition.retentionHours())
                .setRevision(toRecord(definition.revision()))
                .addAllSettings(NamedValuesCodec.toRecords(definition.settings()))
                .addAllTags(NamedValuesCodec.toRecords(definition.tags()))
                .build();
    }

    public static StreamDefinition fromRecord(StreamDefinitionRecord record) {
        return new StreamDefinition(
                record.getName(),
                record.getCreatedMillis(),
                record.getVersion(),
                record.getShardCount(),
                record.getRetentionHours(),
                fromRecord(record.getRevision()),
                NamedValuesCodec.fromRecords(record.getSettingsList()),
                NamedValuesCodec.fromRecords(record.getTagsList()));
    }

    public static RegisteredConsumerRecord toRecord(RegisteredConsumer consumer) {
        return RegisteredConsumerRecord.newBuilder()
                .setName(consumer.name())
                .setCreatedMillis(consumer.createdMillis())
                .setPolicy(consumer.policy())
                .addAllTags(NamedValuesCodec.toRecords(consumer.tags()))
                .build();
    }

    public static RegisteredConsumer fromRecord(RegisteredConsumerRecord record) {
        return new RegisteredConsumer(
                record.getName(),
                record.getCreatedMillis(),
                record.getPolicy(),
                NamedValuesCodec.fromRecords(record.getTagsList()));
    }
}
