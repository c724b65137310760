package io.sluice.client.bench.fanout;

import io.sluice.client.OutgoingRecord;
import io.sluice.client.ShardInfo;
import io.sluice.client.ShardReader;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamClient;
import io.sluice.client.StreamProducer;
import io.sluice.client.StreamReader;
import io.sluice.client.StreamRecord;
import io.sluice.client.bench.load.Bodies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A stream whose readers each poll all shards. */
public final class StreamTarget implements FanoutTarget {
    private static final int BUFFER_BYTES = 32 << 20;
    private static final int RECORDS_MAX = 10_000;
    private static final int LAG_MAX = 50_000;
    private static final int POLLERS_MAX = 1_000;
    private static final Duration WAIT = Duration.ofSeconds(1);

    private final StreamClient streams;
    private final String stream = "bench-" + Bodies.newRun();
    private final int readers;
    private final boolean afterwards;
    /** Replaced after a failure. */
    private @Nullable StreamProducer producer;

    private final Duration pollInterval;

    /**
     * Each reader polls each shard at most once per {@code pollInterval}, unless it is behind. With an interval of zero
     * it waits on all shards at once.
     */
    public StreamTarget(SluiceClient client, int shards, int readers, Duration pollInterval) {
        this(client, shards, readers, pollInterval, false);
    }

    public StreamTarget(SluiceClient client, int shards, int readers, Duration pollInterval, boolean afterwards) {
        this.afterwards = afterwards;
        FanoutOptions.range("shards", shards, 1, POLLERS_MAX);
        this.streams = client.streams();
        this.readers = FanoutOptions.range("readers", readers, 1, POLLERS_MAX / shards);
        this.pollInterval = pollInterval;
        streams.createStream(stream, shards);
    }

    @Override
    public int readers() {
        return readers;
    }

    @Override
    public int lagMax() {
        return afterwards ? Integer.MAX_VALUE : LAG_MAX;
    }

    @Override
    public boolean readsAfterwards() {
        return afterwards;
    }

    @Override
    public void send(int sender, long first, List<byte[]> bodies) {
        StreamProducer used = producer();
        var sent = used.sendAll(IntStream.range(0, bodies.size())
                .mapToObj(i -> OutgoingRecord.of(sender + "-" + (first + i), bodies.get(i)))
                .toList());
        try {
            sent.forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            discard(used);
            throw e.getCause() instanceof SluiceException cause ? cause : e;
        }
    }

    private synchronized StreamProducer producer() {
        if (producer == null) {
            producer = streams.producer(stream, BUFFER_BYTES);
        }
        return producer;
    }

    private synchronized void discard(StreamProducer failed) {
        if (failed.equals(producer)) {
            producer = null;
        }
    }

    @Override
    public List<Runnable> pollers(Sink sink) {
        List<ShardInfo> shards = streams.shards(stream);
        if (pollInterval.isZero() && !afterwards) {
            return IntStream.range(0, readers)
                    .mapToObj(reader -> wholeStream(reader, shards, sink))
                    .toList();
        }
        List<Runnable> pollers = new ArrayList<>();
        for (int i = 0; i < readers * shards.size(); i++) {
            int reader = i % readers;
            int shard = i / readers;
            ShardReader records = streams.read(stream, shards.get(shard).id(), StartPosition.oldest());
            pollers.add(() -> {
                long nextNanos = System.nanoTime() + pollInterval.toNanos();
                pass(records.poll(RECORDS_MAX, WAIT), reader, shard, sink);
                if (records.lag() == 0) {
                    LockSupport.parkNanos(nextNanos - System.nanoTime());
                }
            });
        }
        return pollers;
    }

    private Runnable wholeStream(int reader, List<ShardInfo> shards, Sink sink) {
        List<String> ids = shards.stream().map(ShardInfo::id).toList();
        StreamReader records = streams.read(stream, StartPosition.oldest());
        return () -> records.poll(RECORDS_MAX, WAIT).stream()
                .collect(Collectors.groupingBy(record -> record.id().shardId()))
                .forEach((shard, ofShard) -> pass(ofShard, reader, ids.indexOf(shard), sink));
    }

    private static void pass(List<StreamRecord> records, int reader, int shard, Sink sink) {
        sink.acceptBytes(reader, shard, records.stream().map(StreamRecord::data).toList(), index -> false);
    }

    @Override
    public void close() {
        streams.deleteStream(stream);
    }
}
