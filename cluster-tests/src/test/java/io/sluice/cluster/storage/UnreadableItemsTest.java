package io.sluice.cluster.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.PipeClient;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.JsonApi;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Topics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A key is retired by force and deleted while every kind of reader still has a message under it. */
@Tag("storage")
final class UnreadableItemsTest {
    private static final Path KEYS = Path.of("target", "unreadable", "keys").toAbsolutePath();
    private static final Map<String, String> RAW = Map.of("RawMessageDelivery", "true");
    private static final List<String> SOUND =
            IntStream.range(0, 9).mapToObj(number -> "sound " + number).toList();

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() -> {
        Directories.delete(KEYS);
        KeyFiles.addKey(KEYS);
        return ClusterPlan.ofOne().with("SLUICE_ENCRYPTION_KEY_FILE", KEYS.toString());
    });

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final JsonApi api = new JsonApi(cluster);

    @AutoClose
    private final SluiceClient client = cluster.client();

    private String lostKey = "";

    @Test
    @Timeout(300)
    void eachFailsAloneAndIsReadAgainWhenTheKeyReturns() throws Exception {
        String line = Files.readString(KEYS);
        Instant archived = writeUnderTheKey();
        KeyFiles.addKey(KEYS);
        KeyFiles.activate(client, "");
        assertThat(operator.attempt("encryption retire " + lostKey).output())
                .contains("orders", "ordered.fifo", "events", "ledger", "scheduled", "--force");
        operator.run("encryption retire --force " + lostKey);
        KeyFiles.removeKey(KEYS, line);
        eventually(() -> assertThat(operator.run("msg peek orders")).contains("(unreadable)"));
        assertThat(operator.run("encryption list")).containsPattern(lostKey + " +retired .*queue orders");

        neighboursAreDelivered();
        onlyItsMessageGroupStops();
        aMessageBeforeItIsDeliveredAgainAndNotSkipped();
        onlyTheReplayFails(archived);
        aPipeStopsAndSaysWhy();
        aBackupIsNotWhole();

        Files.writeString(KEYS, line + Files.readString(KEYS));
        List<String> piped = new ArrayList<>();
        eventually(() -> {
            piped.addAll(bodies("piped"));
            assertThat(piped).containsExactly("plain", "lost", "sound");
        });
        assertThat(bodies("dead")).containsExactly("lost");
        api.call("Queue/ResumeMessageGroup", "{queueUrl: 'ordered.fifo', messageGroupId: 'a'}");
        assertThat(bodies("ordered.fifo")).containsExactly("lost", "behind");
    }

    /** Returns a time from which the topic can be replayed. */
    private Instant writeUnderTheKey() throws Exception {
        List.of("dead", "live", "late", "piped", "scheduled").forEach(client.queues()::createQueue);
        cluster.createQueue(
                "orders",
                Map.of(
                        "VisibilityTimeout",
                        "3",
                        "RedrivePolicy",
                        "{\"deadLetterTargetArn\": \"arn:aws:sqs:us-east-1:000000000000:dead\","
                                + " \"maxReceiveCount\": 2}"));
        cluster.createQueue("ordered.fifo", Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true"));
        cluster.createQueue("second.fifo", Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true"));
        sendToGroup("second.fifo", "a", "plain");
        api.call(
                "Topic/CreateTopic",
                "{name: 'events', attributes: {ArchivePolicy: '{\"MessageRetentionPeriod\": 1}'}}");
        Instant archived = Instant.now();
        client.streams().createStream("ledger", 1);
        client.streams().put("ledger", OutgoingRecord.of("key", "plain"));

        lostKey = KeyFiles.activate(client, "");
        client.queues().send("orders", OutgoingMessage.of("lost"));
        sendToGroup("ordered.fifo", "a", "lost");
        sendToGroup("second.fifo", "a", "lost");
        client.topics().publish("events", TopicMessage.of("lost"));
        client.streams().put("ledger", OutgoingRecord.of("key", "lost"));
        operator.run("schedule put scheduled lost --in 1h");
        return archived;
    }

    private void neighboursAreDelivered() {
        client.queues()
                .sendBatch("orders", SOUND.stream().map(OutgoingMessage::of).toList());

        assertThat(bodies("orders")).containsExactlyInAnyOrderElementsOf(SOUND);
        eventually(() -> {
            operator.attempt("receive orders --wait 0");
            assertThat(operator.run("msg peek dead")).contains("(unreadable)");
        });
        eventually(() -> assertThat(operator.run("queue describe orders")).contains(lostKey));
    }

    private void onlyItsMessageGroupStops() throws Exception {
        sendToGroup("ordered.fifo", "a", "behind");
        sendToGroup("ordered.fifo", "b", "beside");

        JsonNode first = api.call("Queue/ReceiveMessage", "{queueUrl: 'ordered.fifo', maxNumberOfMessages: 10}");
        assertThat(first.toString()).contains(lostKey).doesNotContain("behind");
        assertThat(bodies("ordered.fifo")).containsExactly("beside");
        assertThat(api.call("Queue/ListMessageGroups", "{queueUrl: 'ordered.fifo'}")
                        .toString())
                .containsIgnoringCase("parked");
    }

    private void aMessageBeforeItIsDeliveredAgainAndNotSkipped() throws Exception {
        String receive = "{queueUrl: 'second.fifo', maxNumberOfMessages: 10, visibilityTimeout: 1}";
        assertThat(api.call("Queue/ReceiveMessage", receive).toString()).contains("plain", lostKey);

        eventually(() -> assertThat(bodies("second.fifo")).containsExactly("plain"));
        eventually(() -> {
            api.call("Queue/ReceiveMessage", receive);
            assertThat(api.call("Queue/ListMessageGroups", "{queueUrl: 'second.fifo'}")
                            .toString())
                    .containsIgnoringCase("parked");
        });
    }

    private void onlyTheReplayFails(Instant from) {
        client.topics().subscribe("events", "live", RAW);
        String replaying = client.topics()
                .subscribe(
                        "events",
                        "late",
                        Map.of("ReplayPolicy", "{\"PointType\": \"Timestamp\", \"StartingPoint\": \"" + from + "\"}"));
        SOUND.forEach(text -> client.topics().publish("events", TopicMessage.of(text)));

        eventually(() -> assertThat(client.topics().subscriptionAttributes(replaying))
                .containsEntry("ReplayStatus", "Failed")
                .extractingByKey("ReplayError")
                .asString()
                .contains(lostKey));
        assertThat(Topics.bodies(client, "events", "live")).containsExactlyInAnyOrderElementsOf(SOUND);
    }

    private void aPipeStopsAndSaysWhy() {
        client.streams().put("ledger", OutgoingRecord.of("key", "sound"));
        client.pipes()
                .create(
                        PipeClient.Source.ofStream("ledger"),
                        PipeClient.Definition.toQueue("p", "piped"),
                        StartPosition.oldest());

        eventually(() ->
                assertThat(operator.run("stream group describe ledger pipe:p")).contains(lostKey));
        eventually(() ->
                assertThat(operator.run("msg peek piped")).contains("plain").doesNotContain("sound"));
    }

    private void aBackupIsNotWhole() {
        Path backups = cluster.directory().resolve("backups");
        operator.run("backup create " + backups);

        assertThat(operator.attempt("backup verify " + backups + " --key-file " + KEYS)
                        .output())
                .contains("lacks the encryption keys [" + lostKey);
    }

    private void sendToGroup(String queue, String group, String body) throws Exception {
        api.call(
                "Queue/SendMessage",
                "{queueUrl: '%s', messageGroupId: '%s', messageBody: '%s'}".formatted(queue, group, body));
    }

    private List<String> bodies(String queue) {
        return Topics.drain(client, queue).stream().map(ReceivedMessage::body).toList();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Cluster.HEALTHY_WITHIN)
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(assertion);
    }
}
