package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.hash.Hashing;
import io.sluice.client.MessageAttribute;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.PipeClient;
import io.sluice.client.ShardInfo;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamConsumer;
import io.sluice.client.StreamConsumerOptions;
import io.sluice.client.TopicMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Like {@link StoredThings}, for what came after queues: topics, streams, consumer groups, pipes and item tables. */
public final class StoredFanout {
    private static final String TOPIC = "kept-topic";
    private static final String FIFO_TOPIC = "kept-topic.fifo";
    private static final String STREAM = "kept-stream";
    private static final String SUBSCRIBER = "kept-subscriber";
    private static final String PIPED = "kept-piped";
    private static final String CONSUMER_GROUP = "kept-readers";

    /** Large enough for a segment file; smaller records lie in RocksDB. */
    private static final int LARGE_BYTES = 1 << 20;

    private final SluiceClient client;
    private final ItemCounter counter;

    public StoredFanout(Cluster cluster, SluiceClient client) {
        this.client = client;
        this.counter = new ItemCounter(cluster, "kept-items");
    }

    /** Creates the resources, and gives each some data. */
    public void store() {
        client.queues().createQueue(SUBSCRIBER);
        client.queues().createQueue(PIPED);
        client.topics().createTopic(TOPIC, Map.of("DisplayName", "shop"), Map.of("team", "blue"));
        client.topics()
                .subscribe(TOPIC, SUBSCRIBER, Map.of("RawMessageDelivery", "true", "FilterPolicy", "{\"n\":[1]}"));
        client.topics().createTopic(FIFO_TOPIC, Map.of("ContentBasedDeduplication", "true"), Map.of());
        client.streams().createStream(STREAM, 2, Map.of("team", "red"));
        client.streams().setRetention(STREAM, Duration.ofDays(30));
        client.pipes()
                .create(
                        PipeClient.Source.ofStream(STREAM),
                        PipeClient.Definition.toQueue("p", PIPED).withFilterPolicy("{\"n\":[1]}"),
                        StartPosition.oldest());
        counter.createTable();
        assertThat(counter.increment()).isOne();
        write("before the split");
        ShardInfo first = client.streams().shards(STREAM).get(0);
        client.streams().split(STREAM, first.id(), first.middle());
        write("after the split");
        StreamConsumerOptions options = StreamConsumerOptions.of(STREAM, CONSUMER_GROUP);
        try (StreamConsumer consumer = client.consumerGroups().consume(options, lease -> record -> {})) {
            awaitNoLag(CONSUMER_GROUP);
        }
    }

    /** Publishes and puts, and waits until the subscription and the pipe have passed on what their filters match. */
    public void write(String text) {
        write(text, LARGE_BYTES);
    }

    /** The same with another size of the largest record. */
    public void write(String text, int largeBytes) {
        for (String n : List.of("1", "2")) {
            client.topics().publish(TOPIC, TopicMessage.of(text).withAttribute("n", MessageAttribute.number(n)));
            client.streams().put(STREAM, OutgoingRecord.of("key-" + n, "{\"n\":%s,\"at\":\"%s\"}".formatted(n, text)));
        }
        client.streams().put(STREAM, OutgoingRecord.of(text, "x".repeat(largeBytes - text.length())));
        Topics.awaitDelivered(client, TOPIC);
        awaitNoLag("pipe:p");
    }

    private void awaitNoLag(String group) {
        await().atMost(Cluster.HEALTHY_WITHIN)
                .ignoreExceptionsInstanceOf(SluiceException.class)
                .until(() -> client.consumerGroups().describe(STREAM, group).lagRecords() == 0);
    }

    /** All that calls tell of them. The publish to the FIFO topic is a duplicate from the second time on. */
    public SortedMap<String, Object> described() {
        SortedMap<String, Object> all = new TreeMap<>();
        all.put("topics", client.topics().listTopics());
        all.put("topic attributes", client.topics().describe(TOPIC).attributes());
        all.put("topic tags", client.topics().tags(TOPIC));
        String subscription = client.topics().subscriptions(TOPIC).get(0).arn();
        all.put("subscription", client.topics().subscriptionAttributes(subscription));
        all.put(
                "duplicate",
                client.topics().publish(FIFO_TOPIC, TopicMessage.of("once").withGroup("g")));
        all.put("stream", client.streams().describe(STREAM));
        all.put("stream tags", client.streams().tags(STREAM));
        all.put("shards", client.streams().shards(STREAM));
        all.put("records", records());
        all.put(
                "pipes",
                client.pipes().list(PipeClient.Source.ofStream(STREAM)).stream()
                        .map(PipeClient.Info::definition)
                        .toList());
        all.put(
                "checkpoints",
                client.consumerGroups().describe(STREAM, CONSUMER_GROUP).shards().stream()
                        .map(shard -> shard.id() + " " + shard.checkpoint() + " " + shard.lagRecords())
                        .toList());
        return all;
    }

    private List<String> records() {
        return client.streams().shards(STREAM).stream()
                .map(shard -> client.streams().read(STREAM, shard.id(), StartPosition.oldest()))
                .flatMap(reader -> Stream.generate(() -> reader.poll(100)).takeWhile(page -> !page.isEmpty()))
                .flatMap(List::stream)
                .map(record -> String.join(
                        " ",
                        record.id().shardId(),
                        record.id().sequenceNumber(),
                        record.arrival().toString(),
                        record.partitionKey(),
                        Hashing.crc32c().hashBytes(record.bytes()).toString()))
                .toList();
    }

    /** The subscription and the pipe have passed on each text once, and the item still counts. */
    public void assertPassedOn(String... texts) {
        assertThat(Topics.bodies(client, TOPIC, SUBSCRIBER)).containsExactly(texts);
        assertThat(Topics.drain(client, PIPED))
                .map(message -> message.body().replaceFirst(".*\"at\":\"(.*)\"}", "$1"))
                .containsExactly(texts);
        assertThat(counter.increment()).isEqualTo(2);
    }
}
