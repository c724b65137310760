package io.sluice.cluster.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.PublishRequest;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.client.BrowseOptions;
import io.sluice.client.MessageAttribute;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamReader;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.NumberedWrites;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Ports;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Every kind of writer sends a marker, which is then sought in the data directories, a backup and the tier. */
@Tag("storage")
final class EncryptionAtRestTest {
    private static final Path SHARED = Path.of("target", "encryption").toAbsolutePath();
    private static final Path KEYS = SHARED.resolve("keys");
    private static final Path TIER = SHARED.resolve("tier");
    private static final Path BACKUPS = SHARED.resolve("backups");
    private static final List<String> WRITERS = List.of(
            "body",
            "attribute",
            "batch",
            "schedule",
            "published",
            "subject",
            "structured",
            "sms",
            "key",
            "record",
            "large");

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() -> {
        Directories.delete(SHARED);
        KeyFiles.addKey(KEYS);
        return configured(ClusterPlan.ofThree());
    });

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);

    @Test
    @Timeout(600)
    void nothingIsInTheClearOnceAKeyIsActive() throws Exception {
        try (SluiceClient client = cluster.client()) {
            assertThat(operator.run("status")).contains("Data on disk is not encrypted");
            write(client, "plain");
            await("plain records in the tier")
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> Metrics.of(cluster).sum("sluice_tier_stored_bytes") > 2_000_000);
            try (NumberedWrites load = new NumberedWrites(cluster, "load")) {
                String first = KeyFiles.activate(client, "");
                write(client, "secret");
                KeyFiles.addKey(KEYS);
                operator.run("encryption activate");
                assertThat(operator.run("encryption list")).containsPattern(first + " +former");
                load.awaitMore();
                int written = load.finish();
                load.check(cluster, written, written);
            }
            await("tiered records")
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> Metrics.of(cluster).sum("sluice_tier_stored_bytes") > 4_000_000);
            operator.run("backup create " + BACKUPS);
            aWrongKeyKeepsTheNodeOut(cluster.node(3));
            read(client, "plain");
        }
        cluster.nodes().forEach(NodeProcess::kill);

        assertThat(markersIn(cluster.directory()))
                .containsExactlyInAnyOrderElementsOf(
                        WRITERS.stream().map(writer -> marker("plain", writer)).toList());
        for (Path place : List.of(TIER, BACKUPS)) {
            assertThat(markersIn(place)).as("%s", place).isNotEmpty().noneMatch(marker -> marker.contains("secret"));
        }
        try (Cluster restored = operator.restore(BACKUPS.toString(), configured(ClusterPlan.ofOne()));
                SluiceClient client = restored.client()) {
            read(client, "secret");
            assertThat(Metrics.of(restored).sum("sluice_tier_requests_total", "operation=\"get\""))
                    .isPositive();
        }
    }

    private void write(SluiceClient client, String name) {
        client.queues().createQueue(name);
        String topic = client.topics().createTopic(name);
        client.streams().createStream(name, 1);
        client.streams().setRecordKibMax(name, 4_096);
        operator.run("stream set " + name + " local-retention 1s");
        client.topics()
                .subscribe(
                        name,
                        name,
                        Map.of(
                                "FilterPolicyScope",
                                "MessageBody",
                                "FilterPolicy",
                                "{\"text\": [{\"prefix\": \"MARK\"}]}"));
        client.topics()
                .subscribe(name, "kinesis", client.streams().describe(name).arn(), Map.of());
        client.pipes()
                .create(
                        PipeClient.Source.ofStream(name),
                        PipeClient.Definition.toQueue("p", name),
                        StartPosition.oldest());

        client.queues()
                .send(
                        name,
                        OutgoingMessage.of(marker(name, "body"))
                                .withAttribute("a", MessageAttribute.text(marker(name, "attribute"))));
        client.queues().sendBatch(name, List.of(OutgoingMessage.of(marker(name, "batch"))));
        operator.run("schedule put " + name + " " + marker(name, "schedule") + " --in 1s");
        client.topics()
                .publish(
                        name,
                        TopicMessage.of("{\"text\": \"" + marker(name, "published") + "\"}")
                                .withSubject(marker(name, "subject")));
        var unused = TopicServiceGrpc.newBlockingStub(cluster.endpoints().get(0).channel())
                .publish(PublishRequest.newBuilder()
                        .setTopicArn(topic)
                        .setMessageStructure("json")
                        .setMessage("{\"default\": \"{\\\"text\\\": \\\"" + marker(name, "structured") + "\\\"}\"}")
                        .build());
        client.topics().publishDirect("+15555550100", marker(name, "sms"));
        client.streams().putAll(name, List.of(OutgoingRecord.of(marker(name, "key"), marker(name, "record"))));
        await().atMost(Cluster.HEALTHY_WITHIN)
                .ignoreExceptions()
                .until(() -> client.streams().put(name, OutgoingRecord.of("k", large(name))) != null);
        client.streams().putAll(name, List.of(OutgoingRecord.of("packed", marker(name, "record"))));
    }

    private static void read(SluiceClient client, String name) {
        assertThat(client.queues()
                        .search(name, "body.contains('-batch')", BrowseOptions.upTo(10))
                        .messages())
                .hasSize(1);
        assertThat(String.join(" ", Topics.bodies(client, name, name)))
                .contains(Stream.of("body", "batch", "schedule", "published", "subject", "structured", "record")
                        .map(writer -> marker(name, writer))
                        .toList());
        StreamReader reader = client.streams().read(name, StartPosition.oldest());
        List<String> records = new ArrayList<>();
        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> {
            reader.poll(10).forEach(record -> records.add(record.text()));
            return records.size() == 5;
        });
        assertThat(records.containsAll(List.of(large(name), marker(name, "record"))))
                .isTrue();
    }

    private void aWrongKeyKeepsTheNodeOut(NodeProcess node) {
        node.kill();
        KeyFiles.addKey(SHARED.resolve("wrong"));
        node.set("SLUICE_ENCRYPTION_KEY_FILE", SHARED.resolve("wrong").toString());
        node.start();
        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> !node.isAlive());
        assertThat(node.log()).content().contains("needs the encryption keys");
        node.set("SLUICE_ENCRYPTION_KEY_FILE", KEYS.toString());
        operator.awaitSettled();
        assertThat(cluster.awaitConverged()).isEmpty();
    }

    private static Set<String> markersIn(Path directory) throws IOException {
        Set<String> found = new TreeSet<>();
        Pattern markers = Pattern.compile("MARKER-(plain|secret)-(" + String.join("|", WRITERS) + ")");
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                markers.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .results()
                        .forEach(match -> found.add(match.group()));
            }
        }
        return found;
    }

    private static String marker(String name, String writer) {
        return "MARKER-" + name + "-" + writer;
    }

    private static String large(String name) {
        return (marker(name, "large") + " ".repeat(10_000)).repeat(250);
    }

    private static ClusterPlan configured(ClusterPlan plan) {
        return plan.with("SLUICE_ENCRYPTION_KEY_FILE", KEYS.toString())
                .with("SLUICE_TIER_LOCATION", TIER.toString())
                .with(
                        "SLUICE_TOPICS_SMS_URL",
                        "smpp://sluice@127.0.0.1:" + Ports.free(1).get(0));
    }
}
