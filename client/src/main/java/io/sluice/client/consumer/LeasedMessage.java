package io.sluice.client.consumer;

import io.sluice.client.ReceivedMessage;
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
    private String failure = "";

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

    boolean settling() {
        return stage.get() == Stage.SETTLING;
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

    /** Returns why the handler failed; empty when it did not fail or the reason is unknown. */
    String failure() {
        return failure;
    }

    void failed(String why) {
        failure = why;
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
