package io.sluice.client.consumer;

import io.sluice.client.consumer.Step.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Pending receipts, and sent requests that wait for their outcome. Bounded by twice the prefetch, because a receipt is
 * here only while the consumer holds its message. Not thread-safe.
 */
final class StepQueue {
    private final Map<Kind, ArrayDeque<String>> waiting = new EnumMap<>(Kind.class);
    private final Map<Long, Step> sent = new LinkedHashMap<>();
    private long lastTag;

    StepQueue() {
        for (Kind kind : Kind.values()) {
            waiting.put(kind, new ArrayDeque<>());
        }
    }

    void add(Kind kind, String receipt) {
        of(kind).add(receipt);
    }

    int waiting(Kind kind) {
        return of(kind).size();
    }

    boolean isEmpty() {
        return sent.isEmpty() && waiting.values().stream().allMatch(ArrayDeque::isEmpty);
    }

    /** Removes and returns up to {@code max} pending receipts. */
    List<String> take(Kind kind, int max) {
        ArrayDeque<String> queue = of(kind);
        List<String> receipts = new ArrayList<>(Math.min(max, queue.size()));
        while (receipts.size() < max && !queue.isEmpty()) {
            receipts.add(queue.removeFirst());
        }
        return receipts;
    }

    /** Removes and returns the pending receipts that pass a test, if there are at least {@code least}. */
    List<String> take(Kind kind, Predicate<String> test, int least) {
        List<String> receipts = waiting(kind) < least
                ? List.of()
                : of(kind).stream().filter(test).toList();
        if (receipts.size() < least) {
            return List.of();
        }
        of(kind).removeIf(test);
        return receipts;
    }

    /** Records a sent request; returns its tag, which is never 0. */
    long sent(Step step) {
        lastTag++;
        sent.put(lastTag, step);
        return lastTag;
    }

    @Nullable
    Step answered(long tag) {
        return sent.remove(tag);
    }

    /** Number of messages for which such a request is in flight. */
    int inFlight(Kind kind) {
        int messages = 0;
        for (Step step : sent.values()) {
            if (step.kind() == kind) {
                messages += step.receipts().size();
            }
        }
        return messages;
    }

    /** Returns when the oldest unanswered request was sent; {@code nowNanos} when there is none. */
    long oldestNanos(long nowNanos) {
        for (Step step : sent.values()) {
            return step.sentNanos();
        }
        return nowNanos;
    }

    /** Makes unanswered requests pending again after the stream has ended; repeating them is harmless. */
    void streamEnded() {
        for (Step step : sent.values()) {
            if (step.kind() != Kind.EXTEND) {
                of(step.kind()).addAll(step.receipts());
            }
        }
        sent.clear();
    }

    private ArrayDeque<String> of(Kind kind) {
        ArrayDeque<String> queue = waiting.get(kind);
        if (queue == null) {
            throw new AssertionError("every kind has its queue");
        }
        return queue;
    }
}
