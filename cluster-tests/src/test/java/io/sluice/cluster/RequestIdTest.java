package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.api.v1.Message;
import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.Requests;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A call that is repeated with its request id acts once and gets the first answer. */
@Tag("api")
final class RequestIdTest {

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    @Test
    void aRepeatedSendMakesOneMessageThroughWhateverNode() {
        Cluster cluster = CLUSTER.get();
        String url = cluster.createQueue("request-send", Map.of());
        String id = Requests.send(cluster.endpoints().get(0), url, "body", "send-1");

        for (Endpoint endpoint : cluster.endpoints()) {
            assertThat(Requests.send(endpoint, url, "body", "send-1")).isEqualTo(id);
        }
        assertThat(Requests.counters(cluster.endpoints().get(1), url)).containsExactly(1L, 0L, 0L);
    }

    @Test
    void aRepeatedReceiveGetsTheSameMessagesAndReceipts() {
        Cluster cluster = CLUSTER.get();
        String url = cluster.createQueue("request-receive", Map.of());
        for (int i = 0; i < 5; i++) {
            Requests.send(cluster.endpoints().get(0), url, "body " + i);
        }
        ReceiveMessageRequest request =
                Requests.receive(url, 1).setRequestId("receive-1").build();
        List<Message> first =
                cluster.endpoints().get(0).queues().receiveMessage(request).getMessagesList();

        for (Endpoint endpoint : cluster.endpoints()) {
            assertThat(endpoint.queues().receiveMessage(request).getMessagesList())
                    .isNotEmpty()
                    .isEqualTo(first);
        }
    }

    @Test
    void theSameIdWithOtherContentIsRefusedByName() {
        Cluster cluster = CLUSTER.get();
        String url = cluster.createQueue("request-reused", Map.of());
        Requests.send(cluster.endpoints().get(0), url, "first", "send-1");

        for (Endpoint endpoint : cluster.endpoints()) {
            assertThatThrownBy(() -> Requests.send(endpoint, url, "second", "send-1"))
                    .hasMessageContaining("already used for a request with other content");
        }
        assertThat(Requests.counters(cluster.endpoints().get(1), url)).containsExactly(1L, 0L, 0L);
    }
}
