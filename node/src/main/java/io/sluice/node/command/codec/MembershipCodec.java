package io.sluice.node.command.codec;

import io.sluice.node.command.ClusterMember;
import io.sluice.node.command.MemberState;
import io.sluice.node.command.Membership;
import io.sluice.node.command.NodeAddress;
import io.sluice.node.model.NodeId;
import io.sluice.record.v1.ClusterMemberRecord;
import io.sluice.record.v1.MembershipRecord;
import io.sluice.record.v1.NodeAddressRecord;

/** Converts the members of a cluster to and from their records. */
public final class MembershipCodec {
    private MembershipCodec() {}

    public static NodeAddressRecord toRecord(NodeAddress address) {
        return NodeAddressRecord.newBuilder()
                .setNode(address.node().value())
                .setHost(address.host())
                .setGrpcPort(address.grpcPort())
                .setHttpPort(address.httpPort())
                .setPeerPort(address.peerPort())
                .setRaftPort(address.raftPort())
                .build();
    }

    public static NodeAddress fromRecord(NodeAddressRecord record) {
        return new NodeAddress(
                new NodeId(record.getNode()),
                record.getHost(),
                record.getGrpcPort(),
                record.getHttpPort(),
                record.getPeerPort(),
                record.getRaftPort());
    }

    public static ClusterMemberRecord toRecord(ClusterMember member) {
        return ClusterMemberRecord.newBuilder()
                .setAddress(toRecord(member.address()))
                .setIncarnation(member.incarnation())
                .setState(member.state().number())
                .build();
    }

    public static ClusterMember fromRecord(ClusterMemberRecord record) {
        return new ClusterMember(
                fromRecord(record.getAddress()), record.getIncarnation(), MemberState.of(record.getState()));
    }

    public static MembershipRecord toRecord(Membership membership) {
        return MembershipRecord.newBuilder()
                .setEpoch(membership.epoch())
                .addAllMembers(membership.members().stream()
                        .map(MembershipCodec::toRecord)
                        .toList())
                .build();
    }

    public static Membership fromRecord(MembershipRecord record) {
        return new Membership(
                record.getEpoch(),
                record.getMembersList().stream()
                        .map(MembershipCodec::fromRecord)
                        .toList());
    }
}
