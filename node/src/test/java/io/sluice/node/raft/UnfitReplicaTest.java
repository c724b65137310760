package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.LeaderFitness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UnfitReplicaTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private TestCluster cluster;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        cluster = new TestCluster(folder).startAll(LIMITS);
        cluster.proposeAnywhere();
    }

    @AfterEach
    void stop() {
        cluster.close();
        assertThat(cluster.fatal).isEmpty();
    }

    @Test
    void unfitNodesElectTheOnlyFitOne() throws IOException {
        NodeId fit = cluster.followers().get(0);
        List<NodeId> unfit = cluster.peers.keySet().stream()
                .filter(node -> !node.equals(fit))
                .toList();
        await().atMost(TIMEOUT).until(() -> cluster.appliedIndex(fit) == cluster.appliedIndex(cluster.leader()));
        unfit.forEach(node -> cluster.host(node).follow(new LeaderFitness() {
            @Override
            public boolean mayStand(TabletId tablet) {
                return false;
            }
        }));

        for (NodeId node : unfit) {
            cluster.host(node).hosted(TABLET).orElseThrow().stepDownAsUnfit();
        }

        await().atMost(TIMEOUT).until(() -> cluster.host(fit).leads(TABLET));
    }

    @Test
    void aHandOverPrefersAnAvoidedNodeToAnUnfitOne() {
        NodeId leader = cluster.leader();
        List<NodeId> followers = cluster.followers();
        cluster.host(leader).setAvoidedNodes(() -> Set.of(followers.get(0)));
        cluster.host(leader).follow(new LeaderFitness() {
            @Override
            public Set<NodeId> unfitNodes() {
                return Set.of(followers.get(1));
            }
        });

        var unused = cluster.host(leader).handOver();

        await().atMost(TIMEOUT).until(() -> cluster.host(followers.get(0)).leads(TABLET));
    }
}
