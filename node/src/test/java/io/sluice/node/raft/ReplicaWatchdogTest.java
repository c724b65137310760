package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An election ends no node. {@link FailFastTest} has the faults that must. */
final class ReplicaWatchdogTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int ELECTIONS = 300;

    /** More than there are processors, so that some are always suspended in the middle of a check. */
    private static final int CHECKING_THREADS = 8;

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    @Tag("faults")
    void leadersChangeWhileItChecksWithoutAPause() throws IOException {
        // A standstill is counted in checks, of which there are millions here.
        try (TestCluster cluster = new TestCluster(folder, TestCluster::withLongTimeouts)
                .startAll(LIMITS.withStandstillMax(Duration.ofDays(10_000)))) {
            for (int i = 0; i < ELECTIONS && cluster.fatal.isEmpty(); i++) {
                NodeId leader = awaitSettledLeader(cluster);
                List<NodeId> followers = cluster.followers();
                deposeWhileChecking(cluster, leader, followers.get(i % followers.size()));
            }
            assertThat(cluster.fatal).isEmpty();
        }
    }

    @Test
    @Tag("ci")
    void aFollowerThatIsBehindAndHasNoLeaderDoesNotStandStill() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            NodeId leader = awaitSettledLeader(cluster);
            List<NodeId> followers = cluster.followers();
            NodeId behind = followers.get(0);
            RaftServer.Division replica = cluster.division(behind);
            tellOfLaterCommits(replica, cluster.division(leader));

            cluster.stop(followers.get(1));
            cluster.stop(leader);
            awaitTrue(() ->
                    replica.getInfo().getLeaderId() == null && replica.getInfo().isFollower());
            for (int i = 0; i < LIMITS.standstillMax().toSeconds() + 1; i++) {
                cluster.host(behind).watchdog().checkNow();
            }

            assertThat(cluster.fatal).isEmpty();
        }
    }

    /** The successor is not checked: so many checks would count the wait for its first entry as a stall. */
    private void deposeWhileChecking(TestCluster cluster, NodeId leader, NodeId successor) throws IOException {
        RaftServer.Division deposed = cluster.division(leader);
        long term = deposed.getInfo().getCurrentTerm();
        AtomicBoolean over = new AtomicBoolean();
        List<CompletableFuture<Void>> checking = IntStream.range(0, CHECKING_THREADS)
                .mapToObj(unused -> CompletableFuture.runAsync(() -> checkUntil(over, cluster.host(leader)), threads))
                .toList();
        try {
            startElection(cluster.division(successor), deposed);
            awaitTrue(() -> deposed.getInfo().getCurrentTerm() > term);
        } finally {
            over.set(true);
        }
        checking.forEach(CompletableFuture::join);
        assertThat(cluster.host(leader).leads(TABLET))
                .as("the deposed node leads")
                .isFalse();
    }

    private static void checkUntil(AtomicBoolean over, RaftHost host) {
        while (!over.get()) {
            host.watchdog().checkNow();
        }
    }

    private static void startElection(RaftServer.Division candidate, RaftServer.Division leader) throws IOException {
        StartLeaderElectionRequestProto request = StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(header(leader, candidate))
                .setLeaderLastEntry(leader.getRaftLog().getLastEntryTermIndex().toProto())
                .build();
        assertThat(candidate
                        .getRaftServer()
                        .startLeaderElection(request)
                        .getServerReply()
                        .getSuccess())
                .isTrue();
    }

    /** Waits until all replicas have applied the first entry of the newest term. */
    private static NodeId awaitSettledLeader(TestCluster cluster) {
        awaitTrue(() -> cluster.hosts.values().stream().anyMatch(host -> host.leads(TABLET))
                && cluster.peers.keySet().stream().allMatch(node -> hasAppliedItsTerm(cluster.division(node)))
                && cluster.peers.keySet().stream()
                                .map(cluster::appliedIndex)
                                .distinct()
                                .count()
                        == 1);
        return cluster.leader();
    }

    private static boolean hasAppliedItsTerm(RaftServer.Division replica) {
        return replica.getStateMachine().getLastAppliedTermIndex().getTerm()
                == replica.getInfo().getCurrentTerm();
    }

    /** As each append does to a follower that is catching up. */
    private static void tellOfLaterCommits(RaftServer.Division follower, RaftServer.Division leader)
            throws IOException {
        long committed = leader.getRaftLog().getLastCommittedIndex() + 1_000;
        follower.getRaftServer()
                .appendEntries(AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(header(leader, follower))
                        .setLeaderTerm(leader.getInfo().getCurrentTerm())
                        .addCommitInfos(ProtoUtils.toCommitInfoProto(leader.getPeer(), committed))
                        .build());
        assertThat(follower.getCommitInfos()).anyMatch(peer -> peer.getCommitIndex() == committed);
    }

    private static RaftRpcRequestProto header(RaftServer.Division from, RaftServer.Division to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(from.getId().toByteString())
                .setReplyId(to.getId().toByteString())
                .setRaftGroupId(
                        ProtoUtils.toRaftGroupIdProtoBuilder(to.getMemberId().getGroupId()))
                .build();
    }

    private static void awaitTrue(Callable<Boolean> condition) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .pollInSameThread()
                .atMost(TIMEOUT)
                .until(condition);
    }
}
