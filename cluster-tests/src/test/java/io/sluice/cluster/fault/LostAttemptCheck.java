package io.sluice.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.Message;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.QueueServiceGrpc.QueueServiceBlockingStub;
import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.SendMessageResponse;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.EachInTurn;
import io.sluice.cluster.harness.Requests;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A receive whose answer is lost with the leader counts once when it is repeated under its attempt id. */
final class LostAttemptCheck {
    private static final int MESSAGES = 6;

    private LostAttemptCheck() {}

    static void run(Outage outage) {
        Cluster cluster = outage.cluster();
        EachInTurn nodes = new EachInTurn(cluster);
        String url = cluster.createQueue("lost-attempt.fifo", Map.of("FifoQueue", "true"));
        for (int i = 0; i < MESSAGES; i++) {
            var unused = nodes.ask(sending(url, i));
        }
        outage.awaitOthers();

        var lost = QueueServiceGrpc.newFutureStub(
                        cluster.endpoint(outage.victim()).channel())
                .receiveMessage(asking(url));
        await().until(() -> nodes.counters(url), List.of(0L, (long) MESSAGES, 0L)::equals);
        outage.begin();
        lost.cancel(true);
        List<Message> batch = ask(nodes, url);
        List<Message> again = ask(nodes, url);

        assertThat(batch).extracting(Message::getBody).containsExactly("0", "2", "4", "1", "3", "5");
        assertThat(batch).extracting(LostAttemptCheck::receives).containsOnly("1");
        assertThat(again).isEqualTo(batch);

        Requests.delete(cluster.endpoint(outage.survivor()), url, batch.get(0).getReceiptHandle());
        assertThat(ask(nodes, url)).isEmpty();
        for (Message left : batch.subList(1, MESSAGES)) {
            Requests.hide(cluster.endpoint(outage.survivor()), url, left.getReceiptHandle(), 0);
        }
        List<Message> rest = ask(nodes, url);
        assertThat(rest).extracting(Message::getBody).containsExactly("2", "4", "1", "3", "5");
        assertThat(rest).extracting(LostAttemptCheck::receives).containsOnly("2");
        assertThat(ask(nodes, url)).isEqualTo(rest);
    }

    /** To one of two groups. */
    private static Function<QueueServiceBlockingStub, SendMessageResponse> sending(String url, int number) {
        SendMessageRequest request = SendMessageRequest.newBuilder()
                .setQueueUrl(url)
                .setMessageBody("" + number)
                .setMessageGroupId("g" + number % 2)
                .setMessageDeduplicationId("d" + number)
                .build();
        return queues -> queues.sendMessage(request);
    }

    private static List<Message> ask(EachInTurn nodes, String url) {
        return nodes.ask(queues -> queues.receiveMessage(asking(url))).getMessagesList();
    }

    private static ReceiveMessageRequest asking(String url) {
        return Requests.receive(url, 0).setReceiveRequestAttemptId("one").build();
    }

    private static String receives(Message message) {
        return message.getAttributesOrThrow("ApproximateReceiveCount");
    }
}
