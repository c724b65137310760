package io.sluice.cluster.outputs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.api.v1.ChangeMessageVisibilityRequest;
import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.DiscardMessagesRequest;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.SearchMessagesRequest;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.JsonApi;
import io.sluice.cluster.harness.Refusal;
import io.sluice.cluster.harness.Requests;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Retry policies, rejections and first ids as callers see them. */
@Tag("api")
final class FailureRulesTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final Endpoint node = cluster.endpoints().getFirst();
    private final JsonApi api = new JsonApi(cluster);

    @Test
    void aReleasedMessageWaitsAndThenWakesALongPoll() throws Exception {
        String url = cluster.createQueue(
                "retry-waits", Map.of("RetryPolicy", "{ \"maxSeconds\": \"2\", \"minSeconds\": 2 }"));
        Requests.send(node, url, "order");
        Requests.hide(node, url, Requests.receiveNow(node, url).getFirst().getReceiptHandle(), 0);

        assertThat(node.queues(Cluster.HEALTHY_WITHIN)
                        .receiveMessage(Requests.receive(url, 20).build())
                        .getMessagesList())
                .hasSize(1);

        JsonNode shown =
                api.call("Queue/BrowseMessages", "{queueUrl: 'retry-waits'}").at("/messages/0");
        assertThat(shown.at("/lastReceivedMillis").asLong()
                        - shown.at("/failedReceives/0/failedTimestamp").asLong())
                .isGreaterThanOrEqualTo(2_000);
        assertThat(Requests.attributes(node, url)).containsEntry("RetryPolicy", "{\"minSeconds\":2,\"maxSeconds\":2}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5                                        | a JSON object
            {"minSeconds":5}                         | exactly two members
            {"minSeconds":5,"maxSeconds":9,"base":2} | exactly two members
            {"minSeconds":0,"maxSeconds":9}          | minSeconds must be a whole number from 1
            {"minSeconds":1.5,"maxSeconds":9}        | minSeconds must be a whole number
            {"minSeconds":5,"maxSeconds":4}          | maxSeconds must be a whole number from 5
            {"minSeconds":5,"maxSeconds":43201}      | to 43200
            """)
    void anInvalidPolicyIsRefusedWithItsCause(String policy, String cause) {
        var request = CreateQueueRequest.newBuilder()
                .setQueueName("retry-invalid")
                .putAttributes("RetryPolicy", policy)
                .build();
        assertThat(Refusal.of(() -> node.queues().createQueue(request)).text()).contains("RetryPolicy", cause);
    }

    @Test
    void aRejectedMessageIsSelectedByItsCauseAndKeepsItsFirstId() throws Exception {
        cluster.createQueue("reject-dead", Map.of());
        String url =
                cluster.createQueue("reject-orders", Map.of("RedrivePolicy", Requests.redrivePolicy("reject-dead", 5)));
        String id = Requests.send(node, url, "order");
        assertThat(Requests.receiveNow(node, url))
                .hasSize(1)
                .allSatisfy(message -> assertThat(message.getFirstMessageId()).isEmpty())
                .allSatisfy(message -> reject(url, message));
        await().atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> Requests.counters(node, "reject-dead").getFirst() == 1);

        assertThat(api.call("Queue/ListDeadLetterGroups", "{queueUrl: 'reject-dead'}")
                        .at("/groups/0/reason")
                        .asText())
                .isEqualTo("no address in order #");
        api.call(
                "Queue/RedriveDeadLetters",
                "{queueUrl: 'reject-dead',"
                        + " selection: {reasons: ['no address in order #'], expression: 'reason.endsWith(\"17\")'}}");

        Message again = node.queues(Cluster.HEALTHY_WITHIN)
                .receiveMessage(Requests.receive(url, 20).build())
                .getMessages(0);
        assertThat(again.getFirstMessageId()).isEqualTo(id).isNotEqualTo(again.getMessageId());
        assertThat(again.getAttributesMap().keySet())
                .as("All has only AWS's names")
                .noneMatch(name -> name.startsWith("sluice."));
    }

    private void reject(String url, Message message) {
        var unused = node.queues()
                .changeMessageVisibility(ChangeMessageVisibilityRequest.newBuilder()
                        .setQueueUrl(url)
                        .setReceiptHandle(message.getReceiptHandle())
                        .setVisibilityTimeout(0)
                        .setReject(true)
                        .setReason("no address in order 17")
                        .build());
    }

    @Test
    void aDeletionTakesNoMessageThatFailedAfterTheCount() throws Exception {
        String url = cluster.createQueue("failed-later", Map.of());
        Requests.send(node, url, "poison");
        Requests.hide(node, url, Requests.receiveNow(node, url).getFirst().getReceiptHandle(), 0);
        Requests.send(node, url, "healthy");
        var search = SearchMessagesRequest.newBuilder()
                .setQueueUrl(url)
                .setExpression("receives >= 1")
                .build();
        var counted = node.queues().searchMessages(search);
        // A receive in the same millisecond would count as earlier.
        await().until(() -> node.queues().searchMessages(search).getAtMillis() > counted.getAtMillis());
        Requests.receiveNow(node, url).forEach(message -> Requests.hide(node, url, message.getReceiptHandle(), 0));
        assertThat(node.queues().searchMessages(search).getMessagesCount()).isEqualTo(2);

        var discard = DiscardMessagesRequest.newBuilder().setQueueUrl(url);
        discard.getSelectionBuilder()
                .setExpression("state == 'visible'")
                .getFilterBuilder()
                .setAsOfMillis(counted.getAtMillis());
        assertThat(Refusal.of(() -> node.queues().discardMessages(discard.build()))
                        .text())
                .contains("cannot select by state");
        discard.getSelectionBuilder().setExpression(search.getExpression());
        var unused = node.queues().discardMessages(discard.build());

        await().atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> Requests.counters(node, url).getFirst() < 2);
        assertThat(Requests.receiveNow(node, url)).extracting(Message::getBody).containsExactly("healthy");
    }
}
