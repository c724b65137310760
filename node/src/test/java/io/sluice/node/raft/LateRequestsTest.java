package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays the leader of one real follower, whose log has a configuration at each of the indexes 0 to 2. */
final class LateRequestsTest {
    private static final NodeId FOLLOWER = new NodeId("n1");
    private static final long TERM = 5;

    private TestCluster cluster;
    private RaftServer.Division replica;

    @BeforeEach
    void startFollower(@TempDir Path folder) throws IOException {
        cluster = new TestCluster(folder);
        cluster.start(FOLLOWER, LIMITS);
        RaftHost host = cluster.host(FOLLOWER);
        host.create(TABLET, List.copyOf(cluster.peers.keySet())).join();
        replica = Objects.requireNonNull(
                host.hosted(TABLET).orElseThrow().stateMachine().division());
        for (int index = 0; index <= 2; index++) {
            assertThat(append(TERM, index).getMatchIndex()).isEqualTo(index);
        }
    }

    @AfterEach
    void stopFollower() {
        cluster.close();
    }

    @Test
    void aRepeatedAppendIsAcknowledgedAndKeepsTheLaterConfiguration() {
        AppendEntriesReplyProto response = append(TERM, 1);

        assertThat(replica.getRaftConf().getLogEntryIndex()).isEqualTo(2);
        assertThat(response.getMatchIndex()).isEqualTo(1);
        assertThat(response.getIsHearbeat()).isFalse();
    }

    @Test
    void aLateSnapshotRequestKeepsTheLaterConfiguration() {
        for (long term : List.of(TERM, TERM - 1)) {
            requestSnapshot(term, 1);

            assertThat(replica.getRaftConf().getLogEntryIndex()).isEqualTo(2);
        }
    }

    @Test
    void aNewLeaderReplacesAnUncommittedConfiguration() {
        assertThat(append(TERM + 1, 1).getMatchIndex()).isEqualTo(1);
        assertThat(replica.getRaftConf().getLogEntryIndex()).isEqualTo(1);

        requestSnapshot(TERM + 2, 0);
        assertThat(replica.getRaftConf().getLogEntryIndex()).isZero();
    }

    @Test
    void aDeposedLeaderIsRefusedWithTheNewTerm() {
        long callId = header().getCallId();
        assertThat(append(TERM + 1, 3).getServerReply().getCallId()).isEqualTo(callId);

        AppendEntriesReplyProto refusal = append(TERM, 2);

        assertThat(refusal.getResult()).isEqualTo(AppendEntriesReplyProto.AppendResult.NOT_LEADER);
        assertThat(refusal.getTerm()).isEqualTo(TERM + 1);
    }

    @Test
    void aHeartbeatWithoutAPreviousEntryLeavesTheFirstEntryReplaceable() {
        exchange(fromNewLeader().build());

        assertThat(replica.getRaftLog().getLastCommittedIndex()).isNegative();
        assertThat(append(TERM + 1, 0).getMatchIndex()).isZero();
    }

    @Test
    void anAppendFromTheStartOfTheLogCommitsNoEntryAfterItsOwn() {
        var entry = LogEntryProto.newBuilder().setTerm(TERM).setIndex(3);
        entry.getMetadataEntryBuilder().setCommitIndex(-1);
        var uncommitted = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(TERM)
                .setLeaderCommit(-1)
                .setPreviousLog(TermIndex.valueOf(TERM, 2).toProto())
                .addEntries(entry);
        exchange(uncommitted.build());
        var repeated = fromNewLeader();
        for (int index = 0; index <= 2; index++) {
            repeated.addEntries(configuration(TERM, index));
        }

        exchange(repeated.build());

        assertThat(replica.getRaftLog().getLastCommittedIndex()).isEqualTo(2);
    }

    /** That leader has committed more entries than the follower has. */
    private AppendEntriesRequestProto.Builder fromNewLeader() {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(TERM + 1)
                .setLeaderCommit(9);
    }

    private AppendEntriesReplyProto append(long term, long index) {
        var request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(term)
                .setLeaderCommit(-1)
                .addEntries(configuration(term, index));
        if (index > 0) {
            request.setPreviousLog(TermIndex.valueOf(TERM, index - 1).toProto());
        }
        return (AppendEntriesReplyProto) exchange(request.build());
    }

    private void requestSnapshot(long term, long configurationIndex) {
        var request = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(term)
                .setLastRaftConfigurationLogEntryProto(configuration(term, configurationIndex));
        request.getNotificationBuilder()
                .setFirstAvailableTermIndex(TermIndex.valueOf(term, 1).toProto());
        exchange(request.build());
    }

    private MessageLite exchange(MessageLite request) {
        return cluster.host(FOLLOWER)
                .transport()
                .requests()
                .handle(request)
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }

    private LogEntryProto configuration(long term, long index) {
        var entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
        entry.getConfigurationEntryBuilder()
                .addAllPeers(ProtoUtils.toRaftPeerProtos(replica.getRaftConf().getCurrentPeers()));
        return entry.build();
    }

    private RaftRpcRequestProto header() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeerId.valueOf("n2").toByteString())
                .setReplyId(replica.getId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        replica.getMemberId().getGroupId()))
                .build();
    }
}
