package io.sluice.node.cluster.memory;

import io.sluice.node.raft.api.ProposeFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the sum of what requests, responses and deliveries hold. Each takes a {@link Reservation} and grows it before
 * it allocates. Large reservations leave room for small ones, and one account leaves room for the others. Raft's own
 * traffic takes none. Thread-safe.
 */
public final class MemoryBudget {
    /** Up to this size a reservation is small: probes, deletes, and calls with ordinary messages. */
    public static final long SMALL_BYTES_MAX = 64 << 10;

    /** While memory is short, an upload or the reading of a response may take so many calls of {@link #tick}. */
    public static final int CALLER_TICKS_MAX = 15;

    // The shares, in eighths of the limit.
    private static final int LARGE_OF_ALL = 7;
    private static final int LARGE_OF_ACCOUNT = 5;
    private static final int SMALL_OF_ALL = 8;
    private static final int SMALL_OF_ACCOUNT = 6;

    private final long limitBytes;
    private final Map<String, Long> usedByAccount = new HashMap<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private final Map<Reservation, Transfer> transfers = new ConcurrentHashMap<>();
    private final AtomicLong ticks = new AtomicLong();
    private long refusalsAtTick;
    private long usedBytes;
    private int largeReservations;
    private long refusals;

    private record Waiter(Reservation reservation, long bytes, CompletableFuture<Void> granted) {}

    private record Transfer(long beganTick, Runnable abort) {}

    public MemoryBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** A third of the heap. The rest is for write buffers, Raft's logs and the collector. */
    public static MemoryBudget ofHeap() {
        return ofHeapLess(0);
    }

    /** Leaves a part of that third to a cache. */
    public static MemoryBudget ofHeapLess(long cacheBytes) {
        return new MemoryBudget(Runtime.getRuntime().maxMemory() / 3 - cacheBytes);
    }

    /** The retryable failure of work that got no memory. */
    public static ProposeFailure exhausted() {
        return ProposeFailure.overloaded("this node has no memory to spare at the moment");
    }

    /** Returns an empty reservation that counts against this account's share. */
    public Reservation open(String account) {
        return new Reservation(account);
    }

    public long limitBytes() {
        return limitBytes;
    }

    public synchronized long usedBytes() {
        return usedBytes;
    }

    public synchronized int waiting() {
        return waiters.size();
    }

    /** How often a reservation could not grow. */
    public synchronized long refusals() {
        return refusals;
    }

    /** Call it every second. If somebody lacked memory since, it aborts the work that slow callers hold up. */
    public void tick() {
        long now = ticks.incrementAndGet();
        if (wasShort()) {
            transfers.forEach((reservation, transfer) -> {
                if (now - transfer.beganTick > CALLER_TICKS_MAX && transfers.remove(reservation, transfer)) {
                    transfer.abort.run();
                }
            });
        }
    }

    private synchronized boolean wasShort() {
        boolean refused = refusals > refusalsAtTick;
        refusalsAtTick = refusals;
        return refused || !waiters.isEmpty();
    }

    /** The only large reservation always fits, or a small heap could never serve the largest legal call. */
    private boolean fits(Reservation reservation, long bytes) {
        long more = bytes - reservation.heldBytes;
        boolean large = bytes > SMALL_BYTES_MAX;
        if (more <= 0 || (large && largeReservations == (reservation.isLarge() ? 1 : 0))) {
            return true;
        }
        long eighth = limitBytes / 8;
        return usedBytes + more <= eighth * (large ? LARGE_OF_ALL : SMALL_OF_ALL)
                && usedByAccount.getOrDefault(reservation.account, 0L) + more
                        <= eighth * (large ? LARGE_OF_ACCOUNT : SMALL_OF_ACCOUNT);
    }

    private void set(Reservation reservation, long bytes) {
        long more = bytes - reservation.heldBytes;
        largeReservations -= reservation.isLarge() ? 1 : 0;
        reservation.heldBytes = bytes;
        largeReservations += reservation.isLarge() ? 1 : 0;
        usedBytes += more;
        if (more != 0) {
            usedByAccount.merge(reservation.account, more, (old, added) -> old + added == 0 ? null : old + added);
        }
    }

    /** Serves the waiters that fit, oldest first. Their futures must be completed outside the lock. */
    private List<Waiter> grant() {
        if (waiters.isEmpty()) {
            return List.of();
        }
        List<Waiter> served = new ArrayList<>();
        for (Iterator<Waiter> each = waiters.iterator(); each.hasNext(); ) {
            Waiter waiter = each.next();
            if (waiter.reservation.take(waiter.bytes)) {
                each.remove();
                served.add(waiter);
            }
        }
        return served;
    }

    /** The bytes that one piece of work holds. Thread-safe. */
    public final class Reservation implements AutoCloseable {
        private String account;
        private long heldBytes;
        private volatile boolean closed;

        private Reservation(String account) {
            this.account = account;
        }

        /** Grows to this size if there is room; returns whether the reservation has it now. */
        public boolean tryGrowTo(long bytes) {
            synchronized (MemoryBudget.this) {
                boolean taken = take(bytes);
                refusals += taken ? 0 : 1;
                return taken;
            }
        }

        /** Completes when the reservation has this size; fails with {@link #exhausted} after the wait. */
        public CompletableFuture<Void> growTo(long bytes, Duration waitMax) {
            Waiter waiter = new Waiter(this, bytes, new CompletableFuture<>());
            synchronized (MemoryBudget.this) {
                if (take(bytes)) {
                    return CompletableFuture.allOf();
                }
                waiters.add(waiter);
            }
            return waiter.granted
                    .orTimeout(waitMax.toMillis(), TimeUnit.MILLISECONDS)
                    // A stage of its own, because the caller may cancel the last one.
                    .whenComplete((done, late) -> {
                        if (late != null) {
                            giveUp(waiter);
                        }
                    })
                    .exceptionally(late -> {
                        throw exhausted();
                    });
        }

        /** Counts memory that is already allocated and cannot be dropped. Others wait for it. */
        public void countAnyway(long bytes) {
            synchronized (MemoryBudget.this) {
                if (!closed && bytes > heldBytes) {
                    set(this, bytes);
                }
            }
        }

        /** Whether the reservation could grow to this size now. */
        public boolean hasRoomFor(long bytes) {
            synchronized (MemoryBudget.this) {
                return fits(this, bytes);
            }
        }

        /** Moves the reservation to an account, once the caller is known. */
        public void assignTo(String owner) {
            synchronized (MemoryBudget.this) {
                long bytes = heldBytes;
                set(this, 0);
                account = owner;
                set(this, bytes);
            }
        }

        /** From now on only the caller's pace decides when this ends. {@code abort} must lead to {@link #close}. */
        public void awaitCaller(Runnable abort) {
            transfers.putIfAbsent(this, new Transfer(ticks.get(), abort));
            if (closed) {
                stopAwaitingCaller();
            }
        }

        public void stopAwaitingCaller() {
            transfers.remove(this);
        }

        /** Gives everything back. Can be repeated. Growing fails from then on. */
        @Override
        public void close() {
            if (!closed) {
                closed = true;
                stopAwaitingCaller();
                shrinkTo(0);
            }
        }

        /** Gives back what it has beyond this size. */
        public void shrinkTo(long bytes) {
            List<Waiter> served;
            synchronized (MemoryBudget.this) {
                boolean frees = heldBytes > bytes;
                set(this, Math.min(bytes, heldBytes));
                served = frees ? grant() : List.of();
            }
            served.forEach(waiter -> waiter.granted.complete(null));
        }

        private boolean take(long bytes) {
            boolean taken = !closed && fits(this, bytes);
            if (taken && bytes > heldBytes) {
                set(this, bytes);
            }
            return taken;
        }

        private void giveUp(Waiter waiter) {
            synchronized (MemoryBudget.this) {
                waiters.remove(waiter);
                refusals++;
            }
        }

        private boolean isLarge() {
            return heldBytes > SMALL_BYTES_MAX;
        }
    }
}
