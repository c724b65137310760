package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.AccessCredentials;
import io.sluice.client.ClientConfig;
import io.sluice.client.FailedReceive;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.cli.Main;
import io.sluice.cluster.harness.Certificates;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The programs of the manual, on a cluster with keys and TLS. Each language has an account of its own. */
@Tag("tools")
@ParameterizedClass
@EnumSource(ExampleLanguage.class)
class ExampleProgramsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> ClusterPlan.ofThree().withTls().withKeys(AccessKeys.rootKey()));

    private static final Duration PATIENCE = Cluster.HEALTHY_WITHIN;

    private final Cluster cluster = CLUSTER.get();
    private final ExampleLanguage language;
    private final Map<String, String> variables = new HashMap<>();
    private final List<Process> started = new ArrayList<>();

    @AutoClose
    private final SluiceClient client;

    @TempDir
    Path folder;

    ExampleProgramsTest(ExampleLanguage language) {
        this.language = language;
        String authorities = Certificates.in(cluster.directory()).authorities().toString();
        variables.put(
                "SLUICE_ENDPOINTS",
                cluster.endpoints().stream().map(Endpoint::address).collect(Collectors.joining(",")));
        variables.put("SLUICE_TLS_CA", authorities);
        variables.put("AWS_CA_BUNDLE", authorities);
        variables.put("PYTHONPATH", ForeignClient.root() + "/target/clients");
        try (SluiceClient root =
                SluiceClient.open(ClientConfig.fromEnvironment(variables).with(AccessKeys.ROOT))) {
            AccessCredentials key = AccessKeys.create(
                    root,
                    "%012d".formatted(Integer.toUnsignedLong(language.name().hashCode())),
                    "examples",
                    List.of("sqs:*", "sns:*", "kinesis:*"));
            variables.put("SLUICE_CREDENTIALS", key.written());
            variables.put("AWS_ACCESS_KEY_ID", key.keyId());
            variables.put("AWS_SECRET_ACCESS_KEY", key.secret());
        }
        client = SluiceClient.open(ClientConfig.fromEnvironment(variables));
    }

    /** {@link LastReleaseTest} checks those of the last release. */
    ExampleLanguage.Programs programs() {
        return new ExampleLanguage.Programs(Tools.EXAMPLES.resolve("programs"), "");
    }

    @BeforeEach
    void applyTheResources() {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        assertThat(Main.run(variables, out, out, "apply", programs().sources() + "/resources.yaml"))
                .isZero();
    }

    @AfterEach
    void endPrograms() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void theWorkerDeletesGoodMessagesAndGivesABadOneUpAfterThreeAttempts() throws Exception {
        client.queues()
                .sendBatch("emails", List.of(OutgoingMessage.of("nobody"), OutgoingMessage.of("ops@example.com")));
        start("worker");

        ReceivedMessage dead = awaitOnlyMessage("emails-dead");
        stopPrograms();

        assertThat(dead.body()).isEqualTo("nobody");
        assertThat(Objects.requireNonNull(dead.deadLetter()).failedReceives())
                .hasSize(3)
                .allMatch(failed ->
                        language == ExampleLanguage.BOTO3 || failed.reason().contains("not an address"));
        assertThat(printed()).containsExactly("sent to ops@example.com");
        assertThat(Topics.depth(client, "emails")).isZero();
    }

    @Test
    void aStepSendsItsOutputsAndRejectsABadMessageAtOnce() throws Exception {
        if (language == ExampleLanguage.BOTO3
                || !Files.exists(programs().sources().resolve("python/step.py"))) {
            return; // Neither AWS's API nor release 0.4.0 has outputs.
        }
        client.queues().sendBatch("charges", List.of(OutgoingMessage.of("much"), OutgoingMessage.of("1200")));
        start("step");

        assertThat(Objects.requireNonNull(awaitOnlyMessage("charges-dead").deadLetter())
                        .failedReceives())
                .extracting(FailedReceive::reason)
                .containsExactly("not an amount: much");
        assertThat(awaitOnlyMessage("ledger").body()).isEqualTo("1200");
        assertThat(awaitOnlyMessage("receipts").body()).isEqualTo("received 1200 cents");
        stopPrograms();
        assertThat(Topics.depth(client, "charges")).isZero();
    }

    @Test
    void aPaymentIsQueuedOnceAlsoAfterItWasProcessed() {
        String first = Tools.output(command("pay", "invoice-17", "1200"));
        ReceivedMessage payment = awaitOnlyMessage("payments");
        String second = Tools.output(command("pay", "invoice-17", "1200"));
        Commands.Result other = Commands.attempt(command("pay", "invoice-17", "1300"), PATIENCE);

        assertThat(payment.body()).isEqualTo("invoice-17 1200");
        assertThat(List.of(first, second)).allMatch(output -> output.contains("queued as " + payment.messageId()));
        assertThat(other.exitCode()).isOne();
        assertThat(other.output()).contains("invoice-17 was already queued with another amount");
        assertThat(Topics.depth(client, "payments")).isZero();
    }

    @Test
    void eachQueueGetsTheOrdersThatPassItsFilter() {
        Tools.output(command("publish", "order-1", "US"));
        Tools.output(command("publish", "order-2", "NZ"));

        assertThat(Topics.bodies(client, "orders", "billing")).containsExactlyInAnyOrder("order-1", "order-2");
        assertThat(Topics.bodies(client, "orders", "customs")).containsExactly("order-2");
    }

    @Test
    void aMonitorPassesABadRecordAndItsSuccessorRepeatsNothing() throws Exception {
        put("20", "broken", "21");
        start("monitor");
        await().atMost(PATIENCE).until(this::printed, lines -> lines.size() >= 2);
        stopPrograms();
        start("monitor");
        put("22");
        await().atMost(PATIENCE).until(this::printed, lines -> lines.contains("oven reads 22"));
        stopPrograms();

        assertThat(printed()).containsExactly("oven reads 20", "oven reads 21", "oven reads 22");
        if (language != ExampleLanguage.BOTO3) {
            assertThat(awaitOnlyMessage("readings-dead").body()).isEqualTo("broken");
        }
    }

    private void put(String... values) {
        client.streams()
                .putAll(
                        "readings",
                        Stream.of(values)
                                .map(value -> OutgoingRecord.of("oven", value))
                                .toList());
    }

    private ReceivedMessage awaitOnlyMessage(String queue) {
        List<ReceivedMessage> messages =
                await(queue).atMost(PATIENCE).until(() -> Topics.drain(client, queue), all -> !all.isEmpty());
        assertThat(messages).hasSize(1);
        return messages.get(0);
    }

    private ProcessBuilder command(String program, String... arguments) {
        return Tools.command(
                cluster.httpAddress(cluster.node(1)),
                variables,
                Stream.concat(language.command(programs(), program).stream(), Stream.of(arguments))
                        .toArray());
    }

    private void start(String program) throws IOException {
        started.add(command(program)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("output").toFile()))
                .redirectError(cluster.directory()
                        .resolve(language + "-" + program + ".log")
                        .toFile())
                .start());
    }

    /** A JVM exits with 143 after SIGTERM, also when it has stopped in order. */
    private void stopPrograms() throws InterruptedException {
        for (Process program : started) {
            program.destroy();
            assertThat(program.waitFor()).isIn(0, language == ExampleLanguage.JAVA ? 143 : 0);
        }
    }

    private List<String> printed() throws IOException {
        return Files.readAllLines(folder.resolve("output"));
    }
}
