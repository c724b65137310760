package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.Message;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.api.v1.SendMessageBatchRequest;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.SetQueueAttributesRequest;
import io.sluice.node.model.Format;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a link's target stores, and when it takes a message for one that it has, in simulated time. */
final class LinkCopiesTest {
    private static final Map<String, String> EXTENDED = Map.of("Extensions", "true");
    private static final String KEY = "sluice.idempotencyKey";

    private final PipeCluster cluster = new PipeCluster(1);

    @ParameterizedTest
    @CsvSource({"'', 15", "'', 16", ".fifo, 15", ".fifo, 16"})
    void messagesWithOneIdAreAllStoredEvenIfTheirBodiesAreEqual(String suffix, int format) {
        cluster.router.format = format;
        cluster.createQueue("from" + suffix, 0);
        cluster.createQueue("to" + suffix, 0);
        cluster.remote.wording = response -> response.replaceAll("(\"MessageId\":\")[^\"]+", "$1same");
        List<String> bodies = List.of("open", "shut", "open");
        for (int i = 0; i < bodies.size(); i++) {
            send(message("from" + suffix, bodies.get(i)).setMessageDeduplicationId(suffix.isEmpty() ? "" : "d" + i));
            cluster.pass(10);
        }

        link(true, suffix);

        assertThat(cluster.stored("to" + suffix)).isEqualTo(bodies);
    }

    @ParameterizedTest
    @CsvSource({"15, false", "16, false", "15, true"})
    void aPushedMessageIsStoredThoughAnotherHasItsIdAsAKey(int format, boolean oldTarget) {
        cluster.router.format = format;
        createQueues("");
        if (oldTarget) {
            cluster.remote.reading = LinkCopiesTest::withUnknownTerms;
        }
        String id = send(message("from", "mine"));
        send(message("to", "another").setIdempotencyKey(id));

        link(false, "");

        assertThat(cluster.stored("to")).containsExactly("another", "mine");
    }

    @Test
    void aMessageWhoseKeysAreAllTakenBecomesADeadLetter() {
        cluster.createQueue("from", 2);
        cluster.createQueue("to", 0, EXTENDED);
        cluster.remote.replaced.put(
                "SendMessageBatch",
                Map.entry(200, "{\"Failed\": [{\"Id\": \"0\", \"Code\": \"IdempotentParameterMismatch\"}]}"));
        send(message("from", "kept"));

        link(false, "");
        cluster.pass(5_000);

        assertThat(cluster.stored("dead-from")).containsExactly("kept");
    }

    @ParameterizedTest
    @CsvSource({
        "true, '', 15", "true, '', 16", "true, .fifo, 15", "true, .fifo, 16",
        "false, '', 15", "false, '', 16", "false, .fifo, 15", "false, .fifo, 16"
    })
    void whatAnEarlierReleaseHasCopiedIsNotStoredAgain(boolean pulls, String suffix, int format) {
        cluster.router.format = format;
        createQueues(suffix);
        String id = send(message("from" + suffix, "copied").setTimeToLiveSeconds(3_600));
        SendMessageRequest.Builder copy = message("to" + suffix, "copied");
        copy = suffix.isEmpty() ? copy.setDelaySeconds(0) : copy.setMessageDeduplicationId(id);
        send(pulls ? copy.setIdempotencyKey(id) : copy.putMessageAttributes(KEY, text(id)));
        cluster.pass(6 * 60_000); // a FIFO queue forgets its deduplication ids

        link(pulls, suffix);

        assertThat(cluster.stored("to" + suffix)).containsExactly("copied");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyFromBeforeTheFormatWasRaisedIsNotStoredAgain(boolean idIsTaken) {
        cluster.router.format = Format.LOWEST_SERVED;
        cluster.createQueue("from", 0);
        cluster.createQueue("to", 0);
        String id = send(message("from", "copied").setTimeToLiveSeconds(3_600));
        send(message("to", "another").setIdempotencyKey(idIsTaken ? id : "other"));
        cluster.remote.replaced.put(
                "DeleteMessageBatch", Map.entry(200, "{\"Failed\": [{\"Id\": \"0\", \"Code\": \"InternalError\"}]}"));
        cluster.pull("from", "to");
        cluster.pass(70_000);

        cluster.router.format = Format.NEWEST;
        cluster.remote.replaced.clear();

        awaitEmpty("from");
        assertThat(cluster.stored("to")).containsExactlyInAnyOrder("another", "copied");
    }

    @Test
    void aTargetOfAnEarlierReleaseGetsEachMessageOnceWithoutAFailedAttempt() {
        cluster.createQueue("from.fifo", 1);
        cluster.createQueue("to.fifo", 0, EXTENDED);
        cluster.remote.reading = LinkCopiesTest::withUnknownTerms;
        cluster.send("from.fifo", List.of("a k", "b k", "c k"));

        link(false, ".fifo");

        assertThat(cluster.stored("to.fifo")).containsExactly("a k", "b k", "c k");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyHasOnlyItsOwnAttributesAndCanBeSentAgainWithThem(boolean pulls) {
        createQueues("");
        SendMessageRequest.Builder original = message("from", "reading");
        IntStream.range(0, 10).forEach(number -> original.putMessageAttributes("a" + number, text("v")));
        send(original);
        link(pulls, "");

        Message copy = receive("to");
        send(message("to", copy.getBody()).setDelaySeconds(0).putAllMessageAttributes(copy.getMessageAttributesMap()));

        assertThat(copy.getMessageAttributesMap()).isEqualTo(original.getMessageAttributesMap());
        assertThat(cluster.stored("to")).hasSize(2);
    }

    @Test
    void aMessageOfTheLargestSizeIsPushed() {
        createQueues("");
        send(message("from", "x".repeat(1 << 20)));

        link(false, "");

        assertThat(cluster.stored("to")).hasSize(1);
    }

    /** Earlier releases stored the attribute with every message. A copy still keeps it in such a queue. */
    @Test
    void aKeyThatIsStoredWithAMessageIsNotReturned() {
        cluster.createQueue("plain", 0);
        SendMessageBatchRequest.Builder batch =
                SendMessageBatchRequest.newBuilder().setQueueUrl("plain");
        batch.addEntriesBuilder()
                .setId("copy")
                .setMessageBody("payment")
                .setIdempotencyKey("id")
                .putMessageAttributes(KEY, text("invoice-7"))
                .putMessageSystemAttributes("sluice.copyKey", text("digest"));
        cluster.call(QueueServiceGrpc.getSendMessageBatchMethod(), batch.build());

        Message received = receive("plain");

        assertThat(received.getMessageAttributesMap()).isEmpty();
        assertThat(received.getMd5OfMessageAttributes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, ''", "true, .fifo", "false, ''", "false, .fifo"})
    void aCopyExpiresWhenItsOriginalWouldHaveThoughTheTargetWasFull(boolean pulls, String suffix) {
        cluster.createQueue("from" + suffix, 0);
        cluster.createQueue("to" + suffix, 0, Map.of("Extensions", "true", "MaximumMessages", "1"));
        send(message("to" + suffix, "first"));
        send(message("from" + suffix, "offer").setTimeToLiveSeconds(100));
        startLink(pulls, suffix);
        cluster.pass(60_000);
        cluster.call(
                QueueServiceGrpc.getSetQueueAttributesMethod(),
                SetQueueAttributesRequest.newBuilder()
                        .setQueueUrl("to" + suffix)
                        .putAttributes("MaximumMessages", "0")
                        .build());

        cluster.pass(35_000);
        assertThat(visible("to" + suffix)).containsExactlyInAnyOrder("first", "offer");
        cluster.pass(10_000);
        assertThat(visible("to" + suffix)).containsExactly("first");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyKeepsItsPriority(boolean pulls) {
        createQueues("");
        send(message("from", "urgent").setPriority(9));

        link(pulls, "");

        assertThat(receive("to").getAttributesMap()).containsEntry("sluice.priority", "9");
    }

    @Test
    void aTargetWithoutPrioritiesAndWithAShortRetentionTakesEveryMessage() {
        cluster.createQueue("from", 1, EXTENDED);
        cluster.createQueue("to", 0, Map.of("MessageRetentionPeriod", "600"));
        send(message("from", "urgent").setPriority(9).setTimeToLiveSeconds(3_600));

        link(true, "");

        assertThat(cluster.stored("to")).containsExactly("urgent");
    }

    @Test
    void aDeadLetterDoesNotGetItsLifetimeBack() {
        cluster.createQueue("offers", 1, Map.of("Extensions", "true", "DeadLetterExpired", "true"));
        cluster.createQueue("to", 0, EXTENDED);
        send(message("offers", "late").putMessageAttributes("sluice.timeToLive", text("5")));
        cluster.pass(6_000);
        assertThat(visible("offers")).isEmpty();

        cluster.push("dead-offers", "to");
        cluster.pass(60_000);

        assertThat(visible("to")).containsExactly("late");
    }

    /** An earlier release refuses all system attributes of a copy in this way. */
    private static String withUnknownTerms(String request) {
        return request.replace("sluice.copyKey", "sluice.unknown");
    }

    private void createQueues(String suffix) {
        cluster.createQueue("from" + suffix, 0, EXTENDED);
        cluster.createQueue("to" + suffix, 0, EXTENDED);
    }

    private void startLink(boolean pulls, String suffix) {
        if (pulls) {
            cluster.pull("from" + suffix, "to" + suffix);
        } else {
            cluster.push("from" + suffix, "to" + suffix);
        }
    }

    /** Returns when the source is empty. */
    private void link(boolean pulls, String suffix) {
        startLink(pulls, suffix);
        awaitEmpty("from" + suffix);
    }

    private void awaitEmpty(String queue) {
        assertThat(cluster.passUntil(() -> cluster.stored(queue).isEmpty(), 120_000))
                .isTrue();
    }

    private static SendMessageRequest.Builder message(String queue, String body) {
        return SendMessageRequest.newBuilder()
                .setQueueUrl(queue)
                .setMessageBody(body)
                .setMessageGroupId(queue.endsWith(".fifo") ? "k" : "");
    }

    private static MessageAttributeValue text(String value) {
        return MessageAttributeValue.newBuilder()
                .setDataType("String")
                .setStringValue(value)
                .build();
    }

    private String send(SendMessageRequest.Builder message) {
        return cluster.call(QueueServiceGrpc.getSendMessageMethod(), message.build())
                .getMessageId();
    }

    private Message receive(String queue) {
        return peek(queue).get(0);
    }

    private List<String> visible(String queue) {
        return peek(queue).stream().map(Message::getBody).toList();
    }

    private List<Message> peek(String queue) {
        ReceiveMessageRequest request = ReceiveMessageRequest.newBuilder()
                .setQueueUrl(queue)
                .setMaxNumberOfMessages(10)
                .setVisibilityTimeout(0)
                .addMessageSystemAttributeNames("All")
                .addMessageAttributeNames("All")
                .build();
        return cluster.call(QueueServiceGrpc.getReceiveMessageMethod(), request).getMessagesList();
    }
}
