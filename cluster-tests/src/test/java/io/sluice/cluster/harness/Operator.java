package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.api.v1.ListNodesRequest;
import io.sluice.api.v1.TabletStatus;
import io.sluice.client.AccessCredentials;
import io.sluice.client.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Runs the command line against a cluster, and restarts nodes that end, as a supervisor does.
 *
 * @param aws variables for AWS's SDK, which reads only those of its process. Without any, commands run in this JVM
 */
public record Operator(Cluster cluster, Map<String, String> aws) {
    private static final Duration CHANGED_WITHIN = Duration.ofMinutes(3);

    public Operator(Cluster cluster) {
        this(cluster, Map.of());
    }

    /** Runs words that are separated by blanks, and returns the output of a command that succeeded. */
    public String run(String words) {
        Commands.Result result = attempt(words);
        assertThat(result.exitCode()).as("%s: %s", words, result.output()).isZero();
        return result.output();
    }

    public Commands.Result attempt(String words) {
        return aws.isEmpty() ? runInThisJvm(environment(), words.split(" ")) : Commands.attempt(command(words));
    }

    /** How a command ended, and what it printed on each stream. */
    public record Ended(int exitCode, String out, String err) {}

    /** Runs words that are separated by blanks in this JVM, followed by arguments that may contain blanks. */
    public Ended execute(String words, String... arguments) {
        return execute(environment(), words, arguments);
    }

    /** The same with another key. */
    public Ended executeAs(AccessCredentials key, String words) {
        Map<String, String> environment = new HashMap<>(environment());
        environment.put(AccessCredentials.VARIABLE, key.keyId() + ":" + key.secret());
        return execute(environment, words);
    }

    private static Ended execute(Map<String, String> environment, String words, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String[] all =
                Stream.concat(Stream.of(words.split(" ")), Stream.of(arguments)).toArray(String[]::new);
        int exitCode = Main.run(environment, new PrintWriter(out, true), new PrintWriter(err, true), all);
        return new Ended(exitCode, out.toString(), err.toString());
    }

    /** Like {@link #execute} with {@code -o json}, for a command that must succeed. */
    public JsonNode json(String words, String... arguments) {
        Ended ended = execute(words + " -o json", arguments);
        assertThat(ended.exitCode()).as("%s: %s", words, ended.err()).isZero();
        try {
            return JsonApi.JSON.readTree(ended.out());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a command that the caller must end. */
    public Process start(String words) throws IOException {
        return command(words)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        cluster.directory().resolve("operator.log").toFile()))
                .start();
    }

    /** Waits until every node knows that exactly the cluster's nodes are active, and vote where they should. */
    public void awaitSettled() {
        Awaitility.await("settled members, see " + cluster.directory())
                .atMost(CHANGED_WITHIN)
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    cluster.nodes().forEach(NodeProcess::start);
                    assertThat(cluster.placement().getSettled()).isTrue();
                    List<TabletStatus> tablets = cluster.tablets();
                    assertThat(tablets.stream().skip(1).map(TabletStatus::getReplicasCount))
                            .containsOnly(cluster.dataReplicas());
                    for (Endpoint endpoint : cluster.endpoints()) {
                        assertThat(endpoint.admin()
                                        .listNodes(ListNodesRequest.getDefaultInstance())
                                        .getNodesList())
                                .map(node -> node.getGrpcAddress()
                                        + node.getMemberState()
                                        + node.getTabletsVoting()
                                        + node.getReachable())
                                .containsExactlyInAnyOrderElementsOf(cluster.nodes().stream()
                                        .map(node -> cluster.endpoint(node).address() + "ACTIVE"
                                                + Placements.heldBy(node, tablets)
                                                        .size() + true)
                                        .toList());
                    }
                });
    }

    /** Restores a backup into a new cluster, whose nodes are named r1, r2 and so on. */
    public Cluster restore(String locationAndOptions, ClusterPlan plan) throws IOException {
        return restore(
                locationAndOptions, Cluster.prepare(plan, cluster.directory().resolve("restored"), "r"));
    }

    /** The same into nodes that are prepared and have never run. Returns them. */
    public Cluster restore(String locationAndOptions, Cluster restored) {
        try {
            run("backup restore " + locationAndOptions + " " + restored.node(1).dataDirectory());
            new Operator(restored).awaitSettled();
            return restored;
        } catch (RuntimeException | AssertionError e) {
            restored.close();
            throw e;
        }
    }

    static Commands.Result runInThisJvm(Map<String, String> environment, String... words) {
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed, true);
        return new Commands.Result(Main.run(environment, out, out, words), printed.toString());
    }

    private ProcessBuilder command(String words) {
        return command(List.of(), words.split(" "));
    }

    /** The command line as a process, with further options for its JVM. */
    public ProcessBuilder command(List<String> jvmOptions, String... words) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                Objects.requireNonNull(System.getProperty("sluice.cli.jar"))));
        command.addAll(command.indexOf("-jar"), jvmOptions);
        command.addAll(List.of(words));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.startsWith("SLUICE_") || name.startsWith("AWS_"));
        builder.environment().putAll(aws);
        builder.environment().putAll(environment());
        return builder;
    }

    private Map<String, String> environment() {
        return Map.of(
                "SLUICE_ENDPOINTS",
                cluster.endpoints().stream().map(Endpoint::address).collect(Collectors.joining(",")),
                AccessCredentials.VARIABLE,
                cluster.bearer());
    }
}
