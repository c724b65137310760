package io.sluice.cluster.clients;

import io.sluice.client.HttpHandler;
import io.sluice.client.OutgoingMessage;
import io.sluice.cluster.harness.HandlerCluster;
import io.sluice.cluster.harness.StopSignal;
import io.sluice.cluster.harness.TestHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;

/** Prints how fast a pipe and a worker with AWS's SDK for Java empty a queue in batches of ten, in turns. */
@Tag("soak")
@Timeout(1_200)
final class HandlerRateTest extends HandlerCluster {
    private static final int MESSAGES = 30_000;
    private static final int CONCURRENCY = 8;
    private static final int TURNS = 4;

    private final Set<String> handled = ConcurrentHashMap.newKeySet();

    @Test
    void bothHandleEveryMessage() throws IOException {
        for (int turn = 1; turn <= TURNS; turn++) {
            String piped = filled("piped-" + turn);
            try (TestHandler handler = TestHandler.started(this::handle)) {
                pipe(piped, HttpHandler.at(handler.url()).withFormat("lambda").withConcurrency(CONCURRENCY));
                measure(piped);
                client.queues().deleteQueue(piped);
            }
            String polled = filled("polled-" + turn);
            String url = client.queues().queueUrl(polled);
            StopSignal stop = new StopSignal();
            ExecutorService threads = Executors.newCachedThreadPool();
            try (SqsClient sqs = JavaSdk.build(SqsClient.builder(), cluster.httpAddress(cluster.leaderOf(url)))) {
                IntStream.range(0, CONCURRENCY).forEach(thread -> threads.execute(() -> poll(sqs, url, stop)));
                measure(polled);
                stop.stop();
                threads.shutdown();
                eventually().until(threads::isTerminated);
            }
        }
    }

    private String filled(String queue) {
        handled.clear();
        client.queues().createQueue(queue);
        for (int from = 0; from < MESSAGES; from += 100) {
            var unused = client.queues()
                    .sendBatch(
                            queue,
                            IntStream.range(from, from + 100)
                                    .mapToObj(number -> OutgoingMessage.of("%01024d".formatted(number)))
                                    .toList());
        }
        return queue;
    }

    private TestHandler.Response handle(TestHandler.Request request) {
        request.items().forEach(item -> handled.add(item.id()));
        return TestHandler.Response.OK;
    }

    private void poll(SqsClient sqs, String url, StopSignal stop) {
        while (!stop.within(Duration.ZERO)) {
            List<DeleteMessageBatchRequestEntry> done = new ArrayList<>();
            for (var message : sqs.receiveMessage(receive ->
                            receive.queueUrl(url).maxNumberOfMessages(10).waitTimeSeconds(1))
                    .messages()) {
                handled.add(message.messageId());
                done.add(DeleteMessageBatchRequestEntry.builder()
                        .id("m" + done.size())
                        .receiptHandle(message.receiptHandle())
                        .build());
            }
            if (!done.isEmpty()) {
                sqs.deleteMessageBatch(delete -> delete.queueUrl(url).entries(done));
            }
        }
    }

    /** From the first message until the queue is empty. */
    private void measure(String queue) {
        eventually().pollInterval(Duration.ofMillis(5)).until(() -> !handled.isEmpty());
        long beganNanos = System.nanoTime();
        eventually().pollInterval(Duration.ofMillis(5)).until(() -> handled.size() == MESSAGES && depth(queue) == 0);
        System.out.printf("%s: %,.0f messages/s%n", queue, MESSAGES * 1e9 / (System.nanoTime() - beganNanos));
    }
}
