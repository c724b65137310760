package io.sluice.cluster.verbs;

import static io.sluice.cluster.verbs.QueueFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Operator.Ended;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Tag("api")
final class MessageVerbsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final QueueFixture queues = new QueueFixture(cluster);

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aPublishWithAKeyHappensOnce() {
        operator.run("topic create verbs-keyed -a IdempotencyWindow=3600");
        String publish = "topic publish verbs-keyed --key k --key-window 2h -a n=Binary:AP8= ";

        JsonNode first = operator.json(publish + "paid");
        JsonNode again = operator.json(publish + "paid");

        assertThat(again.path("message_id")).isEqualTo(first.path("message_id"));
        assertThat(List.of(first, again))
                .map(one -> one.path("replayed").asBoolean())
                .containsExactly(false, true);
        assertThat(operator.execute(publish + "other").exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(operator.execute(publish + "two bodies").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void takesAMessageThroughItsLife() {
        operator.run("queue create verbs-life -a VisibilityTimeout=600");

        JsonNode sent = operator.json("send verbs-life hello --attribute color=String:red");
        JsonNode received =
                operator.json("receive verbs-life --max 10 --wait 20").at("/messages/0");

        assertThat(sent.path("sent").asInt()).isOne();
        assertThat(received.required("message_id")).isEqualTo(sent.at("/messages/0/message_id"));
        assertThat(received.path("body").asText()).isEqualTo("hello");
        assertThat(received.at("/attributes/color/value").asText()).isEqualTo("red");
        operator.run("delete verbs-life " + received.path("receipt").asText());
        assertThat(queues.bodies("verbs-life")).isEmpty();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void sendsWhatAFileHolds(@TempDir Path directory) throws IOException {
        String text = "{\"a\": \"grün\"}\r\n";
        Path file = Files.writeString(directory.resolve("body.json"), "\uFEFF" + text, StandardCharsets.UTF_16LE);
        queues.create("verbs-file");

        operator.json("send verbs-file", "@" + file);
        operator.json("send verbs-file", "--file", file.toString());
        operator.json("send verbs-file", "@@all of you");

        assertThat(queues.bodies("verbs-file")).containsExactly(text, text, "@all of you");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void refusesAFileThatIsMissingOrNoText(@TempDir Path directory) throws IOException {
        Path missing = directory.resolve("none");
        Path latin = Files.writeString(directory.resolve("old.txt"), "grün", StandardCharsets.ISO_8859_1);
        queues.create("verbs-no-file");

        assertThat(operator.execute("send verbs-no-file", "@" + missing).err())
                .contains("no file " + missing, "@@" + missing);
        assertThat(operator.execute("send verbs-no-file --file", missing.toString())
                        .err())
                .contains("no file " + missing)
                .doesNotContain("@@");
        assertThat(operator.execute("send verbs-no-file", "@" + latin).err())
                .contains(latin + " is not UTF-8", "line 1");
        assertThat(operator.execute("send verbs-no-file --file", latin.toString(), "and")
                        .exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(queues.bodies("verbs-no-file")).isEmpty();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void sendsOnceUnderAKeyAndWithALifetime() {
        queues.create("verbs-once");
        String send = "send verbs-once hello --key k --key-window 1d --ttl 15m";

        JsonNode first = operator.json(send).at("/messages/0");
        JsonNode again = operator.json(send).at("/messages/0");

        assertThat(first.has("replayed")).isFalse();
        assertThat(again.path("replayed").asBoolean()).isTrue();
        assertThat(again.required("message_id")).isEqualTo(first.path("message_id"));
        assertThat(queues.messages("verbs-once"))
                .singleElement()
                .satisfies(message -> assertThat(Duration.between(
                                Instant.parse(message.path("sent").asText()),
                                Instant.parse(message.path("expires").asText())))
                        .isEqualTo(Duration.ofMinutes(15)));
        for (String wrong : List.of("a b --key k", "a --key-window 1d", "a --ttl soon")) {
            assertThat(operator.execute("send verbs-once " + wrong).exitCode())
                    .as(wrong)
                    .isEqualTo(ExitCode.USAGE);
        }
    }

    /** The queue's own window is one day. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aKeyIsForgottenAfterItsWindow() {
        queues.create("verbs-window");
        String send = "send verbs-window hello --key k --key-window 1s";
        JsonNode first = operator.json(send).at("/messages/0/message_id");

        eventually(() ->
                assertThat(operator.json(send).at("/messages/0/message_id")).isNotEqualTo(first));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void takesAMessageThroughAFifoQueue() {
        operator.run("queue create verbs-life.fifo -a VisibilityTimeout=600");

        JsonNode sent = operator.json("send verbs-life.fifo hello --group g --dedup-id once");
        operator.run("send verbs-life.fifo duplicate --group g --dedup-id once");

        assertThat(queues.bodies("verbs-life.fifo")).containsExactly("hello");
        String sequenceNumber = sent.at("/messages/0/sequence_number").asText();
        assertThat(sequenceNumber).containsOnlyDigits();
        String receive = "receive verbs-life.fifo --attempt one --wait 20";
        assertThat(operator.run(receive)).contains("group    g", "sequence " + sequenceNumber);
        assertThat(operator.run(receive)).as("the same attempt again").contains("hello");
        assertThat(operator.execute("send verbs-life.fifo a b --group g --dedup-id x")
                        .exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(operator.execute("bench queue --fifo --groups 1000001").exitCode())
                .isEqualTo(ExitCode.USAGE);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void saysWhatKeepsMessagesBackFromAConsumer() {
        queues.create("verbs-held");
        queues.send("verbs-held", "first", "second");
        operator.run("queue limit verbs-held --rate 1 --per 86400");

        Ended ended = operator.execute("consume verbs-held --idle 1");

        assertThat(ended.out()).isEqualTo("first\n");
        assertThat(ended.err().lines()).endsWith("sluice: the queue is not empty; messages are held back: rate");
        assertThat(ended.exitCode()).isEqualTo(ExitCode.CONDITION);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void consumesWhatIsThereAndStops() {
        queues.create("verbs-consumed");
        operator.run("send verbs-consumed one two three");

        Ended ended = operator.execute("consume verbs-consumed --count 3");

        assertThat(ended.exitCode()).isZero();
        assertThat(ended.out().lines()).containsExactlyInAnyOrder("one", "two", "three");
        assertThat(queues.bodies("verbs-consumed")).isEmpty();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void releasesWithAReasonAtOnceOrLater() {
        queues.create("verbs-released");
        queues.send("verbs-released", "one", "two");
        List<String> receipts = operator.json("receive verbs-released --max 2 --wait 20 --visibility 600")
                .findValuesAsText("receipt");

        JsonNode released = operator.json("release verbs-released " + receipts.get(0), "--reason", "no such customer");
        assertThat(operator.run("release verbs-released " + receipts.get(1) + " --after 1h"))
                .isEqualTo("released\n");

        assertThat(released.path("released").asInt()).isOne();
        JsonNode messages = queues.messages("verbs-released");
        assertThat(messages.findValuesAsText("state")).containsExactly("visible", "in_flight");
        assertThat(messages.at("/0/failed_receives/0/reason").asText()).isEqualTo("no such customer");
        assertThat(Instant.parse(messages.at("/1/due").asText()))
                .isAfterOrEqualTo(
                        Instant.parse(messages.at("/1/last_received").asText()).plus(Duration.ofHours(1)));
        assertThat(operator.execute("release verbs-released", "no receipt").exitCode())
                .isEqualTo(ExitCode.ERROR);
        assertThat(operator.execute("release verbs-released --after soon", receipts.get(0))
                        .exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(operator.execute("release verbs-released").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(operator.execute("release verbs-missing", receipts.get(0)).exitCode())
                .isEqualTo(ExitCode.NOT_FOUND);
    }
}
