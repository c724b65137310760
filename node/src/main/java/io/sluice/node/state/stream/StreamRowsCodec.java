package io.sluice.node.state.stream;

import io.sluice.node.command.ConsumerGroup;
import io.sluice.node.command.Pipe;
import io.sluice.node.command.RegisteredConsumer;
import io.sluice.node.command.ShardLease;
import io.sluice.node.command.ShardPlacement;
import io.sluice.node.command.StreamDefinition;
import io.sluice.node.command.codec.ConsumerCodec;
import io.sluice.node.command.codec.NamedValuesCodec;
import io.sluice.node.command.codec.StreamCodec;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.record.v1.ConsumerGroupRecord;
import io.sluice.record.v1.HostedShardsRowRecord;
import io.sluice.record.v1.PipeRecord;
import io.sluice.record.v1.RegisteredConsumerRecord;
import io.sluice.record.v1.ShardClaimRecord;
import io.sluice.record.v1.ShardLeaseRecord;
import io.sluice.record.v1.ShardPlacementRecord;
import io.sluice.record.v1.ShardStateRowRecord;
import io.sluice.record.v1.StreamDefinitionRecord;
import io.sluice.record.v1.UploadRecord;

/** Converts the rows of streams to and from protobuf. */
final class StreamRowsCodec {
    static final RowCodec<StreamDefinition> STREAM_DEFINITION = ProtobufRowCodec.of(
            StreamCodec::toRecord,
            bytes -> StreamCodec.fromRecord(StreamDefinitionRecord.parseFrom(bytes)),
            row -> 256 + NamedValuesCodec.weight(row.tags()) + NamedValuesCodec.weight(row.settings()));
    static final RowCodec<ShardPlacement> SHARD_PLACEMENT = ProtobufRowCodec.of(
            StreamCodec::toRecord, bytes -> StreamCodec.fromRecord(ShardPlacementRecord.parseFrom(bytes)), row -> 256);
    static final RowCodec<HostedShardsRow> HOSTED_SHARDS = ProtobufRowCodec.of(
            StreamRowsCodec::toRecord,
            bytes -> fromRecord(HostedShardsRowRecord.parseFrom(bytes)),
            row -> 256 + 16 * row.shards().size());

    static final RowCodec<ShardStateRow> SHARD_STATE = ProtobufRowCodec.of(
            StreamRowsCodec::toRecord,
            bytes -> fromRecord(ShardStateRowRecord.parseFrom(bytes)),
            row -> 64 + 192 * row.claims().size());

    static final RowCodec<RegisteredConsumer> CONSUMER = ProtobufRowCodec.of(
            StreamCodec::toRecord,
            bytes -> StreamCodec.fromRecord(RegisteredConsumerRecord.parseFrom(bytes)),
            row -> 256 + row.policy().length() + NamedValuesCodec.weight(row.tags()));

    static final RowCodec<ConsumerGroup> GROUP = ProtobufRowCodec.of(
            ConsumerCodec::toRecord,
            bytes -> ConsumerCodec.fromRecord(ConsumerGroupRecord.parseFrom(bytes)),
            row -> 256 + 192 * row.members().size());

    static final RowCodec<ShardLease> LEASE = ProtobufRowCodec.of(
            ConsumerCodec::toRecord, bytes -> ConsumerCodec.fromRecord(ShardLeaseRecord.parseFrom(bytes)), row -> 64);

    static final RowCodec<Pipe> PIPE = ProtobufRowCodec.of(
            ConsumerCodec::toRecord,
            bytes -> ConsumerCodec.fromRecord(PipeRecord.parseFrom(bytes)),
            row -> 512 + row.filterPolicy().length());

    private StreamRowsCodec() {}

    private static UploadRecord toRecord(Upload upload) {
        return UploadRecord.newBuilder()
                .setId(upload.id())
                .setBeganMillis(upload.beganMillis())
                .build();
    }

    private static Upload fromRecord(UploadRecord record) {
        return new Upload(record.getId(), record.getBeganMillis());
    }

    private static HostedShardsRowRecord toRecord(HostedShardsRow row) {
        return HostedShardsRowRecord.newBuilder()
                .setName(row.name())
                .setRevision(row.revision())
                .setRetentionMillis(row.retentionMillis())
                .setExpiredBeforeMillis(row.expiredBeforeMillis())
                .setOldestMillis(row.oldestMillis())
                .addAllShards(row.shards())
                .addAllClosed(row.closed())
                .setLayout(row.layout())
                .addAllUploads(
                        row.uploads().stream().map(StreamRowsCodec::toRecord).toList())
                .build();
    }

    private static HostedShardsRow fromRecord(HostedShardsRowRecord record) {
        return new HostedShardsRow(
                record.getName(),
                record.getRevision(),
                record.getRetentionMillis(),
                record.getExpiredBeforeMillis(),
                record.getOldestMillis(),
                record.getShardsList(),
                record.getClosedList(),
                record.getLayout(),
                record.getUploadsList().stream()
                        .map(StreamRowsCodec::fromRecord)
                        .toList());
    }

    private static ShardClaimRecord toRecord(ShardClaim claim) {
        return ShardClaimRecord.newBuilder()
                .setConsumer(claim.consumer())
                .setSubscription(claim.subscription())
                .setMillis(claim.millis())
                .build();
    }

    private static ShardClaim fromRecord(ShardClaimRecord record) {
        return new ShardClaim(record.getConsumer(), record.getSubscription(), record.getMillis());
    }

    private static ShardStateRowRecord toRecord(ShardStateRow row) {
        return ShardStateRowRecord.newBuilder()
                .setBusyMicros(row.busyMicros())
                .addAllClaims(
                        row.claims().stream().map(StreamRowsCodec::toRecord).toList())
                .build();
    }

    private static ShardStateRow fromRecord(ShardStateRowRecord record) {
        return new ShardStateRow(
                record.getBusyMicros(),
                record.getClaimsList().stream().map(StreamRowsCodec::fromRecord).toList());
    }
}
