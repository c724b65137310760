package io.sluice.node.edge.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.api.v1.BatchResultErrorEntry;
import io.sluice.api.v1.SendMessageBatchRequest;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.api.v1.SendMessageBatchResponse;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.SetQueueAttributesRequest;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.model.Format;
import io.sluice.node.model.queue.IdempotencyKey;
import io.sluice.node.model.queue.Outgoing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sluice's own features through the parameters that AWS's SDKs have. */
final class ExtensionsTest {
    private static final long DAY_MILLIS = 86_400_000;

    private final QueueApi api = new QueueApi();

    @BeforeEach
    void createQueues() {
        api.create("plain");
        api.create("jobs", Map.of("Extensions", "true"));
        api.create("jobs.fifo", Map.of("Extensions", "true", "FifoQueue", "true"));
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void attributesBecomeTheOptionsOfTheSend() {
        send(message("jobs", "sluice.priority=7", "sluice.idempotencyKey=k", "sluice.timeToLive=60"));

        assertThat(sent()).singleElement().satisfies(message -> {
            assertThat(message.priority()).isEqualTo(7);
            assertThat(message.key()).map(IdempotencyKey::key).contains("k");
            assertThat(message.ttlMillis()).hasValue(60_000);
        });
    }

    @Test
    void aKeyIsNoPartOfItsMessage() {
        send(message("jobs"));
        send(message("jobs", "sluice.idempotencyKey=k"));

        assertThat(sent().get(1).payload()).isEqualTo(sent().get(0).payload());
        assertThat(sent().get(1).sizeBytes()).isEqualTo(sent().get(0).sizeBytes());
    }

    @Test
    void onlyACopyWithAFormerKeyNeedsTheFormatForThem() {
        SendMessageBatchRequest.Builder batch =
                SendMessageBatchRequest.newBuilder().setQueueUrl("jobs");
        SendMessageBatchRequestEntry.Builder entry =
                batch.addEntriesBuilder().setId("e").setMessageBody("m").setIdempotencyKey("id");
        var unused = api.queues.sendMessageBatch(batch.build());
        entry.putMessageSystemAttributes("sluice.copyKey", QueueApi.string("digest"));
        unused = api.queues.sendMessageBatch(batch.build());

        assertThat(api.router.executed(QueueCommand.Send.class))
                .extracting(one -> one.command().formatMin())
                .containsExactly(Format.LOWEST_SERVED, Format.FORMER_KEYS);
    }

    @Test
    void aCopyIsComparedByItsKeyAndIsNotScheduledAgain() {
        SendMessageBatchRequest.Builder batch =
                SendMessageBatchRequest.newBuilder().setQueueUrl("jobs.fifo");
        batch.addEntriesBuilder()
                .setId("e")
                .setMessageBody("m")
                .setMessageGroupId("g")
                .setMessageDeduplicationId("twice-in-the-backlog")
                .setIdempotencyKey("id")
                .putMessageAttributes("sluice.deliverAt", QueueApi.string("2020-01-01T00:00:00Z"))
                .putMessageSystemAttributes("sluice.copyKey", QueueApi.string("digest"));

        var unused = api.queues.sendMessageBatch(batch.build());

        assertThat(sent()).extracting(Outgoing::deduplicationId).containsExactly("digest");
    }

    @Test
    void otherQueuesStayAsStrictAsAws() {
        send(message("plain", "sluice.unknown=none"));

        assertThatThrownBy(() -> send(message("plain", "sluice.priority=9"))).hasMessageContaining("Extensions=true");
        assertThatThrownBy(() -> send(message("plain").setDelaySeconds(901))).hasMessageContaining("<= 900");
        assertThatThrownBy(() -> send(withTen(message("plain", "traceparent=t"))))
                .hasMessageContaining("[11]");
    }

    @Test
    void theSwitchHoldsForTheVeryNextSend() {
        assertThatThrownBy(() -> send(message("plain", "sluice.idempotencyKey=k")))
                .hasMessageContaining("no effect");
        var unused = api.queues.setQueueAttributes(SetQueueAttributesRequest.newBuilder()
                .setQueueUrl("plain")
                .putAttributes("Extensions", "true")
                .build());
        send(message("plain", "sluice.idempotencyKey=k"));

        assertThat(sent()).extracting(message -> message.key().isPresent()).containsExactly(true);
    }

    @Test
    void traceContextAndOurAttributesDoNotCountTowardsTheTen() {
        send(withTen(message("jobs", "traceparent=t", "tracestate=s", "baggage=b", "sluice.priority=1")));

        assertThatThrownBy(() -> send(withTen(message("jobs", "eleventh=x")))).hasMessageContaining("[11]");
    }

    @Test
    void aKeysContentHasTheDelayButNotTheTraceContext() {
        send(message("jobs", "sluice.idempotencyKey=k", "traceparent=first").setDelaySeconds(1_000));
        send(message("jobs", "sluice.idempotencyKey=k", "traceparent=second").setDelaySeconds(1_000));
        send(message("jobs", "sluice.idempotencyKey=k").setDelaySeconds(2_000));

        List<Optional<IdempotencyKey>> keys =
                scheduled().stream().map(schedule -> schedule.message().key()).toList();
        assertThat(keys.get(0)).isPresent().isEqualTo(keys.get(1)).isNotEqualTo(keys.get(2));
    }

    @ParameterizedTest
    @CsvSource({"1800086400000", "2027-01-16T08:00:00Z", "2027-01-16T09:00:00+01:00"})
    void aTimeBecomesASchedule(String time) {
        send(message("jobs", "sluice.deliverAt=" + time));

        assertThat(scheduled())
                .extracting(ScheduleCommand.Schedule::dueMillis)
                .containsExactly(QueueApi.NOW_MILLIS + DAY_MILLIS);
    }

    @Test
    void aDelayReplacesATimeThatHasPassedButNotOneToCome() {
        send(message("jobs", "sluice.deliverAt=2020-01-01T00:00:00Z").setDelaySeconds(30));

        assertThat(sent()).extracting(Outgoing::delayMillis).containsExactly(OptionalLong.of(30_000));
        assertThatThrownBy(() -> send(
                        message("jobs", "sluice.deliverAt=2027-01-16T08:00:00Z").setDelaySeconds(30)))
                .hasMessageContaining("both");
    }

    @Test
    void aBatchMixesPromptLateAndBadEntries() {
        SendMessageBatchRequest.Builder batch =
                SendMessageBatchRequest.newBuilder().setQueueUrl("jobs");
        int[] delays = {86_400, 0, -1, 901, 900};
        for (int delay : delays) {
            batch.addEntriesBuilder().setId("d" + delay).setMessageBody("m").setDelaySeconds(delay);
        }

        SendMessageBatchResponse response = api.queues.sendMessageBatch(batch.build());

        assertThat(response.getFailedList())
                .extracting(BatchResultErrorEntry::getId)
                .containsExactly("d-1");
        assertThat(sent())
                .extracting(message -> message.delayMillis().orElseThrow())
                .containsExactly(0L, 900_000L);
        assertThat(scheduled())
                .extracting(schedule -> schedule.dueMillis() - QueueApi.NOW_MILLIS)
                .containsExactly(DAY_MILLIS, 901_000L);
        assertThat(List.of(
                        response.getSuccessful(0).getMessageId(),
                        response.getSuccessful(2).getMessageId()))
                .isEqualTo(
                        scheduled().stream().map(ScheduleCommand.Schedule::id).toList());
    }

    @Test
    void aFifoQueueSchedulesAnyDelayAndStillNeedsADeduplicationId() {
        SendMessageRequest.Builder message =
                message("jobs.fifo").setMessageGroupId("g").setDelaySeconds(1);

        assertThatThrownBy(() -> send(message)).hasMessageContaining("MessageDeduplicationId");
        send(message.setMessageDeduplicationId("d"));

        assertThat(scheduled())
                .singleElement()
                .satisfies(one -> assertThat(one.message().deduplicationId()).isEqualTo("d"));
        assertThat(scheduled()).allMatch(ScheduleCommand.Schedule::deduplicateNow);
    }

    @ParameterizedTest
    @CsvSource({
        "sluice.idempotencykey=k, is unknown",
        "Sluice.priority=1, is unknown",
        "sluice.priority=high, whole number",
        "sluice.priority=10, between 0 and 9",
        "sluice.timeToLive=0, TimeToLive",
        "sluice.deliverAt=1800086400, epoch milliseconds",
        "sluice.deliverAt=2027-01-16T08:00:00, with its offset",
        "sluice.idempotencyKey=, needs a StringValue"
    })
    void aBadValueIsRefusedAndNothingIsSent(String attribute, String error) {
        assertThatThrownBy(() -> send(message("jobs", attribute))).hasMessageContaining(error);

        assertThat(sent()).isEmpty();
        assertThat(scheduled()).isEmpty();
    }

    private static SendMessageRequest.Builder message(String queue, String... attributes) {
        SendMessageRequest.Builder message =
                SendMessageRequest.newBuilder().setQueueUrl(queue).setMessageBody("m");
        for (String attribute : attributes) {
            String[] parts = attribute.split("=", 2);
            message.putMessageAttributes(parts[0], QueueApi.string(parts[1]));
        }
        return message;
    }

    private static SendMessageRequest.Builder withTen(SendMessageRequest.Builder message) {
        IntStream.range(0, 10).forEach(number -> message.putMessageAttributes("a" + number, QueueApi.string("v")));
        return message;
    }

    private void send(SendMessageRequest.Builder message) {
        var unused = api.queues.sendMessage(message.build());
    }

    private List<Outgoing> sent() {
        return api.router.executed(QueueCommand.Send.class).stream()
                .flatMap(one -> ((QueueCommand.Send) one.command()).messages().stream())
                .toList();
    }

    private List<ScheduleCommand.Schedule> scheduled() {
        return api.router.executed(ScheduleCommand.Schedule.class).stream()
                .map(one -> (ScheduleCommand.Schedule) one.command())
                .toList();
    }

    @Test
    void aCopyKeepsAttributesThatOnlyATopicOrAnExtensionAllows() {
        SendMessageBatchRequest.Builder batch =
                SendMessageBatchRequest.newBuilder().setQueueUrl("plain");
        var copy = batch.addEntriesBuilder()
                .setId("e")
                .setMessageBody("m")
                .setIdempotencyKey("id")
                .putMessageAttributes("AWS.SNS.SMS.SenderID", QueueApi.string("shop"))
                .putMessageAttributes("sluice.priority", QueueApi.string("9"))
                .putMessageSystemAttributes("sluice.copyKey", QueueApi.string("digest"));
        IntStream.range(0, 9).forEach(number -> copy.putMessageAttributes("a" + number, QueueApi.string("v")));

        assertThat(api.queues.sendMessageBatch(batch.build()).getFailedList()).isEmpty();
        assertThat(sent()).hasSize(1);
    }
}
