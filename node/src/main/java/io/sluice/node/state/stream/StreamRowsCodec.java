package io.sluice.node.state.stream;

import io.sluice.codegen.GenerateCodec;
import io.sluice.node.command.codec.MessageCodec;
import io.sluice.node.command.codec.PipeCodec;
import io.sluice.node.model.stream.ArchivedShard;
import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeResource;
import io.sluice.node.model.stream.RegisteredConsumer;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.model.stream.TierGarbage;
import io.sluice.record.v1.ArchivedShardRecord;
import io.sluice.record.v1.ConsumerGroupRecord;
import io.sluice.record.v1.HostedShardsRowRecord;
import io.sluice.record.v1.PipeRecord;
import io.sluice.record.v1.PipeResourceRecord;
import io.sluice.record.v1.RegisteredConsumerRecord;
import io.sluice.record.v1.ShardLeaseRecord;
import io.sluice.record.v1.ShardPlacementRecord;
import io.sluice.record.v1.ShardStateRowRecord;
import io.sluice.record.v1.StreamDefinitionRecord;
import io.sluice.record.v1.TierBlockRecord;
import io.sluice.record.v1.TierGarbageRecord;
import io.sluice.record.v1.TieredShardRowRecord;

/** The messages that the rows of streams are stored as. */
@GenerateCodec
interface StreamRowsCodec extends PipeCodec {
    MessageCodec<StreamDefinition, StreamDefinitionRecord> streamDefinition();

    MessageCodec<ShardPlacement, ShardPlacementRecord> shardPlacement();

    MessageCodec<HostedShardsRow, HostedShardsRowRecord> hostedShards();

    MessageCodec<ShardStateRow, ShardStateRowRecord> shardState();

    MessageCodec<RegisteredConsumer, RegisteredConsumerRecord> registeredConsumer();

    MessageCodec<ConsumerGroup, ConsumerGroupRecord> consumerGroup();

    MessageCodec<ShardLease, ShardLeaseRecord> shardLease();

    MessageCodec<Pipe, PipeRecord> pipe();

    MessageCodec<PipeResource, PipeResourceRecord> pipeResource();

    MessageCodec<TieredShardRow, TieredShardRowRecord> tieredShard();

    MessageCodec<TierBlock, TierBlockRecord> tierBlock();

    MessageCodec<TierGarbage, TierGarbageRecord> tierGarbage();

    MessageCodec<ArchivedShard, ArchivedShardRecord> archivedShard();
}
