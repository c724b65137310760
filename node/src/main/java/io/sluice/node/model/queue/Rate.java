package io.sluice.node.model.queue;

/**
 * A number of messages per period, spread evenly. A burst may use the share of one second, and at least one message. So
 * any time span delivers at most its share plus one burst.
 *
 * @param messages 1 to 1,000,000
 * @param seconds 1 to 86,400
 */
public record Rate(int messages, int seconds) {
    private static final long MICROS_PER_SECOND = 1_000_000;

    public Rate {
        if (messages < 1 || messages > MICROS_PER_SECOND || seconds < 1) {
            throw new IllegalArgumentException("no rate: " + messages + " in " + seconds + " s");
        }
    }

    /** Time between two messages in microseconds; at least 1. */
    public long intervalMicros() {
        return seconds * MICROS_PER_SECOND / messages;
    }

    /** How many messages may be delivered at once after an idle time. */
    public long burst() {
        return Math.max(1, messages / seconds);
    }
}
