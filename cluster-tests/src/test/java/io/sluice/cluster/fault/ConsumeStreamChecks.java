package io.sluice.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.ConsumeAcknowledge;
import io.sluice.api.v1.ConsumeCredit;
import io.sluice.api.v1.ConsumeRequest;
import io.sluice.api.v1.ConsumeResponse;
import io.sluice.api.v1.ConsumeStart;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.StopSignal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A consumer's stream keeps to its credit and outlives the leader of its queue. */
final class ConsumeStreamChecks {
    private static final int CREDIT = 10;
    private static final int LARGE = 30;

    /** Collects what the server pushes, up to a number of responses. */
    private static final class Pushed implements ClientResponseObserver<ConsumeRequest, ConsumeResponse> {
        private final List<Message> messages = new CopyOnWriteArrayList<>();
        private final Set<String> troubles = ConcurrentHashMap.newKeySet();
        private final int responsesMax;

        Pushed(int responsesMax) {
            this.responsesMax = responsesMax;
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<ConsumeRequest> stream) {
            stream.disableAutoRequestWithInitial(responsesMax);
        }

        @Override
        public void onNext(ConsumeResponse response) {
            messages.addAll(response.getMessages().getMessagesList());
            response.getOutcome().getFailedList().forEach(entry -> troubles.add(entry.toString()));
        }

        @Override
        public void onError(Throwable cause) {
            troubles.add(cause.toString());
        }

        @Override
        public void onCompleted() {
            troubles.add("the server ended the stream");
        }
    }

    private ConsumeStreamChecks() {}

    static void credit(Outage outage) {
        Cluster cluster = outage.cluster();
        String url = cluster.createQueue("consume", Map.of());

        Endpoint other = cluster.endpoint(outage.survivor());
        Pushed pushed = new Pushed(Integer.MAX_VALUE);
        StreamObserver<ConsumeRequest> stream = open(other, url, 60, CREDIT, pushed);
        for (int i = 0; i < 2 * CREDIT; i++) {
            Requests.send(other, url, "body " + i);
        }
        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> pushed.messages.size() >= CREDIT);
        new StopSignal().within(Duration.ofMillis(500)); // long enough for more to come, if it did

        assertThat(pushed.messages).hasSize(CREDIT);
        outage.begin();
        stream.onNext(acknowledge(pushed.messages));
        stream.onNext(ConsumeRequest.newBuilder()
                .setCredit(ConsumeCredit.newBuilder().setMessages(CREDIT))
                .build());
        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> pushed.messages.size() >= 2 * CREDIT);
        stream.onNext(acknowledge(pushed.messages.subList(CREDIT, 2 * CREDIT)));

        await().atMost(Cluster.HEALTHY_WITHIN)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(Requests.counters(other, url)).containsExactly(0L, 0L, 0L));
        assertThat(pushed.troubles).isEmpty();
        assertThat(pushed.messages).extracting(Message::getMessageId).doesNotHaveDuplicates();
        stream.onCompleted();
    }

    /**
     * The stream sizes its poll by the small messages, and the large ones exceed what nodes accept from each other. The
     * client stops reading at the first large one, so the next leader must supply the rest.
     */
    static void largeMessages(Outage outage) {
        Cluster cluster = outage.cluster();
        String url = cluster.createQueue("consume-large", Map.of());

        Endpoint other = cluster.endpoint(outage.survivor());
        for (int i = 0; i < CREDIT + LARGE; i++) {
            Requests.send(other, url, i < CREDIT ? "small" : "x".repeat(1_000_000));
        }
        Pushed pushed = new Pushed(3); // the start, the small ones, one large one
        ClientCallStreamObserver<ConsumeRequest> stream = open(other, url, 3_600, 100, pushed);
        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> pushed.messages.size() > CREDIT);

        outage.begin();
        stream.request(LARGE);

        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> pushed.messages.size() >= CREDIT + LARGE);
        assertThat(pushed.troubles).isEmpty();
        assertThat(pushed.messages).extracting(Message::getMessageId).doesNotHaveDuplicates();
        assertThat(pushed.messages)
                .extracting(message -> message.getAttributesOrThrow("ApproximateReceiveCount"))
                .containsOnly("1");
        assertThat(pushed.messages.subList(CREDIT, CREDIT + LARGE))
                .extracting(message -> message.getBodyBytes().size())
                .containsOnly(1_000_000);
        stream.onCompleted();
    }

    private static ClientCallStreamObserver<ConsumeRequest> open(
            Endpoint node, String url, int visibilitySeconds, int credit, Pushed pushed) {
        var stream = (ClientCallStreamObserver<ConsumeRequest>)
                QueueServiceGrpc.newStub(node.channel()).consume(pushed);
        stream.onNext(ConsumeRequest.newBuilder()
                .setStart(ConsumeStart.newBuilder()
                        .setQueueUrl(url)
                        .setVisibilityTimeout(visibilitySeconds)
                        .addMessageSystemAttributeNames("ApproximateReceiveCount")
                        .setCredit(credit))
                .build());
        return stream;
    }

    private static ConsumeRequest acknowledge(List<Message> messages) {
        return ConsumeRequest.newBuilder()
                .setAcknowledge(ConsumeAcknowledge.newBuilder()
                        .setTag(1)
                        .addAllReceiptHandles(
                                messages.stream().map(Message::getReceiptHandle).toList()))
                .build();
    }
}
