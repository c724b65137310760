package io.sluice.cluster.harness;

import io.sluice.client.HttpHandler;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three nodes that may call handlers on loopback, and a client. */
public abstract class HandlerCluster {
    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> ClusterPlan.ofThree().with(TestHandler.ALLOWED_NETWORKS, TestHandler.LOOPBACK));

    protected static final String PIPE = "p";

    protected final Cluster cluster = CLUSTER.get();
    protected final SluiceClient client = cluster.client();

    @AfterEach
    void closeClient() {
        client.close();
    }

    protected static ConditionFactory eventually() {
        return Awaitility.await()
                .atMost(Cluster.HEALTHY_WITHIN.multipliedBy(2))
                .ignoreExceptionsInstanceOf(SluiceException.class);
    }

    /** Creates a queue whose messages go to NAME-dead after one failure. */
    protected void createWithDeadLetters(String name, int visibilitySeconds) {
        client.queues().createQueue(name + "-dead");
        String arn =
                client.queues().attributes(name + "-dead", List.of("QueueArn")).get("QueueArn");
        cluster.createQueue(
                name,
                Map.of(
                        "VisibilityTimeout",
                        Integer.toString(visibilitySeconds),
                        "RedrivePolicy",
                        "{\"deadLetterTargetArn\": \"" + arn + "\", \"maxReceiveCount\": 1}"));
    }

    protected void pipe(String queue, HttpHandler handler) {
        client.pipes().create(PipeClient.Source.ofQueue(queue), PipeClient.Definition.toHandler(PIPE, handler));
    }

    protected void sendNumbers(String queue, int count) {
        for (int from = 0; from < count; from += 10) {
            var unused = client.queues()
                    .sendBatch(
                            queue,
                            IntStream.range(from, Math.min(count, from + 10))
                                    .mapToObj(number -> OutgoingMessage.of(Integer.toString(number)))
                                    .toList());
        }
    }

    /** Waiting and in flight. */
    protected int depth(String queue) {
        return Topics.depth(client, queue);
    }

    protected void awaitEmpty(String queue) {
        eventually().until(() -> depth(queue) == 0);
    }

    protected String lastError(PipeClient.Source source) {
        return client.pipes().list(source).get(0).lastError();
    }

    /** The bodies of so many dead letters, each with the reason of its last failure. */
    protected List<String> awaitDeadLetters(String queue, int count) {
        awaitEmpty(queue);
        eventually().until(() -> depth(queue + "-dead") >= count);
        return Topics.drain(client, queue + "-dead").stream()
                .map(dead -> dead.body() + ": "
                        + Objects.requireNonNull(dead.deadLetter()).reason())
                .toList();
    }
}
