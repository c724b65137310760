package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.HttpHandler;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.check.HandledOrder;
import io.sluice.cluster.harness.TestHandler.Item;
import io.sluice.cluster.harness.TestHandler.Request;
import io.sluice.cluster.harness.TestHandler.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;

/** Writes a FIFO queue and a stream whose pipes call a handler that fails the first attempt of some items. */
public final class HandlerLoad implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final List<String> GROUPS = List.of("a", "b", "c");

    private final SluiceClient client;
    private final String queue;
    private final NumberedRecords records;
    private final HandledOrder ofQueue = new HandledOrder();
    private final HandledOrder ofStream = new HandledOrder();
    private final Set<String> failedOnce = ConcurrentHashMap.newKeySet();
    private final TestHandler handler;
    private final StopSignal stop = new StopSignal();
    private final CompletableFuture<Void> writing;

    public HandlerLoad(Cluster cluster, String name) throws IOException {
        this.client = cluster.client();
        this.queue = name + ".fifo";
        this.records = new NumberedRecords(client, name, 2);
        this.handler = TestHandler.started(this::handle);
        cluster.createQueue(queue, Map.of("FifoQueue", "true", "VisibilityTimeout", "1"));
        var pipe = PipeClient.Definition.toHandler(
                "h", HttpHandler.at(handler.url()).withFormat("lambda").withConcurrency(2));
        client.pipes().create(PipeClient.Source.ofQueue(queue), pipe);
        client.pipes().create(PipeClient.Source.ofStream(name), pipe);
        this.writing = CompletableFuture.runAsync(this::write, task -> new Thread(task, "handler-load").start());
    }

    public NumberedRecords records() {
        return records;
    }

    private void write() {
        do {
            records.put();
            String number = Integer.toString(records.numbers().size());
            GROUPS.forEach(group -> client.queues()
                    .send(queue, OutgoingMessage.of(number).withGroup(group).withDeduplicationId(group + number)));
        } while (!stop.within(PAUSE));
    }

    private Response handle(Request request) {
        for (Item item : request.items()) {
            int number = Integer.parseInt(item.text());
            if (number % 5 == 2 && item.key().matches("a|k1") && failedOnce.add(item.id())) {
                return Response.failing(request.items().stream().dropWhile(other -> !other.equals(item)));
            }
            (GROUPS.contains(item.key()) ? ofQueue : ofStream).note(item.key(), number);
        }
        return Response.OK;
    }

    /** Ends the writes, and waits until the handler has processed all of them in order. */
    public void finish() {
        stop.stop();
        writing.join();
        int last = records.numbers().size();
        Awaitility.await().atMost(Cluster.HEALTHY_WITHIN.multipliedBy(2)).untilAsserted(() -> {
            assertThat(ofQueue.faults(GROUPS, last)).isEmpty();
            assertThat(ofStream.faults(NumberedRecords.KEYS, last)).isEmpty();
        });
        System.out.println(
                queue + ": " + last + " numbers handled in order, " + failedOnce.size() + " after a failure");
    }

    @Override
    public void close() {
        stop.stop();
        handler.close();
        client.close();
    }
}
