package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.node.fixture.Ports;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.ratis.Elections;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
final class ElectionsTest {
    private static final NodeId RECEIVER = new NodeId("n4");

    @TempDir
    private Path folder;

    @Test
    void aVoterThatMissedAMoveElectsTheNewVoter() throws IOException {
        try (TestCluster cluster = new TestCluster(folder)) {
            List<NodeId> founders = startWithReceiver(cluster);
            NodeId leader = cluster.leader();
            List<NodeId> others =
                    founders.stream().filter(node -> !node.equals(leader)).toList();
            NodeId away = others.get(0);
            cluster.stop(away);
            RaftHost host = cluster.host(leader);
            List<PeerId> all = peers(List.copyOf(cluster.peers.keySet()));
            List<PeerId> target = peers(List.of(leader, away, RECEIVER));
            assertThatThrownBy(() ->
                            host.changeVoters(TABLET, peers(founders), target).join())
                    .hasMessageContaining("one voter changes at a time");
            host.changeVoters(TABLET, peers(founders), all).join();
            host.changeVoters(TABLET, all, target).join();
            long acknowledged = cluster.proposeAnywhere();
            List.of(others.get(1), RECEIVER, leader).forEach(cluster::stop);

            cluster.start(RECEIVER, LIMITS);
            cluster.start(away, LIMITS);

            assertThat(cluster.proposeAnywhere()).isGreaterThan(acknowledged);
            assertThat(cluster.fatal).isEmpty();
        }
    }

    /** It fails before the leader sends the joint configuration, or the final one. Three of four must then vote. */
    @ParameterizedTest
    @ValueSource(strings = {"old=peers", "old=null"})
    void aNodeThatFailedWhileItWasAddedVotesWhenItReturns(String configuration) throws IOException {
        try (TestCluster cluster = new TestCluster(folder, ElectionsTest::outlastingAStop)) {
            List<NodeId> founders = startWithReceiver(cluster);
            NodeId leader = cluster.leader();
            CompletableFuture<Void> added;
            try (ThreadTrap change = ThreadTrap.at(
                    ThreadTrap.NEW_VOTERS,
                    text -> text.startsWith("[" + leader) && text.contains("n4") && text.contains(configuration))) {
                added = cluster.host(leader)
                        .changeVoters(TABLET, peers(founders), peers(List.copyOf(cluster.peers.keySet())));
                change.awaitThread();
                cluster.stop(RECEIVER);
            }
            added.join();
            long acknowledged = cluster.proposeAnywhere();
            cluster.followers().forEach(cluster::stop);
            cluster.stop(leader);

            for (NodeId node : cluster.peers.keySet()) {
                if (!node.equals(leader)) {
                    cluster.start(node, LIMITS);
                }
            }

            assertThat(cluster.proposeAnywhere()).isGreaterThan(acknowledged);
            assertThat(cluster.fatal).isEmpty();
        }
    }

    @Test
    void aReplicaWithoutItsFormerLogCastsNoVote() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            RaftHost host = isolate(cluster);
            host.lifecycle().delete(TABLET, () -> {});
            host.create(TABLET, List.of()).join();

            assertThat(vote(host, "n1", 100, TermIndex.valueOf(50, 50))).isFalse();
        }
    }

    @Test
    void unknownCandidatesNeedTheLongerLogAndGetOneVoteATermAlsoAfterARestart() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            RaftHost host = isolate(cluster);
            TermIndex longer = TermIndex.valueOf(50, 50);

            assertThat(vote(host, "x", 100, TermIndex.valueOf(1, 0))).isFalse();
            assertThat(vote(host, "x", 100, longer)).isTrue();
            assertThat(vote(host, "y", 100, longer)).isFalse();

            NodeId node = cluster.hosts.keySet().iterator().next();
            cluster.stop(node);
            cluster.start(node, LIMITS);
            assertThat(vote(cluster.host(node), "y", 100, longer)).isFalse();
            assertThat(vote(cluster.host(node), "y", 99, longer)).isFalse();
            assertThat(vote(cluster.host(node), "y", 101, longer)).isTrue();
        }
    }

    /** Starts three founders, which it returns, and a fourth node with an empty replica that does not vote yet. */
    private static List<NodeId> startWithReceiver(TestCluster cluster) throws IOException {
        List<NodeId> founders = List.copyOf(cluster.peers.keySet());
        cluster.peers.put(RECEIVER, "127.0.0.1:" + Ports.free());
        for (NodeId node : cluster.peers.keySet()) {
            cluster.start(node, LIMITS);
            cluster.host(node)
                    .create(TABLET, node.equals(RECEIVER) ? List.of() : founders)
                    .join();
        }
        cluster.proposeAnywhere();
        return founders;
    }

    private static RaftConfig outlastingAStop(RaftConfig usual) {
        return TestCluster.withElectionTimeout(usual, Duration.ofSeconds(2), Duration.ofSeconds(3));
    }

    /** Leaves one node, which has entries and no leader. */
    private static RaftHost isolate(TestCluster cluster) {
        cluster.proposeAnywhere();
        NodeId node = cluster.leader();
        cluster.peers.keySet().stream().filter(other -> !other.equals(node)).forEach(cluster::stop);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> cluster.host(node).leaderOf(TABLET).isEmpty());
        return cluster.host(node);
    }

    private static boolean vote(RaftHost host, String candidate, long term, TermIndex last) throws IOException {
        var request =
                RequestVoteRequestProto.newBuilder().setCandidateTerm(term).setCandidateLastEntry(last.toProto());
        request.getServerRequestBuilder()
                .setRequestorId(RaftPeerId.valueOf(candidate).toByteString());
        RaftServer.Division replica = Objects.requireNonNull(
                host.hosted(TABLET).orElseThrow().stateMachine().division());
        return new Elections()
                .vote(replica, request.build())
                .orElseThrow()
                .getServerReply()
                .getSuccess();
    }

    private static List<PeerId> peers(List<NodeId> nodes) {
        return nodes.stream().map(node -> new PeerId(node, "")).toList();
    }
}
