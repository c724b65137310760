package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recipes of the manual, with the files of {@code deploy/examples}. */
@Order(ClustersInTurn.KILLS_NODES)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class RecipesTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final Path SCRIPTS = ForeignClient.root().resolve("src/test/tools");

    private final Cluster cluster = CLUSTER.get();
    private final String endpoint = cluster.httpAddress(cluster.node(1));

    @Test
    @Tag("release")
    void openTofuAppliesPlansNothingAndDestroys(@TempDir Path module) throws IOException {
        Files.copy(Tools.EXAMPLES.resolve("terraform/main.tf"), module.resolve("main.tf"));

        assertThat(Tools.output(Tools.command(
                        endpoint, Map.of(), SCRIPTS.resolve("terraform.sh"), Tools.path("conda"), module)))
                .contains("5 added", "No changes", "5 destroyed");
    }

    @Test
    @Tag("release")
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
    @Tag("tools")
    void theCommandsForMovingFromAnEmulatorWork() throws IOException {
        Prerequisites.requireProgram("aws", "apt-get install awscli");
        String page = Files.readString(ForeignClient.root().resolveSibling("node/docs/migration.md"));
        String commands = page.replaceFirst("(?s).*## From LocalStack.*?```sh\n(.*?)```.*", "$1");

        assertThat(Tools.output(Tools.command(
                        endpoint, Map.of(), "bash", "-euc", commands.replace("http://127.0.0.1:4566", endpoint))))
                .contains("\"sqs\": \"running\"", "arn:aws:sqs:eu-west-1:000000000000:jobs", "moved");
    }

    @ParameterizedTest
    @Tag("tools")
    @CsvSource({"queues, resize photo 17", "topics, user 17 signed up", "streams, user-17 /cart"})
    void theProgramAtTheTopOfAPageRuns(String page, String printed) throws IOException {
        String program = Files.readString(ForeignClient.root().resolveSibling("node/docs/" + page + ".md"))
                .replaceFirst("(?s).*?```python\n(.*?)```.*", "$1");

        assertThat(Tools.output(Tools.command(
                        endpoint,
                        Map.of("PYTHONPATH", ForeignClient.root() + "/target/python"),
                        "python3",
                        "-c",
                        program)))
                .isEqualToIgnoringNewLines(printed);
    }

    /** KEDA does not run here. The test makes the call of its SQS scaler, and looks for the series of its query. */
    @Test
    @Tag("tools")
    void theTriggersOfKedaSeeTheBacklogs() throws IOException {
        String triggers = Files.readString(Tools.EXAMPLES.resolve("keda.yaml"));
        String queue = triggers.replaceFirst("(?s).*queueURL: (\\S+).*", "$1");
        Matcher series = Pattern.compile("query: max\\((\\w+)\\{(.*)}\\)").matcher(triggers);
        assertThat(series.find()).isTrue();
        for (String command : List.of(
                "queue create emails",
                "send emails a b c",
                "receive emails --max 1 --visibility 600",
                "stream create readings",
                "stream put readings --key oven 1 2 3 4",
                "stream consume readings monitor --max 1")) {
            new Operator(cluster).run(command);
        }

        assertThat(Tools.output(Tools.command(
                        endpoint,
                        Map.of(),
                        "aws",
                        "--endpoint-url",
                        endpoint,
                        "sqs",
                        "get-queue-attributes",
                        "--queue-url",
                        queue,
                        "--attribute-names",
                        "ApproximateNumberOfMessages",
                        "ApproximateNumberOfMessagesNotVisible")))
                .contains("Messages\": \"2\"", "NotVisible\": \"1\"");
        Awaitility.await()
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(
                        () -> Metrics.of(cluster)
                                .sum(series.group(1), series.group(2).split(",")),
                        lag -> lag == 3);
    }
}
