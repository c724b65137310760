package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.SetQueueAttributesRequest;
import io.sluice.node.command.QueueQuery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pipes without a creator, as an earlier release has stored them, under the policies of their queues. */
final class RefusedPipesTest {
    private final PipeCluster cluster = new PipeCluster(1);

    @BeforeEach
    void checkPolicies() {
        cluster.router.checksPipes = true;
        for (int node = 0; node < 3; node++) {
            cluster.kill(node);
        }
        cluster.createQueue("q", 1);
        cluster.createQueue("far", 0, Map.of("Extensions", "true"));
        cluster.pass(10_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqs:ReceiveMessage", "sqs:DeleteMessage"})
    void aHandlerStopsWithoutUsingUpAttempts(String action) {
        createHandler();
        deny(action, "");
        awaitRefusal(action);
        cluster.send("q", List.of("a", "b"));
        cluster.pass(120_000);
        assertThat(cluster.handler("h").processed).isEmpty();

        awaitRecovery();
        passUntil(() -> cluster.stored("q").isEmpty());
        assertThat(cluster.handler("h").processed).containsExactlyInAnyOrder("a", "b");
        assertThat(cluster.stored("dead-q")).isEmpty();
    }

    @Test
    void aPushStopsWithItsReceives() {
        cluster.push("q", "far");
        deny("sqs:ReceiveMessage", "");
        awaitRefusal("sqs:ReceiveMessage");
        cluster.send("q", List.of("a"));
        cluster.pass(60_000);
        assertThat(cluster.stored("far")).isEmpty();

        awaitRecovery();
        passUntil(() -> cluster.stored("far").size() == 1);
    }

    @Test
    void aPullStopsWithItsSends() {
        cluster.pull("far", "q");
        deny("sqs:SendMessage", "");
        awaitRefusal("sqs:SendMessage");
        cluster.send("far", List.of("a"));
        cluster.pass(60_000);
        assertThat(cluster.stored("q")).isEmpty();

        awaitRecovery();
        passUntil(() -> cluster.stored("q").size() == 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"Bool\": {\"aws:SecureTransport\": \"false\"}}",
                "{\"NotIpAddress\": {\"aws:SourceIp\": \"10.0.0.0/8\"}}",
                "{\"ArnNotEquals\": {\"aws:PrincipalArn\": \"arn:aws:iam::000000000000:user/app\"}}",
                "{\"StringNotEquals\": {\"aws:PrincipalAccount\": \"000000000000\"}}"
            })
    void aDenialWithExceptionsDoesNotStopIt(String condition) {
        deny("sqs:*", ", \"Condition\": " + condition);
        createHandler();
        cluster.send("q", List.of("a"));

        passUntil(() -> !cluster.handler("h").processed.isEmpty());
    }

    @Test
    void aPolicyThatCannotBeReadMakesItWait() {
        cluster.router.failingQueries = QueueQuery.DescribeQueue.class::isInstance;
        createHandler();
        cluster.send("q", List.of("a"));
        awaitRefusal("cannot be read");
        assertThat(cluster.handler("h").processed).isEmpty();

        cluster.router.failingQueries = query -> false;
        passUntil(() -> !cluster.handler("h").processed.isEmpty());
    }

    private void createHandler() {
        cluster.createPipe(PipeCluster.ofQueue("q"), "h", handler -> handler);
    }

    private void deny(String action, String condition) {
        setPolicy("""
                {"Version": "2012-10-17",
                 "Statement": [{"Effect": "Deny", "Principal": "*", "Action": "%s", "Resource": "*"%s}]}
                """.formatted(action, condition));
    }

    private void setPolicy(String policy) {
        cluster.call(
                QueueServiceGrpc.getSetQueueAttributesMethod(),
                SetQueueAttributesRequest.newBuilder()
                        .setQueueUrl("q")
                        .putAttributes("Policy", policy)
                        .build());
    }

    private void awaitRefusal(String text) {
        passUntil(() -> cluster.pipes().getFirst().lastError().contains(text));
    }

    private void awaitRecovery() {
        setPolicy("");
        passUntil(() -> cluster.pipes().getFirst().lastError().isEmpty());
    }

    /** Cached policies age in real time. */
    private void passUntil(BooleanSupplier done) {
        await().pollInSameThread().atMost(Duration.ofSeconds(30)).until(() -> cluster.passUntil(done, 5_000));
    }
}
