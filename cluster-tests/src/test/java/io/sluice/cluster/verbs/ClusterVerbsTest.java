package io.sluice.cluster.verbs;

import static io.sluice.cluster.verbs.QueueFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.api.v1.NodeStatus;
import io.sluice.api.v1.TabletStatus;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The verbs that show and steer a healthy cluster. It keeps the tablet that they add. */
@Tag("verify")
@Order(ClustersInTurn.DAMAGES_CLUSTER)
final class ClusterVerbsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);

    @Test
    void showsTheClusterAndThatItIsReady() {
        assertThat(operator.execute("await-ready").out().strip().split(","))
                .containsExactlyElementsOf(
                        cluster.endpoints().stream().map(Endpoint::address).toList());

        // Leaders may move between two calls.
        eventually(() -> {
            JsonNode status = operator.json("status --check");
            assertThat(status.path("ready").asBoolean()).isTrue();
            assertThat(status.path("nodes").findValuesAsText("node_id")).containsExactly("n1", "n2", "n3");
            assertThat(status.path("tablets").findValuesAsText("leader_node_id"))
                    .isEqualTo(leaders());
        });
        assertThat(operator.run("status")).contains("NODE", "TABLET", "0 (catalog)");
    }

    @Test
    void transfersALeadership() {
        // A transfer is refused while the follower is behind, and the balancer may take it back.
        eventually(() -> {
            String follower = cluster.nodes().stream()
                    .map(NodeProcess::id)
                    .filter(id -> !id.equals(leaders().get(1)))
                    .findFirst()
                    .orElseThrow();
            assertThat(operator.run("transfer 1 " + follower)).contains("tablet 1 is led by " + follower);
            assertThat(leaders().get(1)).isEqualTo(follower);
        });
        assertThat(operator.execute("transfer 1 n9").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void drainsANodeAndLetsItLeadAgain() {
        String node = cluster.catalogLeader().id();

        assertThat(operator.run("drain " + node)).containsPattern(node + " is drained, leaders moved: \\d+");
        eventually(() -> {
            assertThat(leaders()).doesNotContain(node, "");
            assertThat(operator.run("status")).containsPattern(node + " +draining");
        });

        assertThat(operator.run("drain " + node + " --undo")).contains(node + " may lead again");
        eventually(() -> assertThat(cluster.nodeStatuses()).noneMatch(NodeStatus::getDraining));
    }

    @Test
    void addsATablet() {
        int before = cluster.tablets().size();

        assertThat(operator.run("add-tablets 1")).isEqualTo("added " + before + "\n");

        eventually(() -> assertThat(leaders()).hasSize(before + 1).doesNotContain(""));
    }

    @Test
    void comparesReplicas() {
        // Replicas are incomparable while they apply an entry.
        eventually(() -> {
            JsonNode compared = operator.json("compare 1");
            assertThat(compared.path("equal").asBoolean()).isTrue();
            assertThat(compared.findValuesAsText("node_id")).containsExactlyInAnyOrder("n1", "n2", "n3");
            assertThat(compared.findValues("index")).hasSize(3).allMatch(index -> index.asLong() > 0);
            assertThat(compared.findValuesAsText("sha256")).hasSize(3).allMatch(digest -> digest.length() == 64);
        });
        eventually(() -> assertThat(operator.execute("compare").out())
                .contains("DIGEST")
                .containsPattern("\n0 +equal ")
                .containsPattern("\n1 +equal +n\\d +\\d+:\\d+ +\\d+ +[0-9a-f]{12}\n"));
        assertThat(operator.execute("compare 999").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(operator.execute("compare --timeout 0").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(operator.execute("compare --timeout 61").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    /** By tablet; empty for one without a leader. */
    private List<String> leaders() {
        return cluster.tablets().stream().map(TabletStatus::getLeaderNodeId).toList();
    }
}
