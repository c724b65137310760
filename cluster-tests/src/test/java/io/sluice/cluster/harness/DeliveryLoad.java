package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** Writes numbers to a stream that has a delivery stream and a queue, and works on that queue. */
public final class DeliveryLoad implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int BATCH = 8;

    private final SluiceClient client;
    private final String name;
    private final DeliveredFiles files;
    private final StreamQueue queue;
    private final List<String> acknowledged = new ArrayList<>();
    private final StopSignal stop = new StopSignal();
    private final CompletableFuture<Integer> running;

    /** @param buckets the nodes' {@code firehose.directory} */
    public DeliveryLoad(Cluster cluster, String name, Path buckets) {
        this.client = cluster.client();
        this.name = name;
        this.files = new DeliveredFiles(buckets.resolve("load").resolve(name));
        client.streams().createStream(name, 2);
        new Operator(cluster).run("firehose create " + name + " --bucket load --interval 1 --stream " + name);
        this.queue = new StreamQueue(cluster, client, name);
        this.running = CompletableFuture.supplyAsync(this::work, task -> new Thread(task, "delivery-load").start());
    }

    /** Puts each number as the key and the data of a record. */
    public static void putNumbers(SluiceClient client, String stream, int from, int to) {
        Lists.partition(
                        IntStream.range(from, to)
                                .mapToObj(Integer::toString)
                                .map(number -> OutgoingRecord.of(number, number))
                                .toList(),
                        500)
                .forEach(batch -> client.streams().putAll(stream, batch));
    }

    private int work() {
        int count = 0;
        do {
            putNumbers(client, name, count, count + BATCH);
            count += BATCH;
            acknowledged.addAll(queue.take());
        } while (!stop.within(PAUSE));
        return count;
    }

    /** Each number must be in exactly one object. With one worker, none may come again after its acknowledgement. */
    public void finish() throws IOException {
        stop.stop();
        int count = running.join();
        Awaitility.await("an empty queue")
                .atMost(Cluster.HEALTHY_WITHIN.multipliedBy(2))
                .until(() -> !acknowledged.addAll(queue.take()) && acknowledged.size() >= count);
        assertThat(DeliveredFiles.faults(acknowledged, count)).isEmpty();
        files.awaitNumbers(count);
        System.out.println(name + ": " + count + " records acknowledged, and once in "
                + files.files().size() + " objects");
    }

    @Override
    public void close() {
        stop.stop();
        queue.close();
        client.close();
    }
}
