package io.sluice.node.command.codec;

import io.sluice.node.command.ConsumerGroup;
import io.sluice.node.command.GroupMember;
import io.sluice.node.command.LeaseState;
import io.sluice.node.command.Pipe;
import io.sluice.node.command.ShardLease;
import io.sluice.node.command.ShardPosition;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.ConsumerGroupRecord;
import io.sluice.record.v1.GroupMemberRecord;
import io.sluice.record.v1.PipeRecord;
import io.sluice.record.v1.ShardLeaseRecord;
import io.sluice.record.v1.ShardPositionRecord;

/** Converts the values of consumer groups to records and back. */
public final class ConsumerCodec {
    private ConsumerCodec() {}

    public static GroupMemberRecord toRecord(GroupMember member) {
        return GroupMemberRecord.newBuilder()
                .setId(member.id())
                .setName(member.name())
                .setTimeoutMillis(member.timeoutMillis())
                .build();
    }

    public static GroupMember fromRecord(GroupMemberRecord record) {
        return new GroupMember(record.getId(), record.getName(), record.getTimeoutMillis());
    }

    public static ConsumerGroupRecord toRecord(ConsumerGroup group) {
        return ConsumerGroupRecord.newBuilder()
                .setName(group.name())
                .setId(group.id())
                .setVersion(group.version())
                .addAllMembers(
                        group.members().stream().map(ConsumerCodec::toRecord).toList())
                .build();
    }

    public static ConsumerGroup fromRecord(ConsumerGroupRecord record) {
        return new ConsumerGroup(
                record.getName(),
                record.getId(),
                record.getVersion(),
                record.getMembersList().stream().map(ConsumerCodec::fromRecord).toList());
    }

    public static ShardLeaseRecord toRecord(ShardLease lease) {
        return ShardLeaseRecord.newBuilder()
                .setShard(lease.shard())
                .setState(lease.state().number())
                .setOwner(lease.owner())
                .setWantedOwner(lease.wantedOwner())
                .setFencingNumber(lease.fencingNumber())
                .setNext(lease.next())
                .setWeight(lease.weight())
                .build();
    }

    public static ShardLease fromRecord(ShardLeaseRecord record) {
        return new ShardLease(
                record.getShard(),
                LeaseState.of(record.getState()),
                record.getOwner(),
                record.getWantedOwner(),
                record.getFencingNumber(),
                record.getNext(),
                record.getWeight());
    }

    public static ShardPositionRecord toRecord(ShardPosition position) {
        return ShardPositionRecord.newBuilder()
                .setShard(position.shard())
                .setNext(position.next())
                .build();
    }

    public static ShardPosition fromRecord(ShardPositionRecord record) {
        return new ShardPosition(record.getShard(), record.getNext());
    }

    public static PipeRecord toRecord(Pipe pipe) {
        return PipeRecord.newBuilder()
                .setStream(pipe.stream().value())
                .setAccount(pipe.account())
                .setStreamName(pipe.streamName())
                .setName(pipe.name())
                .setQueueName(pipe.queueName())
                .setFilterPolicy(pipe.filterPolicy())
                .build();
    }

    public static Pipe fromRecord(PipeRecord record) {
        return new Pipe(
                new ResourceId(record.getStream()),
                record.getAccount(),
                record.getStreamName(),
                record.getName(),
                record.getQueueName(),
                record.getFilterPolicy());
    }
}
