package io.sluice.node.edge.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.api.v1.ReceiveMessageResponse;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.node.api.access.Caller;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.edge.call.UnaryCalls;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An answer with messages that does not reach its caller returns them to the queue. */
final class UnheardReceiveTest {
    private final QueueApi api = new QueueApi();

    @AfterEach
    void close() {
        api.close();
    }

    @SuppressWarnings("unchecked") // the method has these types by its contract
    private UnaryCalls.Begun<ReceiveMessageResponse> receive(String url, String attemptId) {
        var method = api.endpoint
                .bindService()
                .getMethod(QueueServiceGrpc.getReceiveMessageMethod().getFullMethodName());
        var calls = (UnaryCalls<ReceiveMessageRequest, ReceiveMessageResponse>) method.getServerCallHandler();
        ReceiveMessageRequest request = ReceiveMessageRequest.newBuilder()
                .setQueueUrl(url)
                .setReceiveRequestAttemptId(attemptId)
                .build();
        return calls.begin(
                request,
                Caller.development(QueueApi.ACCOUNT),
                Optional.empty(),
                MemoryBudget.ofHeap().open(""));
    }

    @Test
    void messagesOfAnAnswerThatCouldNotBeDeliveredAreReturned() {
        String url = api.create("q");
        var unused = api.queues.sendMessage(SendMessageRequest.newBuilder()
                .setQueueUrl(url)
                .setMessageBody("one")
                .build());

        UnaryCalls.Begun<ReceiveMessageResponse> begun = receive(url, "");
        assertThat(begun.reply().join().getMessagesCount()).isEqualTo(1);
        assertThat(api.router.executed(QueueCommand.ChangeVisibility.class)).isEmpty();
        begun.call().cancel();
        begun.call().cancel();

        var executed = api.router.executed(QueueCommand.Receive.class).get(0);
        var undone = api.router.executed(QueueCommand.ChangeVisibility.class);
        assertThat(undone).hasSize(1);
        assertThat(((QueueCommand.ChangeVisibility) undone.get(0).command()).unseen())
                .isFalse();
        assertThat(undone.get(0).id()).isEqualTo(executed.id().undo());
        assertThat(api.router.queue("q").visible()).isEqualTo(1);
    }

    @Test
    void aBatchThatItsCallerMayAskForAgainStaysLeased() {
        String url = api.create("q.fifo", Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true"));
        var unused = api.queues.sendMessage(SendMessageRequest.newBuilder()
                .setQueueUrl(url)
                .setMessageBody("one")
                .setMessageGroupId("g")
                .build());

        UnaryCalls.Begun<ReceiveMessageResponse> begun = receive(url, "attempt-1");
        assertThat(begun.reply().join().getMessagesCount()).isEqualTo(1);
        begun.call().cancel();

        assertThat(api.router.executed(QueueCommand.ChangeVisibility.class)).isEmpty();
    }

    @Test
    void anEmptyAnswerNeedsNothingToBeReturned() {
        UnaryCalls.Begun<ReceiveMessageResponse> begun = receive(api.create("q"), "");
        begun.call().cancel();

        assertThat(begun.reply().join().getMessagesCount()).isZero();
        assertThat(api.router.executed(QueueCommand.ChangeVisibility.class)).isEmpty();
    }
}
