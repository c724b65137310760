package io.sluice.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterables;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.ConsumeRequest;
import io.sluice.api.v1.ConsumeResponse;
import io.sluice.api.v1.ConsumeStart;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Across the death of their leader, queues that are used stay, and an unused one goes with its subscription. */
final class ExpiryCheck {
    private static final Map<String, String> EXPIRING = Map.of("ExpiresAfter", "10");
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final List<String> USED = List.of("expiry-polled", "expiry-streamed", "expiry-leased");
    private static final String UNUSED = "expiry-unused";

    private ExpiryCheck() {}

    static void run(Outage outage) {
        Endpoint survivor = outage.cluster().endpoint(outage.survivor());
        try (SluiceClient client = SluiceClient.builder(survivor.address()).build()) {
            String topic = client.topics().createTopic("expiry");
            for (String queue : Iterables.concat(USED, List.of(UNUSED))) {
                client.queues().createQueue(queue);
                client.topics().subscribe(topic, queue, Map.of());
            }
            client.queues().send("expiry-leased", OutgoingMessage.of("slow"));
            client.queues().receive("expiry-leased", ReceiveOptions.upTo(1).withVisibility(Duration.ofMinutes(10)));
            StreamObserver<ConsumeRequest> stream = openWithoutCredit(survivor, "expiry-streamed");

            outage.begin(() -> Iterables.concat(USED, List.of(UNUSED))
                    .forEach(queue -> client.queues().setAttributes(queue, EXPIRING)));
            pollUntilGone(client, UNUSED);
            // The others would have expired before a queue that is younger than they.
            client.queues().createQueue("expiry-later", EXPIRING, Map.of());
            pollUntilGone(client, "expiry-later");

            assertThat(client.queues().listQueues("expiry-"))
                    .map(ExpiryCheck::name)
                    .containsExactlyInAnyOrderElementsOf(USED);
            await().atMost(DEADLINE)
                    .untilAsserted(() -> assertThat(client.topics().subscriptions(topic))
                            .map(subscription -> name(subscription.endpoint()))
                            .containsExactlyInAnyOrderElementsOf(USED));
            assertThat(client.queues().createQueue(UNUSED))
                    .as("without AWS's pause")
                    .endsWith(UNUSED);

            stream.onCompleted();
            USED.forEach(client.queues()::deleteQueue);
        }
    }

    private static void pollUntilGone(SluiceClient client, String queue) {
        await().atMost(DEADLINE).pollInterval(Duration.ofMillis(500)).until(() -> {
            client.queues().receive("expiry-polled", ReceiveOptions.upTo(1).withWait(Duration.ZERO));
            return client.queues().listQueues(queue).isEmpty();
        });
    }

    private static StreamObserver<ConsumeRequest> openWithoutCredit(Endpoint endpoint, String queue) {
        StreamObserver<ConsumeRequest> stream = QueueServiceGrpc.newStub(endpoint.channel())
                .consume(new StreamObserver<>() {
                    @Override
                    public void onNext(ConsumeResponse response) {}

                    @Override
                    public void onError(Throwable thrown) {}

                    @Override
                    public void onCompleted() {}
                });
        stream.onNext(ConsumeRequest.newBuilder()
                .setStart(ConsumeStart.newBuilder().setQueueUrl(queue))
                .build());
        return stream;
    }

    private static String name(String urlOrArn) {
        return urlOrArn.replaceAll(".*[:/]", "");
    }
}
