package io.sluice.node.state.stream;

import io.sluice.node.command.ShardPlacement;
import io.sluice.node.command.StreamDefinition;
import io.sluice.node.command.codec.NamedValuesCodec;
import io.sluice.node.command.codec.StreamCodec;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.record.v1.HostedShardsRowRecord;
import io.sluice.record.v1.ShardPlacementRecord;
import io.sluice.record.v1.StreamDefinitionRecord;

/** Converts the rows of streams to and from protobuf. */
final class StreamRowsCodec {
    static final RowCodec<StreamDefinition> STREAM_DEFINITION = ProtobufRowCodec.of(
            StreamCodec::toRecord,
            bytes -> StreamCodec.fromRecord(StreamDefinitionRecord.parseFrom(bytes)),
            row -> 256 + NamedValuesCodec.weight(row.tags()));
    static final RowCodec<ShardPlacement> SHARD_PLACEMENT = ProtobufRowCodec.of(
            StreamCodec::toRecord, bytes -> StreamCodec.fromRecord(ShardPlacementRecord.parseFrom(bytes)), row -> 256);
    static final RowCodec<HostedShardsRow> HOSTED_SHARDS = ProtobufRowCodec.of(
            StreamRowsCodec::toRecord,
            bytes -> fromRecord(HostedShardsRowRecord.parseFrom(bytes)),
            row -> 256 + 16 * row.shards().size());

    private StreamRowsCodec() {}

    private static HostedShardsRowRecord toRecord(HostedShardsRow row) {
        return HostedShardsRowRecord.newBuilder()
                .setName(row.name())
                .setRevision(row.revision())
                .setRetentionMillis(row.retentionMillis())
                .setExpiredBeforeMillis(row.expiredBeforeMillis())
                .setOldestMillis(row.oldestMillis())
                .addAllShards(row.shards())
                .build();
    }

    private static HostedShardsRow fromRecord(HostedShardsRowRecord record) {
        return new HostedShardsRow(
                record.getName(),
                record.getRevision(),
                record.getRetentionMillis(),
                record.getExpiredBeforeMillis(),
                record.getOldestMillis(),
                record.getShardsList());
    }
}
