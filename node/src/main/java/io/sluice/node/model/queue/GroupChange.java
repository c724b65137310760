package io.sluice.node.model.queue;

import io.sluice.codegen.Proto;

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
     */
    record Skip(String group, boolean discard) implements GroupChange {}

    /** Makes a message visible again, together with the later messages of its group from the same receive. */
    record Release(@Proto(inline = true) Receipt receipt) implements GroupChange {}
}
