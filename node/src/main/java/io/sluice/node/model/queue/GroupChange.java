package io.sluice.node.model.queue;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Format;
import java.util.Optional;

/**
 * A manual change to the message groups of a FIFO queue. Standard queues support only {@link Park} and {@link Resume},
 * for their tenants.
 */
public sealed interface GroupChange {
    /** Sets what happens to a message that fails repeatedly. */
    record SetPolicy(@Proto(inline = true) GroupPolicy policy) implements GroupChange {}

    /** Stops deliveries from a group. Has no effect if the group is already parked. */
    record Park(String group) implements GroupChange {}

    /**
     * Resumes deliveries from a parked group. The receive count of its first message starts again for the group policy.
     */
    record Resume(String group) implements GroupChange {}

    /**
     * Removes the first message of a group, even if it is in flight.
     *
     * @param discard true to delete the message; false to move it to the dead-letter queue
     * @param message if present, only this message is removed; needs {@link Format#CHECKED_SKIPS}
     * @param onlyIfStuck whether only a stuck message is removed; needs {@link Format#CHECKED_SKIPS}
     */
    record Skip(String group, boolean discard, Optional<MessageIdentity> message, boolean onlyIfStuck)
            implements GroupChange {
        /** Removes whichever message is the first. */
        public Skip(String group, boolean discard) {
            this(group, discard, Optional.empty(), false);
        }

        /**
         * Whether this first message may be removed. The one that the caller saw may have left meanwhile, and its
         * successor must not be taken for it. So a message counts as stuck only if a receive of it has failed, or its
         * group is parked. A deletion cannot be undone, so it needs a failed message that no consumer is working on.
         */
        public boolean allows(MessageOrigin first, long receives, boolean inFlight, boolean parked) {
            MessageIdentity id = new MessageIdentity(first.queue(), first.sequence());
            boolean hasFailed = receives > (inFlight ? 1 : 0);
            boolean stuck = discard ? hasFailed && !inFlight : hasFailed || parked;
            return message.map(id::equals).orElse(true) && (stuck || !onlyIfStuck);
        }
    }

    /** Makes a message visible again, together with the later messages of its group from the same receive. */
    record Release(@Proto(inline = true) Receipt receipt) implements GroupChange {}
}
