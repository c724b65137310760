package io.sluice.client.bench.fanout;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntPredicate;

/** A temporary topic or stream under load. Closing deletes it. */
public interface FanoutTarget extends AutoCloseable {
    /** How many readers get each message. */
    int readers();

    /** Messages by which the readers may fall behind before senders without a rate wait. */
    int lagMax();

    /** Whether the readers begin only when the senders have ended. */
    default boolean readsAfterwards() {
        return false;
    }

    /** Returns when the messages, numbered from {@code first} within their sender, are acknowledged. */
    void send(int sender, long first, List<byte[]> bodies);

    /** Each poller is run again and again by a thread of its own. */
    List<Runnable> pollers(Sink sink);

    @Override
    void close();

    /** Takes what was read. */
    interface Sink {
        int UNORDERED = -1;

        /**
         * Within one {@code partition} of a reader, each sender's messages must come in order. A message that its queue
         * {@code redelivered} after a lease ran out is not a second copy.
         */
        void accept(int reader, int partition, List<String> bodies, IntPredicate redelivered);

        /** The same for a reader that has bytes, which need not be decoded to be checked. */
        default void acceptBytes(int reader, int partition, List<ByteBuffer> bodies, IntPredicate redelivered) {
            accept(
                    reader,
                    partition,
                    bodies.stream()
                            .map(body -> StandardCharsets.UTF_8.decode(body).toString())
                            .toList(),
                    redelivered);
        }
    }
}
