package io.sluice.node.raft.transport;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when each tablet may send its next append to one node. An append is built only once it has a {@link Turn},
 * so what waits for a narrow line stays in the log, and has no deadline.
 *
 * <ul>
 *   <li>The <i>window</i> bounds the bytes that have not arrived. It follows the line's speed, so that they queue for
 *       about {@link #QUEUE_NANOS}. Small commits wait no longer behind them, nor do heartbeats in a router.
 *   <li>{@link #UNANSWERED_BYTES_MAX} bounds what the other node has to keep on its heap.
 *   <li>Tablets that wait get equal bytes, by fair queueing. So one that sends little goes first.
 * </ul>
 *
 * <p>The last append may exceed a bound, because an entry cannot be split. Thread-safe, and never blocks.
 */
public final class SendWindow {
    static final long WINDOW_BYTES_MIN = 128 << 10;
    static final long WINDOW_BYTES_MAX = 8 << 20;
    static final long UNANSWERED_BYTES_MAX = 32 << 20;

    /** Leaves room for the others if a replica answers nothing. */
    static final long SENDER_BYTES_MAX = UNANSWERED_BYTES_MAX / 4;

    static final long QUEUE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The window is at most so many times what the line has been seen to carry. */
    private static final int GROWTH_MAX = 4;

    /** So few bytes on an empty line measure its round trip, and not its speed. */
    private static final long SMALL_BYTES = 4 << 10;

    private final LongSupplier nanoClock;

    /** In the order of their coming. None of them could be admitted now, so whoever can be overtakes nobody. */
    private final List<Waiter> waiting = new ArrayList<>();

    private volatile long windowBytes = WINDOW_BYTES_MIN;
    private long travellingBytes;
    private long unansweredBytes;
    private long roundTripNanos;

    /** When a good part of the window was last in use. */
    private long usedNanos;

    /** The greatest start tag that has been admitted. Tags count bytes; the least finish tag goes next. */
    private long virtualTime;

    private record Waiter(Sender sender, long bytes, Consumer<Turn> admitted) {}

    SendWindow(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.usedNanos = nanoClock.getAsLong();
    }

    public Sender newSender() {
        return new Sender();
    }

    /** One tablet's share. It waits for one turn at a time. */
    public final class Sender {
        private long finishTag;
        private long ownUnansweredBytes;

        private Sender() {}

        /** For an append of several entries. Two of them fill the window, so the line never runs empty. */
        public long appendBytesMax() {
            return windowBytes / 2;
        }

        /**
         * Takes a turn at once, or else begins to wait for one.
         *
         * @param admitted gets the turn if the result is empty; must not block
         */
        public Optional<Turn> takeTurn(long bytes, Consumer<Turn> admitted) {
            synchronized (SendWindow.this) {
                finishTag = Math.max(finishTag, virtualTime) + bytes;
                if (hasRoomFor(this)) {
                    return Optional.of(admit(this, bytes));
                }
                waiting.add(new Waiter(this, bytes, admitted));
                return Optional.empty();
            }
        }
    }

    /** The room for one append. Its holder passes it to {@link RaftConnections#append}, or ends it. */
    public final class Turn {
        private final Sender sender;
        private final long bytes;
        private final long beganNanos;

        /** What travelled when it began, itself included. */
        private final long queuedBytes;

        private boolean travels = true;
        private boolean ended;

        private Turn(Sender sender, long bytes, long beganNanos) {
            this.sender = sender;
            this.bytes = bytes;
            this.beganNanos = beganNanos;
            this.queuedBytes = travellingBytes;
        }

        /** Whether others may soon wait for its arrival. */
        boolean fillsWindow() {
            return queuedBytes >= windowBytes / 2;
        }

        /** The other node has read the append. */
        void arrived() {
            List<Runnable> admitted;
            synchronized (SendWindow.this) {
                if (travels) {
                    resize(queuedBytes, Math.max(1, nanoClock.getAsLong() - beganNanos));
                    leaveLine();
                }
                admitted = admitWaiting();
            }
            admitted.forEach(Runnable::run);
        }

        /** The append was answered, has failed, or is not sent. Can be repeated. */
        public void end() {
            List<Runnable> admitted;
            synchronized (SendWindow.this) {
                if (!ended) {
                    ended = true;
                    leaveLine();
                    unansweredBytes -= bytes;
                    sender.ownUnansweredBytes -= bytes;
                }
                admitted = admitWaiting();
            }
            admitted.forEach(Runnable::run);
        }

        private void leaveLine() {
            travellingBytes -= travels ? bytes : 0;
            travels = false;
        }
    }

    /** A new connection may take another way. Its handshake took at least a round trip. */
    synchronized void connected(long handshakeNanos) {
        roundTripNanos = handshakeNanos;
        windowBytes = WINDOW_BYTES_MIN;
    }

    private boolean hasRoomFor(Sender sender) {
        return travellingBytes < windowBytes
                && unansweredBytes < UNANSWERED_BYTES_MAX
                && sender.ownUnansweredBytes < SENDER_BYTES_MAX;
    }

    private Turn admit(Sender sender, long bytes) {
        long now = nanoClock.getAsLong();
        virtualTime = Math.max(virtualTime, sender.finishTag - bytes);
        travellingBytes += bytes;
        unansweredBytes += bytes;
        sender.ownUnansweredBytes += bytes;
        // The line may have narrowed since the window was in use, so each second without that halves it.
        long unusedSeconds = Math.min(Integer.SIZE, TimeUnit.NANOSECONDS.toSeconds(now - usedNanos));
        if (unusedSeconds > 0 || travellingBytes >= windowBytes / (2 * GROWTH_MAX)) {
            windowBytes = Math.max(WINDOW_BYTES_MIN, windowBytes >> unusedSeconds);
            usedNanos = now;
        }
        return new Turn(sender, bytes, now);
    }

    /** Returns the calls that hand out the turns, to be made without the lock. */
    private List<Runnable> admitWaiting() {
        if (waiting.isEmpty()) {
            return List.of();
        }
        List<Runnable> admitted = new ArrayList<>();
        for (Waiter next = nextWaiter(); next != null; next = nextWaiter()) {
            waiting.remove(next);
            Consumer<Turn> holder = next.admitted;
            Turn turn = admit(next.sender, next.bytes);
            admitted.add(() -> holder.accept(turn));
        }
        return admitted;
    }

    private @Nullable Waiter nextWaiter() {
        Waiter next = null;
        for (Waiter each : waiting) {
            if (hasRoomFor(each.sender) && (next == null || each.sender.finishTag < next.sender.finishTag)) {
                next = each;
            }
        }
        return next;
    }

    /** So many bytes took so long. Few that were fast do not show that the line is narrow, so they shrink nothing. */
    private void resize(long bytes, long nanos) {
        roundTripNanos = bytes <= SMALL_BYTES ? nanos : Math.min(roundTripNanos, nanos);
        long allowedNanos = roundTripNanos + QUEUE_NANOS;
        long fittingBytes = (long) (bytes * Math.min(GROWTH_MAX, (double) allowedNanos / nanos));
        long resized = nanos > allowedNanos ? Math.min(windowBytes, fittingBytes) : Math.max(windowBytes, fittingBytes);
        windowBytes = Math.max(WINDOW_BYTES_MIN, Math.min(WINDOW_BYTES_MAX, resized));
    }
}
