package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Topics;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A new queue of messages whose bodies follow from their numbers, and cannot be compressed much. */
final class NumberedBacklog {
    private static final int BATCH = 10;
    private static final int THREADS = 16;

    private final SluiceClient client;
    private final String queue;
    private final AtomicInteger sent = new AtomicInteger();

    NumberedBacklog(SluiceClient client, String queue) {
        this.client = client;
        this.queue = queue;
        client.queues().createQueue(queue, Map.of("VisibilityTimeout", "3600"), Map.of());
    }

    int sent() {
        return sent.get();
    }

    /** Sends so many messages, rounded down to whole batches. */
    NumberedBacklog fill(int messages, int bodyBytes) {
        AtomicInteger batches = new AtomicInteger(messages / BATCH);
        inParallel(() -> {
            while (batches.getAndDecrement() > 0) {
                sendBatch(bodyBytes);
            }
        });
        return this;
    }

    void sendBatch(int bodyBytes) {
        int first = sent.getAndAdd(BATCH);
        List<OutgoingMessage> batch = IntStream.range(first, first + BATCH)
                .mapToObj(number -> OutgoingMessage.of(body(number, bodyBytes)))
                .toList();
        client.queues().sendBatch(queue, batch).requireSuccess();
    }

    /** Receives and deletes all messages: each must be there once, unchanged. */
    void assertWhole() {
        assertThat(Topics.depth(client, queue)).isEqualTo(sent.get());
        Set<Integer> seen = ConcurrentHashMap.newKeySet();
        inParallel(() -> {
            for (List<ReceivedMessage> some = receive(); !some.isEmpty(); some = receive()) {
                for (ReceivedMessage message : some) {
                    String[] words = message.body().split(" ", 3);
                    int number = Integer.parseInt(words[0]);
                    assertThat(message.body()).isEqualTo(body(number, Integer.parseInt(words[1])));
                    assertThat(seen.add(number)).as("%d is there once", number).isTrue();
                }
                client.queues()
                        .deleteBatch(
                                queue,
                                some.stream().map(ReceivedMessage::receipt).toList())
                        .requireSuccess();
            }
        });
        assertThat(seen.size()).isEqualTo(sent.get());
    }

    private List<ReceivedMessage> receive() {
        return client.queues().receive(queue, ReceiveOptions.upTo(BATCH).withWait(Duration.ZERO));
    }

    private static String body(int number, int bytes) {
        byte[] noise = new byte[bytes * 3 / 4];
        new SplittableRandom(number).nextBytes(noise);
        return number + " " + bytes + " " + Base64.getEncoder().encodeToString(noise);
    }

    private static void inParallel(Runnable work) {
        Stream.generate(() -> CompletableFuture.runAsync(work, Thread.ofPlatform()::start))
                .limit(THREADS)
                .toList()
                .forEach(CompletableFuture::join);
    }
}
