package io.sluice.client.consumer;

import io.sluice.client.ReceivedMessage;
import io.sluice.client.consumer.HandlerResult.Failed;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A message held by the consumer until it is acknowledged or returned. */
final class LeasedMessage {
    /** Progress of a message; it only moves forward. */
    enum Stage {
        /** Waiting for a handler thread. */
        WAITING,
        /** Being handled. */
        HANDLED,
        /** Handled, and being deleted with its outputs. It keeps its lease, and its message group waits. */
        SENDING,
        /** Being acknowledged or returned to the queue. */
        SETTLING
    }

    private final ReceivedMessage message;
    private final long receivedNanos;
    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.WAITING);
    private @Nullable Thread handlingThread;
    private long begunNanos;
    private boolean abandoned;
    // Accessed only on the consumer's event loop.
    private long hiddenSinceNanos;
    private long confirmedNanos;
    private Failed failure = Failed.because("");
    private @Nullable PendingOutputs outputs;
    private boolean leaseLost;

    LeasedMessage(ReceivedMessage message, long nowNanos) {
        this.message = message;
        this.receivedNanos = nowNanos;
        this.hiddenSinceNanos = nowNanos;
        this.confirmedNanos = nowNanos;
    }

    ReceivedMessage message() {
        return message;
    }

    String receipt() {
        return message.receipt();
    }

    /**
     * Moves to the next stage atomically. Of a thread that wants to handle the message and one that wants to return it,
     * only one succeeds.
     */
    boolean take(Stage from, Stage to) {
        return stage.compareAndSet(from, to);
    }

    long receivedNanos() {
        return receivedNanos;
    }

    long hiddenSinceNanos() {
        return hiddenSinceNanos;
    }

    void hidden(long nowNanos) {
        hiddenSinceNanos = nowNanos;
    }

    /** When the last lease that the node has confirmed began. */
    long confirmedNanos() {
        return confirmedNanos;
    }

    void confirmed(long sentNanos) {
        confirmedNanos = sentNanos;
    }

    /** Returns why the handler failed; its reason is empty when it did not fail. */
    Failed failure() {
        return failure;
    }

    void failed(Failed why) {
        failure = why;
        outputs = null;
    }

    boolean sending() {
        return stage.get() == Stage.SENDING;
    }

    /** Only while it is sending. */
    PendingOutputs outputs() {
        return Objects.requireNonNull(outputs);
    }

    void send(PendingOutputs pending) {
        outputs = pending;
    }

    /** Whether the lease was lost while it was sending. Another consumer may then have the message. */
    boolean leaseLost() {
        return leaseLost;
    }

    void loseLease() {
        leaseLost = true;
    }

    /** Whether the consumer must extend its lease. */
    boolean needsLease() {
        return !leaseLost && stage.get() != Stage.SETTLING;
    }

    synchronized void handlingBegins() {
        handlingThread = Thread.currentThread();
        begunNanos = System.nanoTime();
    }

    /** Returns whether the handler was abandoned. No interrupt for this message reaches the thread afterwards. */
    synchronized boolean handlingEnds() {
        handlingThread = null;
        return abandoned;
    }

    /** Abandons and interrupts a handler that has run for longer than this; false if there is none. */
    synchronized boolean abandonAfter(long limitNanos, long nowNanos) {
        if (handlingThread == null || abandoned || nowNanos - begunNanos <= limitNanos) {
            return false;
        }
        abandoned = true;
        interrupt();
        return true;
    }

    synchronized void interrupt() {
        if (handlingThread != null) {
            handlingThread.interrupt();
        }
    }
}
