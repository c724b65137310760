package io.sluice.node.state.queue;

import io.sluice.codegen.Proto;

/**
 * Counters of the messages that are indexed by tenant or priority, and of messages blocked by limits.
 *
 * @param visible number of visible messages with a tenant or a priority other than the default; 0 on a FIFO queue
 * @param throttled number of visible messages that are blocked by the limits of their message group or tenant, or whose
 *     tenant is parked
 * @param wakeMillis lower bound of the log times at which limits are checked again; {@link Long#MAX_VALUE} if no check
 *     is due
 */
public record TenantsCount(
        long visible,
        @Proto("shut") long throttled,
        @Proto(absent = "MAX_VALUE") long wakeMillis) {
    public static final TenantsCount NONE = new TenantsCount(0, 0, Long.MAX_VALUE);
}
