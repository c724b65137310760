package io.sluice.node.api.queue;

import io.sluice.node.command.QueueCommand.VisibilityChange;
import io.sluice.node.model.queue.Receipt;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The messages that a stream has received and not settled, which are returned to the queue when it ends. The list is
 * bounded: when it is full, the oldest message is dropped from it and counted, and becomes visible when its visibility
 * timeout ends. Not thread-safe.
 */
public final class UnsettledMessages {
    /** Maximum number of messages: twice the largest credit. */
    public static final int HELD_MAX = 20_000;

    private final int leaseSeconds;
    /** By message sequence, ordered by the time at which the lease began or was last extended. */
    private final Map<Long, Held> bySequence = new LinkedHashMap<>();

    private long forgotten;

    private record Held(long lease, long sinceNanos) {}

    /**
     * Creates an empty list.
     *
     * @param leaseSeconds duration of a session's leases from each extension; 0 if the stream is not a session
     */
    public UnsettledMessages(int leaseSeconds) {
        this.leaseSeconds = leaseSeconds;
    }

    /** Whether this is a session, which holds only messages that are still leased. */
    public boolean isSession() {
        return leaseSeconds > 0;
    }

    public int leaseSeconds() {
        return leaseSeconds;
    }

    /** Adds a message whose lease began or was extended at this time. */
    public void add(Receipt receipt, long nowNanos) {
        bySequence.remove(receipt.sequence());
        bySequence.put(receipt.sequence(), new Held(receipt.lease(), nowNanos));
        if (bySequence.size() > HELD_MAX) {
            Iterator<Long> oldest = bySequence.keySet().iterator();
            oldest.next();
            oldest.remove();
            forgotten++;
        }
    }

    public void settle(List<Receipt> receipts) {
        for (Receipt receipt : receipts) {
            remove(receipt);
        }
    }

    /** Removes a message; false if it was not held by this receipt. */
    public boolean remove(Receipt receipt) {
        Optional<Held> held =
                Optional.ofNullable(bySequence.get(receipt.sequence())).filter(one -> one.lease() == receipt.lease());
        held.ifPresent(one -> bySequence.remove(receipt.sequence()));
        return held.isPresent();
    }

    /** At most {@code receiptsMax} messages whose lease began or was last extended by this time, oldest first. */
    public List<Receipt> due(long sinceNanos, int receiptsMax) {
        List<Receipt> due = new ArrayList<>();
        for (Map.Entry<Long, Held> entry : bySequence.entrySet()) {
            if (entry.getValue().sinceNanos() - sinceNanos > 0 || due.size() == receiptsMax) {
                break;
            }
            due.add(new Receipt(entry.getKey(), entry.getValue().lease()));
        }
        return due;
    }

    /**
     * Removes up to {@code hidingsMax} messages and returns them as changes that make them visible at once. Returns an
     * empty list if none are left.
     */
    public List<VisibilityChange> take(int hidingsMax) {
        List<VisibilityChange> taken = new ArrayList<>(Math.min(hidingsMax, bySequence.size()));
        Iterator<Map.Entry<Long, Held>> entries = bySequence.entrySet().iterator();
        while (entries.hasNext() && taken.size() < hidingsMax) {
            Map.Entry<Long, Held> entry = entries.next();
            taken.add(new VisibilityChange(
                    new Receipt(entry.getKey(), entry.getValue().lease()), 0));
            entries.remove();
        }
        return taken;
    }

    /** Number of messages that were dropped because the list was full. */
    public long forgotten() {
        return forgotten;
    }

    public int size() {
        return bySequence.size();
    }
}
