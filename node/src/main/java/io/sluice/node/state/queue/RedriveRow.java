package io.sluice.node.state.queue;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;

/**
 * Redrive policy of a queue.
 *
 * @param receivesMax number of receives after which the next one moves the message to the dead-letter queue
 * @param goneMillis log time at which the target was found deleted and no other queue had its name; 0 if the target
 *     exists. Meanwhile messages stay in their queue and can be received; at intervals one is sent to check for the
 *     target again
 * @param name name of the target; empty if an older release set the policy without it
 */
public record RedriveRow(
        ResourceId target,
        TabletId tablet,
        int receivesMax,
        @Proto(custom = {"gone", "gone_millis"}) long goneMillis,
        String name) {
    /** Whether messages stay in their queue at this log time because the target is deleted. */
    public boolean rests(long nowMillis) {
        return goneMillis != 0 && nowMillis < goneMillis + Limits.REPLACEMENT_RETRY_MILLIS;
    }

    /** Copy with the target marked as deleted. */
    public RedriveRow gone(long nowMillis) {
        return new RedriveRow(target, tablet, receivesMax, nowMillis, name);
    }

    /** Copy that targets another queue of the same name. */
    public RedriveRow to(ResourceId replacement, TabletId replacementTablet) {
        return new RedriveRow(replacement, replacementTablet, receivesMax, 0, name);
    }
}
