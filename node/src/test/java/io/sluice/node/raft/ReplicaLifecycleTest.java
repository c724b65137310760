package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplicaLifecycleTest {
    @Test
    void aDeletedReplicaLeavesItsTermAndNoVotersToTheNextOne(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            cluster.proposeAnywhere();
            NodeId node = cluster.leader();
            cluster.followers().forEach(cluster::stop);
            RaftHost host = cluster.host(node);
            long term = host.replica(TABLET).orElseThrow().term();

            host.placedVoters().store(TABLET, List.of(PeerId.parse("elsewhere")));
            host.lifecycle().delete(TABLET, () -> {});
            assertThat(host.held()).isEmpty();
            assertThat(host.lifecycle().folder(TABLET)).doesNotExist();

            host.create(TABLET, List.of()).join();
            host.lifecycle().reopen(TABLET);
            cluster.stop(node);
            cluster.start(node, LIMITS);
            assertThat(cluster.host(node).replica(TABLET).orElseThrow().term())
                    .isPositive()
                    .isEqualTo(term);
            assertThat(cluster.host(node).hosted(TABLET).orElseThrow().votingNodes())
                    .isEmpty();
            assertThat(cluster.fatal).isEmpty();
        }
    }
}
