package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.OutgoingRecord;
import io.sluice.client.ShardInfo;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamClient;
import io.sluice.client.StreamProducer;
import io.sluice.client.StreamReader;
import io.sluice.client.StreamRecord;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Writers with numbered keys and a reader go on while shards split and merge, and leaders die and freeze. */
@Tag("faults")
@Order(ClustersInTurn.KILLS_NODES)
final class ReshardTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final String STREAM = "resharded";
    private static final int KEYS = 12;

    private final Cluster cluster = CLUSTER.get();

    @AutoClose
    private final SluiceClient client = cluster.client();

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private final StreamClient streams = client.streams();
    private final Map<String, Integer> written = new ConcurrentHashMap<>();
    private final List<Future<?>> writers = new ArrayList<>();
    private volatile boolean writing = true;

    @Test
    @Timeout(600)
    void eachKeyArrivesWholeAndInOrder() throws Exception {
        streams.createStream(STREAM, 2);
        StreamReader live = streams.read(STREAM, StartPosition.latest());
        StreamReader waiting = streams.read(STREAM, StartPosition.latest());
        Map<String, Integer> read = new ConcurrentHashMap<>();
        Map<String, Integer> awaited = new ConcurrentHashMap<>();
        startWriters();
        Future<?> waiter = threads.submit(() -> {
            while (writing) {
                count(waiting.poll(1_000, Duration.ofSeconds(1)), awaited);
            }
        });
        Future<?> reader = threads.submit(() -> {
            while (writing) {
                readInOrder(live, read);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        });
        awaitProgress();

        split(0);
        whileDead(cluster.catalogLeader(), () -> split(2));
        cluster.leader().whilePaused(() -> merge(1));
        whileDead(cluster.leader(), () -> split(1));
        cluster.catalogLeader().whilePaused(() -> merge(0));
        streams.reshard(STREAM, 5);
        awaitProgress();

        writing = false;
        for (Future<?> writer : writers) {
            writer.get();
        }
        reader.get();
        waiter.get();
        Topics.awaitDelivered(client, STREAM);
        assertThat(readInOrder(live, read)).isEqualTo(written);
        while (!awaited.equals(written)) {
            List<StreamRecord> page = waiting.poll(1_000, Cluster.HEALTHY_WITHIN);
            assertThat(page).isNotEmpty();
            count(page, awaited);
        }
        assertThat(readInOrder(streams.read(STREAM, StartPosition.oldest()), new HashMap<>()))
                .isEqualTo(written);
        assertThat(open()).hasSize(5);
        assertThat(cluster.awaitConverged()).isEmpty();
    }

    /** Plain puts go to the nodes in turns, a producer goes to the leaders, and a topic delivers from within. */
    private void startWriters() {
        write("put", records -> streams.putAll(STREAM, records));
        StreamProducer producer = streams.producer(STREAM);
        write("producer", records -> {
            producer.sendAll(records);
            producer.flush();
        });
        String topic = client.topics().createTopic(STREAM);
        client.topics()
                .subscribe(topic, "kinesis", streams.describe(STREAM).arn(), Map.of("RawMessageDelivery", "true"));
        write(
                "topic",
                records -> records.forEach(record -> client.topics()
                        .publish(
                                topic,
                                TopicMessage.of(StandardCharsets.UTF_8
                                                .decode(record.data())
                                                .toString())
                                        .withGroup(record.partitionKey()))));
    }

    private void write(String writer, Consumer<List<OutgoingRecord>> send) {
        List<String> keys =
                IntStream.range(0, KEYS).mapToObj(key -> writer + key).toList();
        keys.forEach(key -> written.put(key, 0));
        writers.add(threads.submit(() -> {
            for (int round = 1; writing; round++) {
                int number = round;
                send.accept(keys.stream()
                        .map(key -> OutgoingRecord.of(key, Integer.toString(number)))
                        .toList());
                keys.forEach(key -> written.put(key, number));
            }
        }));
    }

    private static Map<String, Integer> readInOrder(StreamReader reader, Map<String, Integer> counts) {
        for (List<StreamRecord> page = reader.poll(1_000); !page.isEmpty(); page = reader.poll(1_000)) {
            count(page, counts);
        }
        return counts;
    }

    private static void count(List<StreamRecord> page, Map<String, Integer> counts) {
        page.forEach(record -> assertThat(counts.merge(record.partitionKey(), 1, Integer::sum))
                .as("%s", record)
                .hasToString(record.text()));
    }

    private void split(int position) {
        ShardInfo shard = open().get(position);
        streams.split(STREAM, shard.id(), shard.middle());
        awaitProgress();
    }

    private void merge(int position) {
        List<ShardInfo> open = open();
        streams.merge(STREAM, open.get(position).id(), open.get(position + 1).id());
        awaitProgress();
    }

    /** The kill races with the change. */
    private void whileDead(NodeProcess node, Runnable change) throws Exception {
        Future<?> changed = threads.submit(change);
        node.kill();
        changed.get();
        node.start();
        cluster.awaitLed();
    }

    private List<ShardInfo> open() {
        return streams.shards(STREAM).stream()
                .filter(ShardInfo::open)
                .sorted(Comparator.comparing(ShardInfo::firstHashKey))
                .toList();
    }

    private void awaitProgress() {
        Map<String, Integer> before = Map.copyOf(written);
        Awaitility.await()
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> writers.stream().anyMatch(Future::isDone)
                        || before.entrySet().stream()
                                .allMatch(key -> written.getOrDefault(key.getKey(), 0) > key.getValue() + 1));
    }
}
