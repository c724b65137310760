package io.sluice.client.consumer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The messages held by the consumer, by receipt; bounded by twice the prefetch. Not thread-safe. */
final class LeasedMessages {
    private final Map<String, LeasedMessage> items = new LinkedHashMap<>();
    private final Map<String, Integer> attempts = new HashMap<>();

    void add(LeasedMessage item) {
        items.put(item.receipt(), item);
    }

    @Nullable
    LeasedMessage find(String receipt) {
        return items.get(receipt);
    }

    /** Returns why the handler of a message failed; the reason is empty when unknown. */
    HandlerResult.Failed failure(String receipt) {
        LeasedMessage item = items.get(receipt);
        return item == null ? HandlerResult.Failed.because("") : item.failure();
    }

    /** Splits messages that are sending into requests. The consumer holds each until its request is answered. */
    List<OutputBatch> batches(List<String> receipts) {
        List<OutputBatch> batches = new ArrayList<>();
        for (String receipt : receipts) {
            while (batches.isEmpty() || !batches.getLast().add(receipt, outputs(receipt))) {
                batches.add(new OutputBatch());
            }
        }
        return batches;
    }

    PendingOutputs outputs(String receipt) {
        return Objects.requireNonNull(items.get(receipt)).outputs();
    }

    /** 1 when unknown. */
    long receiveCount(String receipt) {
        LeasedMessage item = items.get(receipt);
        return item == null
                ? 1
                : Long.parseLong(item.message().systemAttributes().getOrDefault("ApproximateReceiveCount", "1"));
    }

    @Nullable
    LeasedMessage remove(String receipt) {
        attempts.remove(receipt);
        return items.remove(receipt);
    }

    /** Increments and returns the number of failed requests for this receipt. */
    int attempts(String receipt) {
        return attempts.merge(receipt, 1, Integer::sum);
    }

    int size() {
        return items.size();
    }

    boolean isEmpty() {
        return items.isEmpty();
    }

    List<LeasedMessage> all() {
        return List.copyOf(items.values());
    }

    /**
     * Returns the messages whose visibility timeout must be extended: last set at least {@code ageNanos} ago, received
     * less than {@code inHandNanosMax} ago, and not being acknowledged or returned.
     */
    List<LeasedMessage> due(long nowNanos, long ageNanos, long inHandNanosMax) {
        List<LeasedMessage> due = new ArrayList<>();
        for (LeasedMessage item : items.values()) {
            if (item.needsLease()
                    && nowNanos - item.hiddenSinceNanos() >= ageNanos
                    && nowNanos - item.receivedNanos() < inHandNanosMax) {
                due.add(item);
            }
        }
        return due;
    }

    /** Records that the node has extended a lease by a request that was sent at this time. */
    void confirmed(String receipt, long sentNanos) {
        LeasedMessage item = items.get(receipt);
        if (item != null) {
            item.confirmed(sentNanos);
        }
    }

    /** Returns the receipts of waiting, running or sending messages whose last confirmed lease has run out. */
    List<String> expired(long nowNanos, long leaseNanos) {
        return items.values().stream()
                .filter(item -> item.needsLease() && nowNanos - item.confirmedNanos() >= leaseNanos)
                .map(LeasedMessage::receipt)
                .toList();
    }
}
