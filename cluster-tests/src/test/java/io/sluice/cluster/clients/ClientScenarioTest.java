package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.client.AccessCredentials;
import io.sluice.client.ClientTls;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.client.StreamConsumer;
import io.sluice.client.StreamConsumerOptions;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.Certificates;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One application in four languages at once, with keys and TLS, while a leader is killed and other nodes freeze. */
@Tag("ci")
final class ClientScenarioTest {
    private static final String JAVA = "JAVA";
    private static final Duration PATIENCE = Cluster.HEALTHY_WITHIN.multipliedBy(2);

    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> ClusterPlan.ofThree().withTls().withKeys(AccessKeys.rootKey()));

    private final Cluster cluster = CLUSTER.get();
    private final Path authorities = Certificates.in(cluster.directory()).authorities();
    private final String[] addresses =
            cluster.endpoints().stream().map(Endpoint::address).toArray(String[]::new);
    private final Map<String, Deliveries> deliveries = new TreeMap<>();
    private final Map<String, ConsumerProcess> applications = new TreeMap<>();
    private final List<String> written = new CopyOnWriteArrayList<>();
    private final List<Future<?>> running = new CopyOnWriteArrayList<>();
    private boolean writing = true;

    @AutoClose("shutdownNow")
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);

    @AutoClose
    private final SluiceClient root = connect(AccessKeys.ROOT);

    private final AccessCredentials key =
            AccessKeys.create(root, "111111111111", "shop", List.of("sqs:*", "sns:*", "kinesis:*"));
    private final Map<String, String> environment = Map.of(
            "SLUICE_ENDPOINTS",
            String.join(",", addresses),
            "SLUICE_CREDENTIALS",
            key.written(),
            "SLUICE_TLS_CA",
            authorities.toString());

    @AutoClose
    private final SluiceClient client = connect(key);

    @AfterEach
    void endApplications() {
        applications.values().forEach(ConsumerProcess::kill);
    }

    @Test
    void theExamplesOfTheReadmesRun() {
        for (ClientPackage language : ClientPackage.values()) {
            assertThat(language.program("example", environment).output()).contains("a job");
        }
    }

    @Test
    void aWorkerNeedsOnlyToReceiveAndDelete() throws IOException {
        Map<String, String> narrow = new TreeMap<>(environment);
        List<String> actions = List.of("sqs:ReceiveMessage", "sqs:DeleteMessage");
        narrow.put(
                "SLUICE_CREDENTIALS",
                AccessKeys.create(root, "111111111111", "narrow", actions).written());
        narrow.put("TIMEOUT_SECONDS", "60");
        for (ClientPackage language : ClientPackage.values()) {
            String queue = language + "-narrow";
            client.queues().createQueue(queue);
            client.queues().sendBatch(queue, List.of(OutgoingMessage.of("fail"), OutgoingMessage.of("good")));
            List<String> ended = new CopyOnWriteArrayList<>();
            Path log = cluster.directory().resolve(queue + ".log");
            applications.put(
                    queue,
                    language.program("behaviour", narrow)
                            .start(
                                    log,
                                    line -> ended.add(line.path("event").asText() + " "
                                            + line.path("text").asText()),
                                    "work",
                                    queue,
                                    "1",
                                    "0"));
            await(queue).atMost(PATIENCE).until(() -> ended.contains("end good"));
        }
    }

    @Test
    void aClientWithoutTlsIsToldSo() {
        for (ClientPackage language : ClientPackage.values()) {
            ProcessBuilder example =
                    new ProcessBuilder(language.program("example").command());
            example.environment().put("SLUICE_ENDPOINTS", String.join(",", addresses));
            assertThat(Commands.attempt(example, PATIENCE).output()).contains("TlsRequired", "speaks TLS");
        }
        try (SluiceClient plain = SluiceClient.builder(addresses).build()) {
            assertThatThrownBy(() -> plain.queues().createQueue("never")).hasMessageContaining("has no TLS settings");
        }
    }

    @Test
    @Timeout(600)
    void noApplicationNotices() throws Exception {
        for (ClientPackage language : ClientPackage.values()) {
            start(language);
        }
        checkJobs();
        Deliveries java = createResources(JAVA);
        try (StreamConsumer member = client.consumerGroups()
                .consume(
                        StreamConsumerOptions.of(JAVA, "readers"),
                        lease -> record -> java.add("stream", record.id().sequenceNumber(), record.text()))) {
            running.addAll(List.of(
                    repeat(this::write),
                    repeat(() -> receive(java, "queue", JAVA)),
                    repeat(() -> receive(java, "topic", JAVA + ".fifo"))));
            makeFaults();
            requireNoError();
            synchronized (written) {
                writing = false;
            }
            awaitDelivered(written);
            member.stop();
        }
        for (Map.Entry<String, ConsumerProcess> application : applications.entrySet()) {
            stopGracefully(application.getKey(), application.getValue());
        }
        deliveries.forEach((name, got) -> got.check(name, written));
    }

    /** Every node fails once, so each client loses the one that it has chosen. */
    private void makeFaults() {
        awaitProgress();
        NodeProcess leader = cluster.leader();
        NodeProcess frozen = cluster.otherThan(leader);
        frozen.whilePaused(() -> {
            leader.kill();
            leader.start();
            awaitProgress();
        });
        cluster.awaitLed();
        deliveries.keySet().forEach(name -> client.streams().reshard(name, 4));
        cluster.nodes().stream()
                .filter(node -> node != leader && node != frozen)
                .forEach(node -> node.whilePaused(this::awaitProgress));
    }

    private void start(ClientPackage language) throws IOException {
        String name = language.name();
        Deliveries got = createResources(name);
        client.queues().createQueue(name + "-dead");
        String arn =
                client.queues().attributes(name + "-dead", List.of("QueueArn")).get("QueueArn");
        client.queues()
                .createQueue(
                        name + "-work",
                        Map.of("RedrivePolicy", "{\"maxReceiveCount\": 1, \"deadLetterTargetArn\": \"" + arn + "\"}"),
                        Map.of());
        applications.put(
                name,
                language.program("scenario", environment)
                        .start(
                                cluster.directory().resolve(name + ".log"),
                                line -> got.add(
                                        line.path("source").asText(),
                                        line.path("id").asText(),
                                        line.path("text").asText()),
                                name));
    }

    private Deliveries createResources(String name) {
        client.queues().createQueue(name);
        client.queues().createQueue(name + ".fifo", Map.of("FifoQueue", "true"), Map.of());
        client.topics()
                .createTopic(
                        name + ".fifo", Map.of("FifoTopic", "true", "ContentBasedDeduplication", "true"), Map.of());
        client.topics().subscribe(name + ".fifo", name + ".fifo", Map.of("RawMessageDelivery", "true"));
        client.streams().createStream(name, 2);
        return deliveries.computeIfAbsent(name, any -> new Deliveries());
    }

    /** The slow job outlasts its first lease, and would be a dead letter too if that were not extended. */
    private void checkJobs() {
        deliveries.forEach((name, got) ->
                await(name).atMost(PATIENCE).until(() -> got.from("error"), List.of("QueueDoesNotExist")::equals));
        deliveries
                .keySet()
                .forEach(name -> client.queues()
                        .sendBatch(name + "-work", List.of(OutgoingMessage.of("bad"), OutgoingMessage.of("slow"))));
        deliveries.forEach((name, got) -> {
            await(name).atMost(PATIENCE).until(() -> got.from("job"), List.of("slow")::equals);
            assertThat(await(name)
                            .atMost(PATIENCE)
                            .until(() -> Topics.drain(client, name + "-dead"), dead -> !dead.isEmpty()))
                    .singleElement()
                    .asString()
                    .contains("card declined");
        });
    }

    private void write() {
        synchronized (written) {
            if (!writing) {
                return;
            }
            List<String> texts = IntStream.range(written.size(), written.size() + 8)
                    .mapToObj(number -> "abcd".charAt(number % 4) + Integer.toString(number))
                    .toList();
            applications
                    .values()
                    .forEach(application -> new PrintStream(
                                    application.process().getOutputStream(), true, StandardCharsets.UTF_8)
                            .println(String.join("\n", texts)));
            client.queues()
                    .sendBatch(JAVA, texts.stream().map(OutgoingMessage::of).toList());
            client.topics()
                    .publishBatch(
                            JAVA + ".fifo",
                            texts.stream()
                                    .map(text -> TopicMessage.of(text).withGroup(text.substring(0, 1)))
                                    .toList());
            client.streams()
                    .putAll(
                            JAVA,
                            texts.stream()
                                    .map(text -> OutgoingRecord.of(text.substring(0, 1), text))
                                    .toList());
            written.addAll(texts);
        }
    }

    private void receive(Deliveries got, String source, String queue) {
        Topics.drain(client, queue).forEach(message -> got.add(source, message.messageId(), message.body()));
    }

    private void stopGracefully(String name, ConsumerProcess application) throws Exception {
        application.process().getOutputStream().close();
        assertThat(application.process().waitFor())
                .as(Files.readString(cluster.directory().resolve(name + ".log")))
                .isZero();
        application.reading().join();
        assertThat(client.consumerGroups().describe(name, "readers").lagRecords())
                .as(name)
                .isZero();
        assertThat(client.queues()
                        .attributes(
                                name, List.of("ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible"))
                        .values())
                .as(name)
                .containsOnly("0");
    }

    private void awaitProgress() {
        int wanted = written.size() + 40;
        await("further writes").atMost(PATIENCE).until(() -> written.size() >= wanted);
        awaitDelivered(List.copyOf(written));
    }

    private void awaitDelivered(List<String> texts) {
        deliveries.forEach((name, got) -> await(name + " has everything")
                .atMost(PATIENCE)
                .failFast(this::requireNoError)
                .until(() -> got.incompleteSources(texts), List::isEmpty));
    }

    private void requireNoError() throws Exception {
        for (Future<?> task : running) {
            if (task.isDone()) {
                task.get();
            }
        }
    }

    private Future<?> repeat(Runnable step) {
        return threads.scheduleWithFixedDelay(step, 0, 300, TimeUnit.MILLISECONDS);
    }

    private SluiceClient connect(AccessCredentials credentials) {
        return SluiceClient.builder(addresses)
                .tls(ClientTls.trusting(authorities))
                .credentials(credentials)
                .callTimeout(Cluster.HEALTHY_WITHIN)
                .build();
    }
}
