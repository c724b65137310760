package io.sluice.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Lists;
import io.sluice.client.AccessCredentials;
import io.sluice.client.MessageAttribute;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.cluster.clients.Tools;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Ports;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Messages go to a remote queue and come back, through a proxy that loses responses, while nodes are killed on both
 * sides. {@code -Dlinks.messages=100000 -Dlinks.kills=20} makes it longer.
 */
@Tag("tools")
@Timeout(1_800)
final class QueueLinksTest {
    private static final int MESSAGES = Integer.getInteger("links.messages", 4_000);
    private static final int KILLS = Integer.getInteger("links.kills", 4);
    private static final int GROUPS = 200;
    private static final List<String> SUFFIXES = List.of("", ".fifo");
    private static final Duration WITHIN = Duration.ofMinutes(10);

    @TempDir
    private Path folder;

    @Test
    void withAnotherSluiceEachMessageComesBackOnceAndInOrder() throws IOException {
        Path rootKey = Files.writeString(folder.resolve("root.key"), "root:" + "s".repeat(40));
        try (Cluster far = Cluster.start(
                        ClusterPlan.ofOne().withKeys(rootKey), Path.of("target", "clusters", "links-far"));
                LossyProxy proxy = new LossyProxy(far.node(1).httpPort());
                Cluster near = startNear(proxy);
                SluiceClient client = near.client()) {
            new Operator(far).run("key create link --credentials link:secret");
            try (SluiceClient remote = SluiceClient.builder(
                            far.endpoints().get(0).address())
                    .credentials(AccessCredentials.parse("link:secret"))
                    .build()) {
                SUFFIXES.forEach(suffix -> remote.queues()
                        .createQueue("mid" + suffix, attributes(suffix, "Extensions", "true"), Map.of()));
                remote.queues().createQueue("distant", Map.of("Extensions", "true"), Map.of());
            }
            List<NodeProcess> victims = List.of(near.node(1), far.node(1), near.node(2), far.node(1), near.node(3));

            roundTrip(near, client, proxy, victims);

            for (String suffix : SUFFIXES) {
                assertThat(arrived(client, suffix)).hasSize(MESSAGES).doesNotHaveDuplicates();
            }
            printRatesOverADistance(near, client, proxy);
            Operator operator = new Operator(near);
            Path exported = Files.writeString(
                    folder.resolve("all.yaml"), operator.run("export").replaceAll("(?m)^(warning|left out).*$", ""));
            assertThat(exported).content().contains("from: far:mid", "to: far:mid.fifo");
            assertThat(operator.run("apply " + exported)).contains("nothing to change");
            assertThat(operator.attempt("queue pipe create in other --from aws:mid")
                            .output())
                    .contains("has no remote aws");
        }
    }

    @Test
    void withElasticMqAStandardQueueMayRepeatAMessage() throws IOException {
        int port = Ports.free(1).get(0);
        Process server = new ProcessBuilder(
                        "java",
                        "-cp",
                        Tools.path("elasticmq") + "/*",
                        "-Drest-sqs.bind-hostname=127.0.0.1",
                        "-Drest-sqs.bind-port=" + port,
                        "-Drest-stats.enabled=false",
                        "org.elasticmq.server.Main")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("elasticmq.log").toFile())
                .start();
        try (LossyProxy proxy = new LossyProxy(port);
                Cluster near = startNear(proxy);
                SluiceClient client = near.client()) {
            for (String queue : List.of("mid", "mid.fifo&Attribute.1.Name=FifoQueue&Attribute.1.Value=true")) {
                URL create = URI.create(proxy.url() + "/?Action=CreateQueue&QueueName=" + queue)
                        .toURL();
                await().atMost(Cluster.HEALTHY_WITHIN)
                        .ignoreExceptions()
                        .untilAsserted(() -> create.openStream().close());
            }

            roundTrip(near, client, proxy, near.nodes());

            Set<Integer> standard = new HashSet<>();
            await().atMost(WITHIN).until(() -> {
                standard.addAll(arrived(client, ""));
                return standard.size() == MESSAGES;
            });
            assertThat(arrived(client, ".fifo")).hasSize(MESSAGES).doesNotHaveDuplicates();
        } finally {
            server.destroyForcibly();
        }
    }

    private Cluster startNear(LossyProxy proxy) throws IOException {
        Path credentials = Files.writeString(
                folder.resolve("credentials"), "[far]\naws_access_key_id = link\naws_secret_access_key = secret\n");
        ClusterPlan plan = ClusterPlan.ofThree()
                .with(
                        "SLUICE_REMOTES",
                        "[{name: far, region: us-east-1, endpoint: '" + proxy.url() + "', profile: far}]")
                .with("AWS_SHARED_CREDENTIALS_FILE", credentials.toString())
                .with("AWS_EC2_METADATA_DISABLED", "true");
        return Cluster.start(plan, Path.of("target", "clusters", "links-near"));
    }

    private static void roundTrip(Cluster near, SluiceClient client, LossyProxy proxy, List<NodeProcess> victims) {
        Operator operator = new Operator(near);
        for (String suffix : SUFFIXES) {
            client.queues().createQueue("in" + suffix, attributes(suffix, "VisibilityTimeout", "600"), Map.of());
            fill(client, "out" + suffix, MESSAGES);
        }
        proxy.losesOneIn = 500;
        for (String suffix : SUFFIXES) {
            operator.run("queue pipe create out%s up --to far:mid%s".formatted(suffix, suffix));
            operator.run("queue pipe create in%s down --from far:mid%s".formatted(suffix, suffix));
        }
        for (int kill = 0; kill < KILLS; kill++) {
            awaitDepth(client, "in.fifo", (kill + 1) * MESSAGES / (KILLS + 4));
            NodeProcess victim = victims.get(kill % victims.size());
            victim.kill();
            victim.start();
            near.awaitLed();
        }
        SUFFIXES.forEach(suffix -> awaitDepth(client, "in" + suffix, MESSAGES));
        await().atMost(WITHIN)
                .until(() -> SUFFIXES.stream().allMatch(suffix -> Topics.depth(client, "out" + suffix) == 0));
        assertThat(proxy.lost.get()).isPositive();
        proxy.losesOneIn = 0;
    }

    private static void printRatesOverADistance(Cluster near, SluiceClient client, LossyProxy proxy) {
        int count = 10_000;
        proxy.delayMillis = 100;
        fill(client, "backlog", count);
        client.queues().createQueue("returned");
        long beganNanos = System.nanoTime();
        new Operator(near).run("queue pipe create backlog up --to far:distant");
        await().atMost(WITHIN).until(() -> Topics.depth(client, "backlog") == 0);
        long pushedNanos = System.nanoTime();
        new Operator(near).run("queue pipe create returned down --from far:distant");
        awaitDepth(client, "returned", count);
        System.out.printf(
                "with a round trip of 100 ms: pushed %.0f/s, pulled %.0f/s%n",
                count * 1e9 / (pushedNanos - beganNanos), count * 1e9 / (System.nanoTime() - pushedNanos));
    }

    private static void fill(SluiceClient client, String queue, int count) {
        client.queues().createQueue(queue, attributes(queue, "VisibilityTimeout", "5"), Map.of());
        for (List<Integer> numbers :
                Lists.partition(IntStream.range(0, count).boxed().toList(), 100)) {
            List<OutgoingMessage> messages = numbers.stream()
                    .map(number -> {
                        OutgoingMessage message = OutgoingMessage.of(number.toString())
                                .withAttribute("bytes", MessageAttribute.binary(ByteBuffer.allocate(2)));
                        return queue.endsWith(".fifo") ? message.withGroup("g" + number % GROUPS) : message;
                    })
                    .toList();
            client.queues().sendBatch(queue, messages).requireSuccess();
        }
    }

    /** Takes what has come back, and checks its attributes and, in a FIFO queue, its order. */
    private static List<Integer> arrived(SluiceClient client, String suffix) {
        List<ReceivedMessage> messages = Topics.drain(client, "in" + suffix);
        assertThat(messages).allMatch(message -> message.attributes().keySet().equals(Set.of("bytes")));
        List<Integer> numbers = messages.stream()
                .map(message -> Integer.valueOf(message.body()))
                .toList();
        if (!suffix.isEmpty()) {
            numbers.stream()
                    .collect(Collectors.groupingBy(number -> number % GROUPS))
                    .values()
                    .forEach(group -> assertThat(group).isSorted());
        }
        return numbers;
    }

    private static void awaitDepth(SluiceClient client, String queue, int depth) {
        await().atMost(WITHIN)
                .ignoreExceptionsInstanceOf(SluiceException.class)
                .until(() -> Topics.depth(client, queue) >= depth);
    }

    private static Map<String, String> attributes(String queue, String name, String value) {
        return queue.endsWith(".fifo")
                ? Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true", name, value)
                : Map.of(name, value);
    }
}
