package io.sluice.cluster.verbs;

import static io.sluice.cluster.verbs.QueueFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.BrowseOptions;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.QueueClient;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.SluiceClient;
import io.sluice.client.VisibilityChange;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Requests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The verbs {@code dead} and {@code move}. */
@Tag("api")
final class DeadVerbsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final QueueFixture queues = new QueueFixture(cluster);

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void listsAndCountsDeadLettersByWhatTheyDiedOf() {
        String dead = "verbs-orders-dead";
        queues.create(dead);
        queues.createSource("verbs-orders", dead);
        String timedOut = failOnce("verbs-orders", dead, "timeout", "a").get(0);
        List<String> declined = failOnce("verbs-orders", dead, "card", "b", "c");

        JsonNode page = operator.json("dead list " + dead + " --reason card --max 1");
        assertThat(page.findValuesAsText("message_id")).containsExactly(declined.get(0));
        JsonNode story = page.at("/messages/0/dead_letter");
        assertThat(story.path("reason").asText()).isEqualTo("card");
        assertThat(story.path("source_queue").asText()).isEqualTo("verbs-orders");
        assertThat(story.at("/failed_receives/0/consumer").asText()).isEqualTo("worker");
        String died = story.path("died").asText();
        assertThat(operator.run("dead list " + dead))
                .containsPattern("^MESSAGE +REASON +SOURCE +DEAD SINCE")
                .containsPattern(timedOut + " +timeout +verbs-orders ")
                .containsPattern(declined.get(0) + " +card +verbs-orders +" + died);
        assertThat(listed(dead, "--reason card --cursor " + page.path("cursor").asText()))
                .containsExactly(declined.get(1));
        assertThat(listed(dead, "--where body=='a'")).containsExactly(timedOut);
        assertThat(listed(dead, "--source verbs-bills")).isEmpty();

        JsonNode counts = operator.json("dead groups " + dead).path("groups");
        assertThat(counts.findValuesAsText("reason")).containsExactly("card", "timeout");
        assertThat(counts.findValuesAsText("count")).containsExactly("2", "1");
        assertThat(counts.at("/0/message_ids")).map(JsonNode::asText).isEqualTo(declined);
        assertThat(operator.run("dead groups " + dead + " --id " + declined.get(0)))
                .startsWith("COUNT")
                .containsPattern("1 +card +verbs-orders +" + died)
                .doesNotContain("timeout");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void redrivesWhatEveryOptionSelectsAndTakesThatBack() {
        String dead = "verbs-redriven-dead";
        queues.create(dead);
        queues.create("verbs-redriven-again");
        queues.createSource("verbs-redriven", dead);
        queues.createSource("verbs-redriven-other", dead);
        // Each option alone keeps one message back.
        List<String> ids = new ArrayList<>(failOnce("verbs-redriven", dead, "card", "selected", "x"));
        ids.addAll(failOnce("verbs-redriven", dead, "timeout", "other-reason"));
        ids.addAll(failOnce("verbs-redriven-other", dead, "card", "other-source"));
        failOnce("verbs-redriven", dead, "card", "other-id");
        String redrive = "dead redrive " + dead + " --reason card --source verbs-redriven --where size>1 --id "
                + String.join(" --id ", ids);

        assertThat(operator.run(redrive + " --dry-run")).containsPattern("\n1 +card +verbs-redriven ");
        assertThat(operator.json("move list " + dead).required("moves")).isEmpty();

        String handle = operator.json(redrive + " --to verbs-redriven-again --rate 9")
                .path("redrive_handle")
                .asText();
        eventually(() -> assertThat(newestMove(dead).path("status").asText()).isEqualTo("COMPLETED"));
        assertThat(newestMove(dead).path("messages_per_second").asInt()).isEqualTo(9);
        assertThat(queues.bodies("verbs-redriven-again")).containsExactly("selected");
        assertThat(queues.bodies(dead)).containsExactly("x", "other-reason", "other-source", "other-id");

        Operator.Ended undone = operator.execute("dead undo " + handle);
        assertThat(undone.exitCode()).isZero();
        assertThat(undone.out()).hasLineCount(1).isNotBlank();
        assertThat(queues.bodies(dead)).hasSize(5).contains("selected");
        assertThat(queues.bodies("verbs-redriven-again")).isEmpty();
        Operator.Ended again = operator.execute("dead undo " + handle);
        assertThat(again.err()).contains("0 of 1 messages returned");
        assertThat(again.exitCode()).isEqualTo(4);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void rejectedMessagesAreSelectedByTheirMaskedReason() {
        String dead = "verbs-rejected-dead";
        queues.create(dead);
        cluster.createQueue("verbs-rejected", Map.of("RedrivePolicy", Requests.redrivePolicy(dead, 100)));
        for (String reason : List.of("order 17 timed out", "order 18 timed out", "no address")) {
            queues.send("verbs-rejected", reason);
            String receipt =
                    operator.json("receive verbs-rejected").findValue("receipt").asText();
            operator.json("release verbs-rejected " + receipt + " --reject", "--reason", reason);
        }
        eventually(() -> assertThat(queues.bodies(dead)).hasSize(3));

        String masked =
                operator.json("dead groups " + dead).at("/groups/0/reason").asText();

        assertThat(masked).isEqualTo("order # timed out");
        assertThat(operator.json("dead list " + dead, "--reason", masked).findValues("body"))
                .hasSize(2);
        assertThat(listed(dead, "--where reason.startsWith('no')")).hasSize(1);
        operator.json("dead redrive " + dead, "--reason", masked);
        eventually(() -> assertThat(queues.bodies(dead)).containsExactly("no address"));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void startsListsAndCancelsAMove() {
        String dead = "verbs-moved-dead";
        queues.create(dead);
        queues.createSource("verbs-moved", dead);
        // So many that the move, at one a second, runs until it is cancelled.
        queues.sendDeadLetters("verbs-moved", dead, 200);

        String handle = operator.json("move start " + Requests.arn(dead) + " --rate 1")
                .path("task_handle")
                .asText();

        assertThat(operator.run("move list " + dead)).startsWith("STATUS").contains("RUNNING", "sources", handle);
        assertThat(newestMove(dead).path("messages_per_second").asInt()).isOne();
        eventually(() -> assertThat(newestMove(dead).path("moved").asInt()).isPositive());
        assertThat(queues.bodies("verbs-moved")).isNotEmpty();
        assertThat(operator.run("move cancel " + handle)).containsPattern("cancelled after [1-9]\\d* messages");
        eventually(() -> assertThat(newestMove(dead).path("status").asText()).isEqualTo("CANCELLED"));

        operator.run("queue delete " + dead);
        for (String verb : List.of("move cancel ", "dead undo ")) {
            eventually(() -> assertThat(operator.execute(verb + handle).exitCode())
                    .as(verb)
                    .isEqualTo(ExitCode.NOT_FOUND));
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void mistakesHaveTheirExitCodes() {
        for (String words : List.of("dead list verbs-missing", "dead redrive verbs-missing")) {
            assertThat(operator.execute(words).exitCode()).as(words).isEqualTo(ExitCode.NOT_FOUND);
        }
        for (String words : List.of("dead undo no-handle", "move cancel no-handle")) {
            assertThat(operator.execute(words).exitCode()).as(words).isEqualTo(ExitCode.ERROR);
        }
        for (String words : List.of("dead", "move", "dead redrive verbs-missing --rate fast")) {
            assertThat(operator.execute(words).exitCode()).as(words).isEqualTo(ExitCode.USAGE);
        }
    }

    /** Makes dead letters of the bodies, in their order, and returns their ids. */
    private List<String> failOnce(String source, String dead, String reason, String... bodies) {
        List<String> ids = new ArrayList<>();
        try (SluiceClient client = cluster.client()) {
            QueueClient calls = client.queues();
            for (String body : bodies) {
                String id = calls.send(source, OutgoingMessage.of(body)).messageId();
                ReceiveOptions receive = ReceiveOptions.upTo(1).withConsumer("worker");
                String receipt = calls.receive(source, receive.withWait(Duration.ofSeconds(20)))
                        .get(0)
                        .receipt();
                calls.changeVisibility(source, new VisibilityChange(receipt, Duration.ZERO, reason));
                eventually(() -> {
                    assertThat(calls.receive(source, receive)).isEmpty();
                    assertThat(calls.browse(dead, BrowseOptions.upTo(10)).messages())
                            .anyMatch(message -> message.messageId().equals(id));
                });
                ids.add(id);
            }
        }
        return ids;
    }

    private List<String> listed(String dead, String options) {
        return operator.json("dead list " + dead + " " + options).findValuesAsText("message_id");
    }

    private JsonNode newestMove(String dead) {
        return operator.json("move list " + dead).at("/moves/0");
    }
}
