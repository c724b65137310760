package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** One scenario of {@link ClientBehaviourTest} in one language, with its programs, link and resources. */
final class BehaviourRun implements AutoCloseable {
    static final String JAVA = "JAVA";
    static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final AtomicInteger RUNS = new AtomicInteger();

    final SluiceClient client;
    final CuttableLink link;
    private final String language;
    private final String name;
    private final Path log;
    private final List<Program> programs = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>(Map.of("TIMEOUT_SECONDS", "60"));

    BehaviourRun(Cluster cluster, SluiceClient client, String language) throws IOException {
        this.client = client;
        this.language = language;
        this.link = new CuttableLink(cluster.nodes().get(0).grpcPort());
        this.name = language + "-" + RUNS.incrementAndGet();
        this.log = cluster.directory().resolve(name + ".log");
    }

    /** A running {@link BehaviourProgram}, and what it has said. */
    record Program(ConsumerProcess running, List<JsonNode> lines) {
        List<String> said(String event) {
            return lines.stream()
                    .filter(line -> line.path("event").asText().equals(event))
                    .map(line -> line.path("text").asText())
                    .toList();
        }

        List<String> awaitSaid(String event, int times) {
            return await(times + " times " + event)
                    .atMost(PATIENCE)
                    .until(() -> said(event), all -> all.size() >= times);
        }

        void tell(String line) {
            new PrintStream(running.process().getOutputStream(), true, StandardCharsets.UTF_8).println(line);
        }

        /** Ends its input, and waits until it has ended well. */
        void stop() throws IOException {
            running.process().getOutputStream().close();
            assertThat(awaitExit()).isZero();
        }

        int awaitExit() {
            assertThat(running.reading()).succeedsWithin(PATIENCE);
            return running.process().onExit().join().exitValue();
        }
    }

    boolean isJava() {
        return language.equals(JAVA);
    }

    /** For the programs that start later. */
    void setTimeoutSeconds(int seconds) {
        setVariable("TIMEOUT_SECONDS", Integer.toString(seconds));
    }

    /** For the programs that start later. */
    void setVariable(String name, String value) {
        variables.put(name, value);
    }

    Program start(Object... words) throws IOException {
        setVariable("SLUICE_ENDPOINTS", link.address());
        Map<String, String> environment = Map.copyOf(variables);
        String java = ProcessHandle.current().info().command().orElseThrow();
        ForeignClient program = isJava()
                ? new ForeignClient(
                        JAVA,
                        List.of(
                                java,
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                BehaviourProgram.class.getName()),
                        environment)
                : ClientPackage.valueOf(language).program("behaviour", environment);
        List<JsonNode> lines = new CopyOnWriteArrayList<>();
        programs.add(new Program(
                program.start(
                        log, lines::add, Stream.of(words).map(String::valueOf).toArray(String[]::new)),
                lines));
        return programs.get(programs.size() - 1);
    }

    /** A queue whose messages become dead letters after so many attempts. */
    String createQueue(boolean fifo, int attempts) {
        String queue = name + (fifo ? ".fifo" : "");
        Map<String, String> attributes =
                fifo ? Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true") : Map.of();
        client.queues().createQueue("dead-" + queue, attributes, Map.of());
        client.queues().createQueue(queue, attributes, Map.of());
        String arn =
                client.queues().attributes("dead-" + queue, List.of("QueueArn")).get("QueueArn");
        client.queues()
                .setAttributes(
                        queue,
                        Map.of(
                                "RedrivePolicy",
                                "{\"maxReceiveCount\": " + attempts + ", \"deadLetterTargetArn\": \"" + arn + "\"}"));
        return queue;
    }

    /** A stream, and a queue of the same name. */
    String createStream(int shards) {
        client.queues().createQueue(name);
        client.streams().createStream(name, shards);
        return name;
    }

    void send(String queue, List<String> bodies) {
        for (int from = 0; from < bodies.size(); from += 100) {
            List<OutgoingMessage> batch = bodies.subList(from, Math.min(bodies.size(), from + 100)).stream()
                    .map(body -> OutgoingMessage.of(body).withGroup(queue.endsWith(".fifo") ? "g" : ""))
                    .toList();
            assertThat(client.queues().sendBatch(queue, batch).failed()).isEmpty();
        }
    }

    List<String> drain(String queue) {
        return Topics.drain(client, queue).stream().map(ReceivedMessage::body).toList();
    }

    int visible(String queue) {
        return count(queue, "ApproximateNumberOfMessages");
    }

    int inFlight(String queue) {
        return count(queue, "ApproximateNumberOfMessagesNotVisible");
    }

    boolean isEmpty(String queue) {
        return client
                .queues()
                .attributes(queue, List.of("ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible"))
                .values()
                .stream()
                .allMatch("0"::equals);
    }

    private int count(String queue, String attribute) {
        return Integer.parseInt(Objects.requireNonNull(
                client.queues().attributes(queue, List.of(attribute)).get(attribute)));
    }

    String describe() throws IOException {
        return name + " wrote: " + (Files.exists(log) ? Files.readString(log) : "");
    }

    @Override
    public void close() throws IOException {
        programs.forEach(program -> program.running().kill());
        link.close();
    }
}
