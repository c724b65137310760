package io.sluice.node.cluster.memory;

import java.util.Optional;

/**
 * Bounds a node's requests to outside endpoints, for web hooks, handlers and Firehose together: how many run, because
 * each may hold a file descriptor, and the bytes of large ones that are not written yet.
 *
 * <p>Each endpoint or pipe has a {@link Share}, which may take more only while it holds less than is still free. So the
 * busiest ones hold about the same, and leave room for a newcomer. Thread-safe.
 */
public final class OutboundBudget {
    /** A socket's buffer takes such a request whole, so its bytes do not count. */
    private static final int SMALL_BYTES = 64 << 10;

    /** About what a waiting request takes of the heap, with its connection. */
    private static final int CONNECTION_BYTES = 32 << 10;

    private final int connectionsMax;
    private final long unwrittenBytesMax;
    private int connections;
    private long unwrittenBytes;

    public OutboundBudget(int connectionsMax, long unwrittenBytesMax) {
        this.connectionsMax = connectionsMax;
        this.unwrittenBytesMax = unwrittenBytesMax;
    }

    public static OutboundBudget of(long descriptorsMax, MemoryBudget memory) {
        return new OutboundBudget(
                (int) Math.min(descriptorsMax, memory.limitBytes() / CONNECTION_BYTES), unwrittenBytesMax(memory));
    }

    /** A request is held up to three times until it is written, so those of all endpoints leave half of the memory. */
    public static long unwrittenBytesMax(MemoryBudget memory) {
        return memory.limitBytes() / 6;
    }

    public Share newShare() {
        return new Share();
    }

    public synchronized int freeConnections() {
        return connectionsMax - connections;
    }

    /** What one endpoint or pipe holds. */
    public final class Share {
        private int ownConnections;
        private long ownUnwrittenBytes;

        private Share() {}

        /**
         * How many requests it may begin.
         *
         * @param slow true for requests that may take long; they leave a quarter of the connections to the others
         */
        public int room(boolean slow) {
            synchronized (OutboundBudget.this) {
                // Half of the bytes are kept for shares that have no large request on its way.
                if (ownUnwrittenBytes > 0 && ownUnwrittenBytes >= unwrittenBytesMax / 2 - unwrittenBytes) {
                    return 0;
                }
                int free = freeConnections() - (slow ? connectionsMax / 4 : 0);
                return Math.max(0, (free - ownConnections + 1) / 2);
            }
        }

        public boolean isIdle() {
            synchronized (OutboundBudget.this) {
                return ownConnections == 0;
            }
        }

        /** Empty if there is no room for it. */
        public Optional<Request> tryBegin(int bytes, boolean slow) {
            int counted = bytes > SMALL_BYTES ? bytes : 0;
            synchronized (OutboundBudget.this) {
                if (room(slow) == 0 || (counted > 0 && unwrittenBytes >= unwrittenBytesMax)) {
                    return Optional.empty();
                }
                add(1, counted);
                return Optional.of(new Request(this, counted));
            }
        }

        private void add(int moreConnections, long moreBytes) {
            ownConnections += moreConnections;
            connections += moreConnections;
            ownUnwrittenBytes += moreBytes;
            unwrittenBytes += moreBytes;
        }
    }

    /** A running request. */
    public final class Request {
        private final Share share;
        private int bytes;

        private Request(Share share, int bytes) {
            this.share = share;
            this.bytes = bytes;
        }

        /** Can be repeated. */
        public void written() {
            synchronized (OutboundBudget.this) {
                share.add(0, -bytes);
                bytes = 0;
            }
        }

        /** To be called once. */
        public void ended() {
            synchronized (OutboundBudget.this) {
                written();
                share.add(-1, 0);
            }
        }
    }
}
