package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.CreatePipeRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.SendMessageRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The filter of a queue's pipe, in simulated time. */
final class QueueFilterTest {
    @Test
    void theHandlerGetsWhatPassesAndTheRestIsDeleted() {
        PipeCluster cluster = new PipeCluster(1);
        cluster.createQueue("q", 1);
        CreatePipeRequest.Builder source = PipeCluster.ofQueue("q");
        source.getPipeBuilder().setFilterPolicy("{\"kind\": [\"order\"]}");
        cluster.createPipe(source, "h", handler -> handler.setFormat("lambda"));

        for (String body : List.of("{\"kind\":\"view\"}", "no JSON", "{\"kind\":\"order\"}")) {
            cluster.call(
                    QueueServiceGrpc.getSendMessageMethod(),
                    SendMessageRequest.newBuilder()
                            .setQueueUrl("q")
                            .setMessageBody(body)
                            .build());
        }

        assertThat(cluster.passUntil(() -> cluster.stored("q").isEmpty(), 10_000))
                .isTrue();
        assertThat(cluster.handler("h").processed).containsExactly("{\"kind\":\"order\"}");
        assertThat(cluster.stored("dead-q")).isEmpty();
    }
}
