package io.sluice.node.state.queue;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Limits;

/**
 * Tenant and priority of a message in a standard queue.
 *
 * @param tenant number of its tenant; 0 if it has none
 */
public record Rank(
        long tenant,
        @Proto(absent = "" + Limits.PRIORITY_DEFAULT) int priority) {
    /** No tenant and default priority. */
    public static final Rank PLAIN = new Rank(0, Limits.PRIORITY_DEFAULT);

    /** Whether the message is indexed only in the tables that all queues have. */
    public boolean isPlain() {
        return tenant == 0 && priority == Limits.PRIORITY_DEFAULT;
    }
}
