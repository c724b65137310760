package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.api.v1.SendMessageBatchRequest;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.SetPipePausedRequest;
import io.sluice.api.v1.SetQueueAttributesRequest;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Links whose other end is away, full, or refuses a message, in simulated time. */
final class LinkOutageTest {
    private static final Map<String, String> EXTENDED = Map.of("Extensions", "true");

    private final PipeCluster cluster = new PipeCluster(1);

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aPushThatIsCutForTwentyMinutesUsesUpNoAttempt(SimulatedRemote.Outage outage) {
        cluster.createQueue("out", 1);
        cluster.createQueue("far", 0, EXTENDED);
        cluster.push("out", "far");
        cluster.remote.outage = outage;
        cluster.send("out", texts(50));

        cluster.pass(20 * 60_000);
        assertThat(cluster.pipes().get(0).lastError()).startsWith("far:far ");
        cluster.remote.outage = SimulatedRemote.Outage.NONE;

        assertThat(cluster.passUntil(() -> cluster.stored("out").isEmpty(), 30_000))
                .isTrue();
        assertThat(cluster.stored("far")).containsExactlyInAnyOrderElementsOf(texts(50));
    }

    @Test
    void aPullIntoAFullQueueKeepsItsMessagesAndReceivesNoMore() {
        cluster.createQueue("far", 1);
        cluster.createQueue("in", 0, Map.of("MaximumMessages", "1"));
        cluster.send("in", List.of("first k"));
        cluster.send("far", texts(50));
        cluster.pull("far", "in");

        cluster.pass(10 * 60_000);
        assertThat(cluster.remote.receives).isEqualTo(1);
        cluster.call(
                QueueServiceGrpc.getSetQueueAttributesMethod(),
                SetQueueAttributesRequest.newBuilder()
                        .setQueueUrl("in")
                        .putAttributes("MaximumMessages", "0")
                        .build());

        assertThat(cluster.passUntil(() -> cluster.stored("far").isEmpty(), 30_000))
                .isTrue();
        assertThat(cluster.stored("in")).hasSize(51);
    }

    @Test
    void aPausedPullGivesItsMessagesBack() {
        cluster.createQueue("far", 0);
        cluster.createQueue("in", 0, Map.of("MaximumMessages", "1"));
        cluster.send("in", List.of("first k"));
        cluster.send("far", texts(5));
        cluster.pull("far", "in");
        cluster.pass(10_000);

        cluster.call(
                ConsumerGroupServiceGrpc.getSetPipePausedMethod(),
                SetPipePausedRequest.newBuilder()
                        .setSourceQueueName("in")
                        .setPipeName("link")
                        .setPaused(true)
                        .build());
        cluster.pass(3_000);

        var receive = ReceiveMessageRequest.newBuilder().setQueueUrl("far").setMaxNumberOfMessages(10);
        assertThat(cluster.call(QueueServiceGrpc.getReceiveMessageMethod(), receive.build())
                        .getMessagesList())
                .hasSize(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAMessageThatTheTargetRejectsBecomesADeadLetter(boolean pulls) {
        cluster.createQueue("from.fifo", 5);
        cluster.createQueue("to.fifo", 0, Map.of("Extensions", "true", "MaximumMessageSize", "1024"));
        String large = "x".repeat(2_000);
        var request = SendMessageBatchRequest.newBuilder().setQueueUrl("from.fifo");
        for (String body : List.of("a", large, "b", "c")) {
            request.addEntriesBuilder()
                    .setId("e" + request.getEntriesCount())
                    .setMessageBody(body)
                    .setMessageGroupId("k");
        }
        cluster.call(QueueServiceGrpc.getSendMessageBatchMethod(), request.build());

        if (pulls) {
            cluster.pull("from.fifo", "to.fifo");
        } else {
            cluster.push("from.fifo", "to.fifo");
        }

        assertThat(cluster.passUntil(() -> cluster.stored("from.fifo").isEmpty(), 600_000))
                .isTrue();
        cluster.pass(5_000);
        assertThat(cluster.stored("to.fifo")).containsExactly("a", "b", "c");
        assertThat(cluster.stored("dead-from.fifo")).containsExactly(large);
    }

    @ParameterizedTest
    @CsvSource({"InvalidAttributeValue, 0", "UnheardOfError, 5"})
    void anotherServerMayRejectAMessageWithItsOwnCode(String code, int others) {
        cluster.createQueue("out", 1);
        cluster.createQueue("far", 0, Map.of("Extensions", "true", "MaximumMessageSize", "1024"));
        cluster.remote.wording = response -> response.replace("InvalidParameterValue", code);
        String large = "x".repeat(2_000);
        cluster.call(
                QueueServiceGrpc.getSendMessageMethod(),
                SendMessageRequest.newBuilder()
                        .setQueueUrl("out")
                        .setMessageBody(large)
                        .build());
        cluster.send("out", texts(others));

        cluster.push("out", "far");

        assertThat(cluster.passUntil(() -> cluster.stored("dead-out").equals(List.of(large)), 600_000))
                .isTrue();
        assertThat(cluster.stored("far")).hasSize(others);
    }

    @Test
    void anErrorWhileTheQueueIsLookedUpBlamesNoMessage() {
        cluster.createQueue("out", 1);
        cluster.createQueue("far", 0, EXTENDED);
        cluster.push("out", "far");
        cluster.remote.replaced.put("GetQueueUrl", Map.entry(400, "{\"__type\": \"InvalidParameterValue\"}"));
        cluster.send("out", texts(20));

        cluster.pass(5 * 60_000);

        assertThat(cluster.stored("out")).hasSize(20);
        assertThat(cluster.stored("dead-out")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"InternalError, false", "AccessDenied, true"})
    void deletionsThatFailAreShownAndStopNoPull(String code, boolean senderFault) {
        cluster.createQueue("far", 0);
        cluster.createQueue("in", 0);
        cluster.send("far", texts(200));
        String failed = "{\"Failed\": [{\"Id\": \"0\", \"Code\": \"%s\", \"SenderFault\": %s}]}";
        cluster.remote.replaced.put("DeleteMessageBatch", Map.entry(200, failed.formatted(code, senderFault)));

        cluster.pull("far", "in");
        cluster.pass(115_000);

        assertThat(cluster.stored("in")).containsExactlyInAnyOrderElementsOf(texts(200));
        assertThat(cluster.pipes().get(0).lastError()).contains(code);
    }

    @Test
    void aLinkThatCannotWorkIsRefused() {
        cluster.createQueue("own", 0, EXTENDED);
        cluster.createQueue("strict", 0);

        assertThatThrownBy(() -> cluster.pull("own", "own")).hasMessageContaining("far:own is the link's own queue");
        assertThatThrownBy(() -> cluster.push("own", "strict")).hasMessageContaining("needs Extensions=true");
        assertThatThrownBy(() -> cluster.push("own", "typo")).hasMessageContaining("QueueDoesNotExist");
        assertThatThrownBy(() -> cluster.push("own", "other.fifo")).hasMessageContaining("both FIFO or both standard");
        assertThat(cluster.pipes()).isEmpty();
    }

    private static List<String> texts(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> "text " + number + " k")
                .toList();
    }
}
