package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The recipes of the manual, with the files of {@code deploy/examples}. */
@Tag("tools")
@Order(ClustersInTurn.KILLS_NODES)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class RecipesTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final Path SCRIPTS = ForeignClient.root().resolve("src/test/tools");

    private final Cluster cluster = CLUSTER.get();
    private final String endpoint = cluster.httpAddress(cluster.node(1));

    @Test
    void openTofuAppliesPlansNothingAndDestroys(@TempDir Path module) throws IOException {
        Files.copy(Tools.EXAMPLES.resolve("terraform/main.tf"), module.resolve("main.tf"));

        assertThat(Tools.output(Tools.command(
                        endpoint, Map.of(), SCRIPTS.resolve("terraform.sh"), Tools.path("conda"), module)))
                .contains("5 added", "No changes", "5 destroyed");
    }

    @Test
    void debeziumBringsEveryChangeToATopicAndAStreamWhileANodeDies() {
        NodeProcess victim = cluster.leader();
        Map<String, String> variables = new HashMap<>(Map.of(
                "SLUICE_ENDPOINTS",
                "127.0.0.1:" + victim.grpcPort(),
                "PYTHONPATH",
                Tools.path("python").toString()));
        for (int node = 1; node <= 3; node++) {
            variables.put("NODE" + node, "127.0.0.1:" + cluster.node(node).httpPort());
        }

        String output = Tools.output(Tools.command(
                endpoint,
                variables,
                "python3",
                SCRIPTS.resolve("database_changes.py"),
                Tools.path("debezium-server"),
                victim.pid()));

        assertThat(output).contains("topic: 310 of 310", "stream: 310 of 310");
        assertThat(victim.isAlive()).isFalse();
        victim.kill();
        victim.start();
        cluster.awaitLed();
    }

    @Test
    void theCommandsForMovingFromAnEmulatorWork() throws IOException {
        Prerequisites.requireProgram("aws", "apt-get install awscli");
        String page = Files.readString(ForeignClient.root().resolveSibling("node/docs/recipes.md"));
        String commands = page.replaceFirst("(?s).*## Move from .*?```sh\n(.*?)```.*", "$1");

        assertThat(Tools.output(Tools.command(
                        endpoint, Map.of(), "bash", "-euc", commands.replace("http://127.0.0.1:4566", endpoint))))
                .contains("\"sqs\": \"running\"", "arn:aws:sqs:eu-west-1:000000000000:jobs", "moved");
    }
}
