package io.sluice.node.model;

/**
 * Numbers the times that a queue spends on one tablet. A message from another tablet is addressed to a residence, and
 * is refused by any other. So once a tablet has refused a message, it also refuses those that were sent behind it,
 * even if the queue comes back meanwhile.
 */
public final class Residence {
    /** In a message whose sender has not asked the catalog. */
    public static final long UNKNOWN = 0;

    private Residence() {}

    /** The residence that a relocation begins; for 0, the one that begins with the queue's creation. */
    public static long after(long relocation) {
        return relocation + 1;
    }

    /** Whether a message with this address is meant for the residence that a relocation has begun. */
    public static boolean isAfter(long relocation, long addressed) {
        return addressed == after(relocation) || (addressed == UNKNOWN && relocation == 0);
    }
}
