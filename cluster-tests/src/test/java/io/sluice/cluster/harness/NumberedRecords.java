package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.OutgoingRecord;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.ShardInfo;
import io.sluice.client.SluiceClient;
import io.sluice.client.StreamClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Puts the numbers from 1 under each of some keys. */
public final class NumberedRecords {
    public static final List<String> KEYS =
            IntStream.range(0, 24).mapToObj(key -> "k" + key).toList();

    private final SluiceClient client;
    private final StreamClient streams;
    private final String stream;
    private final AtomicInteger rounds = new AtomicInteger();

    /** Creates the stream. */
    public NumberedRecords(SluiceClient client, String stream, int shards) {
        this.client = client;
        this.streams = client.streams();
        this.stream = stream;
        streams.createStream(stream, shards);
    }

    /** One more record for each key. From one thread. */
    public void put() {
        streams.putAll(
                stream,
                KEYS.stream()
                        .map(key -> OutgoingRecord.of(key, Integer.toString(rounds.get() + 1)))
                        .toList());
        rounds.incrementAndGet();
    }

    /** The numbers that each key has. */
    public List<Integer> numbers() {
        return IntStream.rangeClosed(1, rounds.get()).boxed().toList();
    }

    /** Empties the FIFO queue of a pipe, which must have each record once, and each key in order. */
    public void checkPiped(String queue) {
        Map<String, List<Integer>> byKey = new TreeMap<>();
        for (ReceivedMessage message : Topics.drain(client, queue)) {
            byKey.computeIfAbsent(message.systemAttributes().get("MessageGroupId"), any -> new ArrayList<>())
                    .add(Integer.valueOf(message.body()));
        }
        assertThat(byKey.values()).hasSameSizeAs(KEYS).containsOnly(numbers());
    }

    public void split(int position) {
        ShardInfo shard = open().get(position);
        streams.split(stream, shard.id(), shard.middle());
    }

    public void merge(int position) {
        List<ShardInfo> open = open();
        streams.merge(stream, open.get(position).id(), open.get(position + 1).id());
    }

    private List<ShardInfo> open() {
        return streams.shards(stream).stream()
                .filter(ShardInfo::open)
                .sorted(Comparator.comparing(ShardInfo::firstHashKey))
                .toList();
    }
}
