package io.sluice.node.state.queue;

import io.sluice.codegen.Proto;
import java.util.List;

/**
 * A tenant. The row exists only while the tenant has messages, is parked, or has used up its rate.
 *
 * @param delayed number of delayed messages
 * @param leased number of leased messages, including expired leases that are not yet processed
 * @param backlogs visible messages, by priority
 * @param parkedMillis log time at which it was parked; 0 if it is not parked
 * @param paidMicros log time in microseconds until which its rate is used up
 * @param wakeMillis log time at which its limits are checked again; 0 if not needed
 * @param throttled number of its messages included in {@link TenantsCount#throttled}
 */
public record TenantRow(
        String name,
        long delayed,
        long leased,
        @Proto("strands") List<Backlog> backlogs,
        long parkedMillis,
        long paidMicros,
        long wakeMillis,
        @Proto("shut") long throttled) {
    public TenantRow {
        backlogs = List.copyOf(backlogs);
    }

    /**
     * Visible messages of one priority.
     *
     * @param floor lower bound of their return numbers
     * @param turns scheduling class of the tenant for this priority, see {@link TenantTables#turns}
     * @param place position in that class; 0 if the tenant is in none
     */
    public record Backlog(
            int priority,
            long count,
            long floor,
            @Proto("rota") int turns,
            long place) {}
}
