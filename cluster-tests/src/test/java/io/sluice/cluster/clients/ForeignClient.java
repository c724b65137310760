package io.sluice.cluster.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.client.AccessCredentials;
import io.sluice.cluster.fault.Outage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Commands;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A client in another language. It sends, receives and deletes, says on its output how far it is, and
 * counts at the end what was lost. After half of its sends it waits for the end of its input.
 *
 * @param language for people
 * @param command the program and the arguments that all runs share
 * @param environment what it needs beside the test's own environment
 */
record ForeignClient(String language, List<String> command, Map<String, String> environment) {
    private static final int MESSAGES = 300;
    private static final int LINES_MAX = 10_000;
    private static final int SECONDS_MAX = 180;

    /** What to do when the client says how far it is. */
    interface Events {
        /** Nothing happens to the cluster. */
        Events NONE = new Events() {};

        /** The client waits until {@code release} has run. */
        default void halfSent(Runnable release) {
            release.run();
        }

        default void halfReceived() {}

        /** In the midst of sending a node dies; in the midst of receiving it comes back. */
        static Events of(Outage outage) {
            return new Events() {
                @Override
                public void halfSent(Runnable release) {
                    outage.begin(release);
                }

                @Override
                public void halfReceived() {
                    outage.victim().start();
                }
            };
        }
    }

    /** The same with an access key, where the SDKs of AWS look for one and where our programs do. */
    ForeignClient with(AccessCredentials key) {
        Map<String, String> more = new TreeMap<>(environment);
        more.put("AWS_ACCESS_KEY_ID", key.keyId());
        more.put("AWS_SECRET_ACCESS_KEY", key.secret());
        more.put("SLUICE_CREDENTIALS", key.keyId() + ":" + key.secret());
        return new ForeignClient(language, command, Map.copyOf(more));
    }

    /** Through the death of the node that it calls first. */
    void runOverHttp(String queue, Outage outage) throws IOException, InterruptedException {
        runOverHttp(queue, outage.cluster(), Events.of(outage));
    }

    /** For libraries that know one endpoint: they call a node that lives, and must get over its errors. */
    void runAtLivingNodes(String queue, Outage outage) throws IOException, InterruptedException {
        follow(queue, JavaSdk.living(outage), Events.of(outage));
    }

    /** Runs it on a new queue to its end; nothing may be lost or invented. */
    void runOverHttp(String queue, Cluster cluster, Events events) throws IOException, InterruptedException {
        follow(queue, cluster.nodes().stream().map(cluster::httpAddress).toList(), events);
    }

    private void follow(String queue, List<String> addresses, Events events) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(command);
        words.addAll(List.of("--queue", queue, "--messages", Integer.toString(MESSAGES)));
        words.addAll(List.of("--seconds", Integer.toString(SECONDS_MAX)));
        words.addAll(List.of("--addresses", String.join(",", addresses)));

        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            List<String> lines = follow(process, events);
            boolean ended = process.waitFor(SECONDS_MAX, TimeUnit.SECONDS);

            assertThat(ended && process.exitValue() == 0)
                    .as("%s client ends well; it said %s", language, lines)
                    .isTrue();
            JsonNode counts = new ObjectMapper().readTree(lines.get(lines.size() - 1));
            System.out.println(language + ": " + counts);
            assertThat(counts.path("sent").asInt()).as("sent").isEqualTo(MESSAGES);
            assertThat(counts.path("received").asInt()).as("received").isEqualTo(MESSAGES);
            assertThat(counts.path("lost").asInt(MESSAGES)).as("lost").isZero();
            assertThat(counts.path("invented").asInt(MESSAGES)).as("invented").isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    private static List<String> follow(Process process, Events events) throws IOException {
        List<String> lines = new ArrayList<>();
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8))) {
            for (String line = reader.readLine(); line != null && lines.size() < LINES_MAX; line = reader.readLine()) {
                lines.add(line);
                if (line.contains("\"event\"")) {
                    switch (new ObjectMapper().readTree(line).path("event").asText()) {
                        case "half_sent" -> events.halfSent(() -> release(process));
                        case "half_received" -> events.halfReceived();
                        default -> {}
                    }
                }
            }
        }
        return lines;
    }

    private static void release(Process process) {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The directory of this module. */
    static Path root() {
        return Path.of(Objects.requireNonNull(System.getProperty("sluice.root"), "sluice.root"))
                .resolve("cluster-tests");
    }

    /** Runs the program with its own arguments, and returns what it printed. */
    String output(String... arguments) {
        return output(Commands.TIME_MAX, arguments);
    }

    /** The same with a deadline of its own. */
    String output(Duration timeMax, String... arguments) {
        List<String> words = new ArrayList<>(List.of("env"));
        environment.forEach((name, value) -> words.add(name + "=" + value));
        words.addAll(command);
        words.addAll(List.of(arguments));
        return Commands.run(timeMax, words.toArray(String[]::new));
    }

    /** Starts a consumer, which runs until it is closed. */
    ConsumerProcess start(Path log, Consumer<JsonNode> lines, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(command.stream(), Stream.of(arguments)).toList());
        builder.environment().putAll(environment);
        return ConsumerProcess.start(builder.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())), lines);
    }
}
