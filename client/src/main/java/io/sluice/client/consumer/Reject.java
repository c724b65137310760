package io.sluice.client.consumer;

/**
 * Thrown by a handler whose message can never succeed. The message becomes a dead letter at once, with this reason.
 * Without a dead-letter queue it has failed like any other.
 */
public final class Reject extends RuntimeException {
    public Reject(String reason) {
        super(reason);
    }

    public Reject(String reason, Throwable cause) {
        super(reason, cause);
    }
}
