package io.sluice.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.Message;
import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.Requests;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** A call that is repeated with its request id gets the answer of the leader that has died since. */
final class KeptAnswersCheck {
    private static final int QUEUES = 6;

    private KeptAnswersCheck() {}

    static void run(Outage outage) {
        Cluster cluster = outage.cluster();
        Map<String, String> ids = new TreeMap<>();
        Map<String, List<Message>> received = new TreeMap<>();
        for (int i = 0; i < QUEUES; i++) { // more than there are tablets
            String url = cluster.createQueue("request-leader-" + i, Map.of());
            Endpoint endpoint = cluster.endpoints().get(i % 3);
            ids.put(url, Requests.send(endpoint, url, "body", "send-to-" + url.hashCode()));
            received.put(url, endpoint.queues().receiveMessage(receive(url)).getMessagesList());
        }

        Endpoint survivor = cluster.endpoint(outage.survivor());

        outage.begin();

        ids.forEach((url, id) -> {
            assertThat(eventually(() -> Requests.send(survivor, url, "body", "send-to-" + url.hashCode())))
                    .isEqualTo(id);
            assertThat(eventually(
                            () -> survivor.queues().receiveMessage(receive(url)).getMessagesList()))
                    .hasSize(1)
                    .isEqualTo(received.get(url));
            assertThat(eventually(() -> Requests.counters(survivor, url))).containsExactly(0L, 1L, 0L);
        });
    }

    private static ReceiveMessageRequest receive(String url) {
        return Requests.receive(url, 1)
                .setRequestId("receive-of-" + url.hashCode())
                .build();
    }

    private static <R> R eventually(Callable<R> call) {
        return await().atMost(Cluster.HEALTHY_WITHIN).ignoreExceptions().until(call, answer -> true);
    }
}
