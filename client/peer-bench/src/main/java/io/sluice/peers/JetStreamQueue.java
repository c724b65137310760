package io.sluice.peers;

import io.nats.client.Connection;
import io.nats.client.ConsumeOptions;
import io.nats.client.IterableConsumer;
import io.nats.client.JetStream;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StreamConfiguration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** A work queue of NATS in files, which by default it does not sync before it acknowledges. */
final class JetStreamQueue implements Broker {
    private static final int UNACKNOWLEDGED_MAX = 20_000;

    private final String url;
    private final Connection connection;
    private final JetStream publisher;

    JetStreamQueue(String address) throws Exception {
        url = "nats://" + address;
        connection = Nats.connect(url);
        publisher = connection.jetStream();
        connection
                .jetStreamManagement()
                .addStream(StreamConfiguration.builder()
                        .name(NAME)
                        .retentionPolicy(RetentionPolicy.WorkQueue)
                        .replicas(REPLICAS)
                        .build());
        connection
                .getStreamContext(NAME)
                .createOrUpdateConsumer(ConsumerConfiguration.builder()
                        .durable(NAME)
                        .maxAckPending(UNACKNOWLEDGED_MAX)
                        .build());
    }

    @Override
    public void send(int sender, List<byte[]> bodies) {
        CompletableFuture.allOf(bodies.stream()
                        .map(body -> publisher.publishAsync(NAME, body))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    @Override
    public Callable<List<byte[]>> consumer(int number) throws Exception {
        IterableConsumer messages = Nats.connect(url)
                .getConsumerContext(NAME, NAME)
                .iterate(ConsumeOptions.builder().batchSize(PREFETCH).build());
        return () -> {
            Message message = messages.nextMessage(POLL);
            if (message == null) {
                return List.of();
            }
            message.ack();
            return List.of(message.getData());
        };
    }

    @Override
    public void delete() throws Exception {
        connection.jetStreamManagement().deleteStream(NAME);
    }
}
