package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.MixedLoad;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.NumberedWrites;
import io.sluice.cluster.harness.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The life of a cluster's members under load. {@code chaos.NetworkChaosTest} adds kills and partitions. */
@Tag("operations")
final class MembersTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(ClusterPlan::ofOne);

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);

    @Test
    @Timeout(900)
    void oneNodeBecomesThreeWhichAreReplacedMovedAndRemoved() throws Exception {
        assertThat(operator.attempt("node remove n1").output()).contains("n1 is the last node");
        MixedLoad.run(cluster, "members", load -> {
            for (int number : List.of(2, 3)) {
                operator.run("node add --no-wait "
                        + cluster.prepareNode("n" + number, number).place());
            }
            operator.awaitSettled();
            replace(cluster.node("n2"));
            cluster.forget(cluster.node("n3"));
            operator.run("node move " + cluster.prepareNode("n3", 3).place());
            operator.awaitSettled();
        });
        try (NumberedWrites writes = new NumberedWrites(cluster, "kept")) {
            NodeProcess leader = cluster.catalogLeader();
            assertThat(operator.run("node remove --timeout 120 " + leader)).contains(leader + " is removed");
            Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).until(() -> !leader.isAlive());
            assertThat(leader.log()).content().contains("was removed from its cluster");
            cluster.forget(leader);
            writes.awaitMore();
            int written = writes.finish();
            changeAllAddresses();
            recoverAlone();
            writes.check(cluster, written, written);
        }
    }

    private void replace(NodeProcess node) throws IOException {
        node.kill();
        Path oldDisk = Files.move(node.dataDirectory(), cluster.directory().resolve("old-disk"));
        node.start();
        operator.run("node replace --no-wait " + node);
        operator.awaitSettled();
        // The disk that was taken for lost comes back.
        node.kill();
        Path newDisk = Files.move(node.dataDirectory(), cluster.directory().resolve("new-disk"));
        Files.move(oldDisk, node.dataDirectory());
        node.start();
        Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).until(() -> !node.isAlive());
        Directories.delete(node.dataDirectory());
        Files.move(newDisk, node.dataDirectory());
        operator.awaitSettled();
    }

    private void changeAllAddresses() throws IOException {
        for (NodeProcess node : cluster.nodes()) {
            cluster.forget(node);
            cluster.prepareNode(node.id(), 1);
        }
        cluster.rewriteConfigurations();
        operator.awaitSettled();
    }

    private void recoverAlone() {
        cluster.forget(cluster.node(1));
        NodeProcess last = cluster.node(1);
        assertThat(last.run("--recover-alone").output()).contains("is in use by process");
        last.kill();
        assertThat(last.run("--recover-alone").output()).contains("What may be lost", "Nothing was changed");
        assertThat(last.run("--recover-alone", "--accept-data-loss").exitCode()).isZero();
        operator.awaitSettled();
    }
}
