package io.sluice.node.model.queue;

/**
 * Why a receive returns fewer messages than are visible. If a short poll of a standard queue gets none because of the
 * in-flight limit, it is rejected instead, as in AWS. The number is sent between nodes and must never change.
 */
public enum ThrottleReason {
    NOTHING(0, ""),
    PAUSED(1, "paused"),
    /** The rate limit that the owner set is used up. */
    RATE(2, "rate"),
    /** The in-flight limit that the owner set for deliveries is reached. */
    IN_FLIGHT(3, "in-flight"),
    /** The limit of the {@code InFlightLimit} attribute is reached, or the general limit for queues. */
    QUEUE_IN_FLIGHT(4, "queue-in-flight"),
    /** The remaining messages belong to message groups that are parked or at a limit per group. */
    GROUPS(5, "groups"),
    /** So many messages expired at once that not all are deleted yet. Retry the receive. */
    EXPIRING(6, "expiring");

    private final int number;
    private final String text;

    ThrottleReason(int number, String text) {
        this.number = number;
        this.text = text;
    }

    public int number() {
        return number;
    }

    /** Text for users; empty for {@link #NOTHING}. */
    public String text() {
        return text;
    }

    /** Why a queue of any kind can deliver nothing; {@link #NOTHING} while it can deliver something. */
    public static ThrottleReason ofQueue(long available, boolean hasThrottledGroups, long room) {
        if (available == 0) {
            return hasThrottledGroups ? GROUPS : NOTHING;
        }
        return room == 0 ? QUEUE_IN_FLIGHT : NOTHING;
    }

    public static ThrottleReason of(int number) {
        for (ThrottleReason reason : values()) {
            if (reason.number == number) {
                return reason;
            }
        }
        throw new IllegalArgumentException("nothing is withheld for reason " + number);
    }
}
