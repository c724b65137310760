package io.sluice.peers;

import io.sluice.client.bench.fanout.FanoutTarget;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** Two consumers of a broker, as the benchmark's load needs them. */
record BrokerTarget(Broker broker) implements FanoutTarget {
    private static final int CONSUMERS = 2;
    private static final int QUEUE_LAG_MAX = 2_000;
    private static final int STREAM_LAG_MAX = 50_000;

    @Override
    public int readers() {
        return broker.readers();
    }

    @Override
    public int lagMax() {
        return readers() == 1 ? QUEUE_LAG_MAX : STREAM_LAG_MAX;
    }

    @Override
    public void send(int sender, long first, List<byte[]> bodies) {
        call(() -> {
            broker.send(sender, bodies);
            return true;
        });
    }

    @Override
    public List<Runnable> pollers(Sink sink) {
        return IntStream.range(0, CONSUMERS)
                .mapToObj(number -> poller(number, sink))
                .toList();
    }

    private Runnable poller(int number, Sink sink) {
        Callable<List<byte[]>> consumer = call(() -> broker.consumer(number));
        return () -> sink.acceptBytes(
                number % readers(),
                Sink.UNORDERED,
                call(consumer).stream().map(ByteBuffer::wrap).toList(),
                any -> false);
    }

    @Override
    public void close() {
        call(() -> {
            broker.delete();
            return true;
        });
    }

    private static <T> T call(Callable<T> work) {
        try {
            return work.call();
        } catch (Exception e) {
            throw new IllegalStateException("the broker failed", e);
        }
    }
}
