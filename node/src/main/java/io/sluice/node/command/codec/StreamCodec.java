package io.sluice.node.command.codec;

import io.sluice.node.command.ShardBatch;
import io.sluice.node.command.ShardPlacement;
import io.sluice.node.command.StreamDefinition;
import io.sluice.node.model.TabletId;
import io.sluice.record.v1.ShardBatchRecord;
import io.sluice.record.v1.ShardPlacementRecord;
import io.sluice.record.v1.StreamDefinitionRecord;

/** Converts the values of streams to and from protobuf. */
public final class StreamCodec {
    private StreamCodec() {}

    public static StreamDefinitionRecord toRecord(StreamDefinition definition) {
        return StreamDefinitionRecord.newBuilder()
                .setName(definition.name())
                .setCreatedMillis(definition.createdMillis())
                .setOnDemand(definition.onDemand())
                .setShardCount(definition.shardCount())
                .setRetentionHours(definition.retentionHours())
                .setRevision(definition.revision())
                .setConfirmed(definition.confirmed())
                .addAllTags(NamedValuesCodec.toRecords(definition.tags()))
                .build();
    }

    public static StreamDefinition fromRecord(StreamDefinitionRecord record) {
        return new StreamDefinition(
                record.getName(),
                record.getCreatedMillis(),
                record.getOnDemand(),
                record.getShardCount(),
                record.getRetentionHours(),
                record.getRevision(),
                record.getConfirmed(),
                NamedValuesCodec.fromRecords(record.getTagsList()));
    }

    public static ShardPlacementRecord toRecord(ShardPlacement placement) {
        return ShardPlacementRecord.newBuilder()
                .setIndex(placement.index())
                .setTablet(placement.tablet().value())
                .setFirstHashKey(placement.firstHashKey())
                .setLastHashKey(placement.lastHashKey())
                .build();
    }

    public static ShardPlacement fromRecord(ShardPlacementRecord record) {
        return new ShardPlacement(
                record.getIndex(), new TabletId(record.getTablet()), record.getFirstHashKey(), record.getLastHashKey());
    }

    public static ShardBatchRecord toRecord(ShardBatch batch) {
        return ShardBatchRecord.newBuilder()
                .setShard(batch.shard())
                .setCount(batch.count())
                .setRecords(BytesCodec.wrap(batch.records()))
                .build();
    }

    public static ShardBatch fromRecord(ShardBatchRecord record) {
        return new ShardBatch(record.getShard(), record.getCount(), BytesCodec.keep(record.getRecords()));
    }
}
