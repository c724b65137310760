package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.PipeClient;
import io.sluice.client.ShardReader;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.TopicMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/**
 * Writes 0, 1, 2 and so on to a queue, a topic and a piped stream, counts them in an item table, and consumes
 * nothing, so that a copy of the cluster can be checked.
 */
public final class NumberedWrites implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final List<String> SUBSCRIBERS = List.of("-a", "-b");
    private static final String PIPED = "-piped";

    private final SluiceClient client;
    private final String name;
    private final StopSignal stop = new StopSignal();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final CompletableFuture<Void> writing;
    private volatile boolean paused;

    public NumberedWrites(Cluster cluster, String name) {
        this.client = cluster.client();
        this.name = name;
        client.queues().createQueue(name);
        client.topics().createTopic(name);
        client.streams().createStream(name, 1);
        for (String suffix : SUBSCRIBERS) {
            client.queues().createQueue(name + suffix);
            client.topics().subscribe(name, name + suffix, Map.of("RawMessageDelivery", "true"));
        }
        client.queues().createQueue(name + PIPED);
        client.pipes()
                .create(
                        PipeClient.Source.ofStream(name),
                        PipeClient.Definition.toQueue("p", name + PIPED),
                        StartPosition.oldest());
        ItemCounter counter = new ItemCounter(cluster, name);
        counter.createTable();
        this.writing = CompletableFuture.runAsync(
                () -> {
                    while (!stop.within(PAUSE)) {
                        if (!paused) {
                            write(client, acknowledged.get());
                            assertThat(counter.increment()).isEqualTo(acknowledged.get() + 1);
                            acknowledged.incrementAndGet();
                        }
                    }
                },
                task -> new Thread(task, "numbered-writes").start());
    }

    private void write(SluiceClient to, int number) {
        String text = Integer.toString(number);
        to.queues().send(name, OutgoingMessage.of(text));
        to.topics().publish(name, TopicMessage.of(text));
        to.streams().put(name, OutgoingRecord.of("key", text));
    }

    /** Replicas can be compared only while nothing is written. */
    public void setPaused(boolean paused) {
        this.paused = paused;
    }

    /** Waits for some more writes, and returns how many numbers are acknowledged. */
    public int awaitMore() {
        int before = acknowledged.get();
        return Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).until(acknowledged::get, now -> now > before + 10);
    }

    /**
     * Checks that a copy has each number once, without a gap, as many as the bounds say, and that it takes new ones.
     */
    public void check(Cluster copy, int atLeast, int atMost) {
        try (SluiceClient reader = copy.client()) {
            write(reader, -1);
            List<List<String>> all = new ArrayList<>(List.of(Topics.bodies(reader, name, name)));
            SUBSCRIBERS.forEach(suffix -> all.add(Topics.bodies(reader, name, name + suffix)));
            ShardReader shard = reader.streams().read(name, "shardId-000000000000", StartPosition.oldest());
            List<String> records = new ArrayList<>();
            Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).until(() -> {
                shard.poll(10_000).forEach(record -> records.add(record.text()));
                return records.contains("-1");
            });
            all.add(records);
            Awaitility.await()
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(() ->
                            reader.consumerGroups().describe(name, "pipe:p").lagRecords() == 0);
            assertThat(Topics.bodies(reader, name, name + PIPED)).containsExactlyInAnyOrderElementsOf(records);
            assertThat(new ItemCounter(copy, name).increment() - 1).isBetween(atLeast, atMost);
            for (List<String> found : all) {
                assertThat(found.size() - 1).isBetween(atLeast, atMost);
                assertThat(found.stream().map(Integer::valueOf).sorted().toList())
                        .isEqualTo(IntStream.range(-1, found.size() - 1).boxed().toList());
            }
        }
    }

    /** Ends the writes, and returns how many numbers are acknowledged. */
    public int finish() {
        stop.stop();
        writing.join();
        return acknowledged.get();
    }

    @Override
    public void close() {
        stop.stop();
        client.close();
    }
}
