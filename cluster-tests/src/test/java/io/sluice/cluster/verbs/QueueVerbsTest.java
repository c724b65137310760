package io.sluice.cluster.verbs;

import static io.sluice.cluster.verbs.QueueFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.JsonApi;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Requests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Tag("api")
final class QueueVerbsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final QueueFixture queues = new QueueFixture(cluster);

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void listsDescribesSetsPurgesAndDeletesQueues() {
        operator.run("queue create verbs-listed-a");
        operator.run("queue create verbs-listed-b");
        queues.send("verbs-listed-a", "purged");

        assertThat(operator.json("queue list").findValuesAsText("name"))
                .containsSequence("verbs-listed-a", "verbs-listed-b");
        assertThat(operator.run("queue list").lines()).containsSequence("verbs-listed-a", "verbs-listed-b");
        operator.run("queue set verbs-listed-a VisibilityTimeout=5");
        assertThat(attribute("verbs-listed-a", "VisibilityTimeout")).isEqualTo("5");

        operator.run("queue purge verbs-listed-a");
        assertThat(queues.bodies("verbs-listed-a")).isEmpty();
        operator.run("queue delete verbs-listed-a");
        eventually(
                () -> assertThat(operator.execute("queue delete verbs-listed-a").exitCode())
                        .isEqualTo(ExitCode.NOT_FOUND));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void readsAnAttributeFromAFile(@TempDir Path directory) throws IOException {
        queues.create("verbs-filed-dead");
        queues.create("verbs-filed");
        String policy = Requests.redrivePolicy("verbs-filed-dead", 7);
        Path file = Files.writeString(directory.resolve("policy.json"), "\uFEFF" + policy + "\n");

        JsonNode set = operator.json("queue set verbs-filed", "RedrivePolicy=@" + file);

        assertThat(set.at("/set/RedrivePolicy").asText()).isEqualTo(policy);
        assertThat(JsonApi.JSON.readTree(attribute("verbs-filed", "RedrivePolicy")))
                .isEqualTo(JsonApi.JSON.readTree(policy));
        assertThat(operator.run("queue sources verbs-filed-dead"))
                .startsWith("NAME")
                .contains("verbs-filed  ");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void tagsAndUntags() {
        queues.create("verbs-tagged");

        operator.run("queue tag verbs-tagged team=blue cost=");
        assertThat(operator.json("queue tags verbs-tagged").path("tags")).hasSize(2);
        operator.run("queue untag verbs-tagged cost unknown");

        assertThat(operator.json("queue tags verbs-tagged").path("tags")).hasToString("{\"team\":\"blue\"}");
        assertThat(operator.run("queue tags verbs-tagged")).startsWith("KEY").containsPattern("team +blue");
        assertThat(operator.execute("queue tag verbs-tagged").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void permitsAndRevokes() {
        queues.create("verbs-permitted");

        operator.run("queue permit verbs-permitted senders --account 111111111111 --action SendMessage");
        operator.run("queue permit verbs-permitted owners --account 222222222222 --action *");
        assertThat(attribute("verbs-permitted", "Policy")).contains("senders", "111111111111", ":SendMessage");
        operator.run("queue revoke verbs-permitted senders");

        assertThat(attribute("verbs-permitted", "Policy"))
                .contains("owners", "222222222222", ":*")
                .doesNotContain("senders", "111111111111");
        assertThat(operator.execute("queue permit verbs-permitted nobody").exitCode())
                .isEqualTo(ExitCode.USAGE);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void pausesAndResumesAQueue() {
        queues.create("verbs-paused");
        queues.send("verbs-paused", "waiting");
        assertThat(operator.run("queue delivery verbs-paused"))
                .contains("not paused", "limits: no rate limit, no in-flight limit")
                .doesNotContain("held back");

        assertThat(operator.run("queue pause verbs-paused")).contains("paused");
        String since = operator.json("queue delivery verbs-paused")
                .path("paused_since")
                .asText();
        assertThat(operator.run("queue delivery verbs-paused"))
                .contains("paused since " + Instant.parse(since), "held back by: paused");
        assertThat(operator.run("receive verbs-paused")).contains("no messages", "held back by: paused");

        assertThat(operator.json("queue resume verbs-paused").path("delivery").asText())
                .isEqualTo("resumed");
        assertThat(operator.json("queue delivery verbs-paused").path("paused")).hasToString("false");
        assertThat(operator.run("receive verbs-paused --wait 20")).contains("waiting");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void limitsAQueueUntilTheLimitsAreRemoved() {
        queues.create("verbs-limited");
        queues.send("verbs-limited", "first", "second");
        String limits = "limits: 2 messages per 86400 s, 3 in flight";

        assertThat(operator.run("queue limit verbs-limited --rate 2 --per 86400 --in-flight 3"))
                .contains(limits);
        assertThat(operator.json("receive verbs-limited --max 10 --wait 20").path("messages"))
                .hasSize(1);

        JsonNode delivery = operator.json("queue delivery verbs-limited");
        assertThat(delivery.path("rate").asInt()).isEqualTo(2);
        assertThat(delivery.path("per_seconds").asInt()).isEqualTo(86_400);
        assertThat(delivery.path("in_flight").asInt()).isEqualTo(3);
        assertThat(operator.run("queue delivery verbs-limited"))
                .contains(
                        limits,
                        "held back by: rate, next message at "
                                + delivery.path("next").asText());

        assertThat(operator.run("queue limit verbs-limited")).contains("limits: no rate limit, no in-flight limit");
        assertThat(operator.json("receive verbs-limited --wait 20").path("messages"))
                .hasSize(1);
    }

    private String attribute(String queue, String name) {
        return operator.json("queue describe " + queue)
                .path("attributes")
                .path(name)
                .asText();
    }
}
