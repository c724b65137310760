package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.fixture.Ports;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftPeers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
final class ReconnectionTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Map<PeerId, RaftPeers.Address> newAddresses = new ConcurrentHashMap<>();

    @TempDir
    private Path folder;

    @Test
    void candidatesReconnectToALeavingVoterWhoseVoteTheyNeed() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, this::withNewAddresses)) {
            cluster.peers.put(new NodeId("n4"), "127.0.0.1:" + Ports.free());
            long acknowledged = cluster.startAll(LIMITS).proposeAnywhere();
            cluster.stop(cluster.followers().get(0));
            RaftHost formerLeader = cluster.host(cluster.leader());
            NodeId leaving = interruptRemoval(cluster, formerLeader);
            List<RaftHost> candidates = List.copyOf(cluster.hosts.values());
            newAddresses.put(new PeerId(leaving, ""), RaftPeers.Address.parse("127.0.0.1:" + Ports.free()));
            cluster.start(leaving, LIMITS);

            await("a leader").atMost(TIMEOUT).until(() -> candidates.stream().anyMatch(host -> host.leads(TABLET)));
            assertThat(cluster.proposeAnywhere()).isGreaterThan(acknowledged);
            assertThat(cluster.fatal).isEmpty();
        }
    }

    /** Leaves the tablet in a joint configuration without a leader. Stops the leaving voter, and returns it. */
    private static NodeId interruptRemoval(TestCluster cluster, RaftHost leader) {
        List<NodeId> followers = cluster.followers();
        NodeId leaving = followers.get(0);
        List<PeerId> before = cluster.peers.keySet().stream()
                .map(node -> new PeerId(node, ""))
                .toList();
        List<PeerId> after =
                before.stream().filter(peer -> !peer.node().equals(leaving)).toList();
        // A replica takes no entry while its lock is held.
        synchronized (replica(cluster.host(followers.get(1)))) {
            assertThat(leader.changeVoters(TABLET, before, after)).failsWithin(TIMEOUT);
            cluster.stop(leaving);
        }
        assertThat(replica(leader).getRaftConf().getPreviousPeers()).hasSameSizeAs(before);
        return leaving;
    }

    private static RaftServer.Division replica(RaftHost host) {
        return Objects.requireNonNull(
                host.hosted(TABLET).orElseThrow().stateMachine().division());
    }

    private RaftConfig withNewAddresses(RaftConfig config) {
        RaftPeers founders = config.peers().get();
        return new RaftConfig(
                config.node(),
                config.clusterId(),
                () -> {
                    Map<PeerId, RaftPeers.Address> addresses = new HashMap<>(founders.addresses());
                    addresses.putAll(newAddresses);
                    return new RaftPeers(founders.self(), addresses, founders.voters(), false);
                },
                config.directory(),
                config.electionMin(),
                config.electionMax(),
                config.limits(),
                config.tls());
    }
}
