package io.sluice.node.edge.queue;

import static io.sluice.node.edge.queue.QueueApi.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.TraceEntry;
import io.sluice.api.v1.TraceMessageRequest;
import io.sluice.api.v1.TraceMessageResponse;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.model.queue.TraceEvent;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What befell a message, as users ask and are told. */
final class TraceOperationsTest {
    private final QueueApi api = new QueueApi();

    @BeforeEach
    void create() {
        api.create("orders");
    }

    @AfterEach
    void close() {
        api.close();
    }

    private TraceMessageResponse trace(String messageId) {
        return api.queues.traceMessage(TraceMessageRequest.newBuilder()
                .setQueueUrl("orders")
                .setMessageId(messageId)
                .build());
    }

    @Test
    void tellsWhatBefellTheMessageOfAnId() {
        String id = api.queues
                .sendMessage(SendMessageRequest.newBuilder()
                        .setQueueUrl("orders")
                        .setMessageBody("m")
                        .build())
                .getMessageId();
        api.router.traced = new QueueReply.Traced(
                true,
                List.of(
                        new TraceEvent(TraceEvent.Kind.SENT, 1_000, 0, 0, ""),
                        new TraceEvent(TraceEvent.Kind.LEASED, 2_000, 1, 12_000, "worker-7")));

        TraceMessageResponse told = trace(id);

        assertThat(told.getKept()).isTrue();
        assertThat(told.getEntriesList())
                .containsExactly(
                        TraceEntry.newBuilder()
                                .setEvent("SENT")
                                .setTimestamp(1_000)
                                .build(),
                        TraceEntry.newBuilder()
                                .setEvent("LEASED")
                                .setTimestamp(2_000)
                                .setReceiveNumber(1)
                                .setHiddenUntilTimestamp(12_000)
                                .setWho("worker-7")
                                .build());
        QueueQuery.Trace asked = api.router.traces.get(0);
        assertThat(asked.queue()).isEqualTo(api.router.placed("orders").resource());
        assertThat(MessageIds.UNMASKED.of(asked.originQueue(), asked.originSequence()))
                .isEqualTo(id);
    }

    @Test
    void refusesWhatIsNoIdOfAMessage() {
        assertFails(
                () -> trace("17"),
                Status.Code.INVALID_ARGUMENT,
                "InvalidParameterValue",
                "Value 17 for parameter MessageId is invalid. Reason: It is the id that a send or a receive of the"
                        + " message has given.");
        assertThat(api.router.traces).isEmpty();
    }
}
