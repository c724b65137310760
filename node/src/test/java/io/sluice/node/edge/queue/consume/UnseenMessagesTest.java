package io.sluice.node.edge.queue.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.ConsumeFinish;
import io.sluice.api.v1.ConsumeRelease;
import io.sluice.api.v1.ConsumeRequest;
import io.sluice.api.v1.ConsumeStart;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.node.command.QueueCommand.ChangeVisibility;
import io.sluice.node.edge.queue.QueueApi;
import io.sluice.node.edge.queue.TestConsumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class UnseenMessagesTest {
    @AutoClose
    private final QueueApi api = new QueueApi();

    @Test
    void aReleaseOfUnseenMessagesIsNotCounted() {
        TestConsumer consumer = consumerOfOneMessage();
        String receipt = consumer.awaitMessages(1).get(0).getReceiptHandle();

        consumer.say(ConsumeRequest.newBuilder()
                .setRelease(
                        ConsumeRelease.newBuilder().addReceiptHandles(receipt).setUnseen(true)));

        assertThat(consumer.responses().get(0).getStarted().getReturnsUnseen()).isTrue();
        assertThat(awaitRelease().unseen()).isTrue();
    }

    @Test
    void finishReturnsTheRestUnseen() {
        TestConsumer consumer = consumerOfOneMessage();
        consumer.awaitMessages(1);

        consumer.say(ConsumeRequest.newBuilder().setFinish(ConsumeFinish.getDefaultInstance()));

        assertThat(awaitRelease().unseen()).isTrue();
    }

    private TestConsumer consumerOfOneMessage() {
        api.create("jobs");
        var unused = api.queues.sendMessage(SendMessageRequest.newBuilder()
                .setQueueUrl("jobs")
                .setMessageBody("m")
                .build());
        return TestConsumer.open(api.channel)
                .say(ConsumeRequest.newBuilder()
                        .setStart(ConsumeStart.newBuilder().setQueueUrl("jobs").setCredit(1)));
    }

    private ChangeVisibility awaitRelease() {
        return (ChangeVisibility) Awaitility.await()
                .until(() -> api.router.executed(ChangeVisibility.class), commands -> !commands.isEmpty())
                .get(0)
                .command();
    }
}
