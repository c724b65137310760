package io.sluice.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Counts the messages in all producers of a client, so that closing the client drops none of them. Thread-safe. */
final class UnfinishedSends {
    private long count;
    private boolean closing;

    /** The first failure since the closing began. Earlier ones are for the producers to report. */
    private @Nullable RuntimeException failure;

    synchronized void add(int messages) {
        if (closing) {
            throw new SluiceException.Closed("the client is closed");
        }
        count += messages;
    }

    /** Call it before the results complete, so that closing does not report a failure that its caller has seen. */
    synchronized void finish(int messages, @Nullable RuntimeException cause) {
        count -= messages;
        if (closing) {
            failure = failure == null ? cause : failure;
            notifyAll();
        }
    }

    /** Refuses further messages, waits for the others, and throws if one of them is not stored. Only once. */
    synchronized void close(Duration timeout) {
        if (closing) {
            return;
        }
        closing = true;
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        try {
            while (count > 0 && deadlineNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (failure != null) {
            throw failure;
        }
        if (count > 0) {
            throw new SluiceException.TimedOut(
                    "the client was closed while " + count + " messages had no answer; they may not be stored");
        }
    }
}
