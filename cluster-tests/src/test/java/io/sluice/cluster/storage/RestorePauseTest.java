package io.sluice.cluster.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.JsonApi;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.TestHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A restored copy calls nothing outside until an operator lets it. */
@Tag("storage")
final class RestorePauseTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(RestorePauseTest::plan);

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);

    @Test
    void webHooksAndHandlersWaitForTheResume() throws IOException {
        Path backups = cluster.directory().resolve("backups");
        try (TestHandler outside = TestHandler.started(request -> TestHandler.Response.OK)) {
            subscribe(outside);
            operator.run("queue create jobs");
            operator.run("queue pipe create jobs work --url " + outside.url());
            operator.run("backup create " + backups);

            try (Cluster restored = operator.restore(backups.toString(), plan())) {
                Operator ofCopy = new Operator(restored);
                ofCopy.run("topic publish events event");
                ofCopy.run("send jobs job");
                assertThat(ofCopy.run("status")).contains("paused by a restore: all web hooks", "1 of the handlers");
                await().during(Duration.ofSeconds(4)).until(() -> calls(outside).isEmpty());

                ofCopy.run("backup resume");

                await().atMost(Cluster.HEALTHY_WITHIN)
                        .untilAsserted(() -> assertThat(calls(outside)).containsExactlyInAnyOrder("event", "job"));
                assertThat(ofCopy.run("status")).doesNotContain("paused by a restore");
            }
        }
    }

    private void subscribe(TestHandler outside) throws IOException {
        try (SluiceClient client = cluster.client()) {
            client.topics().createTopic("events");
            client.topics().subscribe("events", "http", outside.url(), Map.of("RawMessageDelivery", "true"));
            await().atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> !outside.requests().isEmpty());
            String confirmation = outside.requests().get(0).body();
            client.topics()
                    .confirm(
                            "events",
                            JsonApi.JSON.readTree(confirmation).get("Token").asText());
        }
    }

    private static List<String> calls(TestHandler outside) {
        return outside.requests().stream()
                .map(TestHandler.Request::body)
                .filter(body -> !body.contains("SubscriptionConfirmation"))
                .toList();
    }

    private static ClusterPlan plan() {
        return ClusterPlan.ofOne().with(TestHandler.ALLOWED_NETWORKS, TestHandler.LOOPBACK);
    }
}
