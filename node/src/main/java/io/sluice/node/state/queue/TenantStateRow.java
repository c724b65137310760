package io.sluice.node.state.queue;

import io.sluice.codegen.Proto;
import java.util.List;
import java.util.Optional;

/**
 * Tenant counters of a standard queue in addition to its {@link QueueStateRow}. The next numbers only increase, so that
 * no key is reused.
 *
 * @param nextTenant number of the next tenant
 * @param nextPlace next position in a scheduling class
 * @param turnses scheduling classes in use, by number
 * @param loose visible messages without a tenant, by priority, except the default priority
 * @param passes stride scheduling pass of each priority, from priority 0; empty if unused
 * @param served pass of the priority that was served last
 * @param given number of messages delivered while tenants had messages; its parity alternates between messages with and
 *     without a tenant
 * @param parked number of parked tenants
 * @param review progress of checking blocked tenants again after a change of limits; empty if complete
 */
public record TenantStateRow(
        long nextTenant,
        long nextPlace,
        @Proto("rotas") List<Turns> turnses,
        List<Loose> loose,
        List<Long> passes,
        long served,
        long given,
        long parked,
        Optional<GroupReview> review) {
    public static final TenantStateRow EMPTY =
            new TenantStateRow(1, 1, List.of(), List.of(), List.of(), 0, 0, 0, Optional.empty());

    public TenantStateRow {
        turnses = List.copyOf(turnses);
        loose = List.copyOf(loose);
        passes = List.copyOf(passes);
    }

    /**
     * Tenants in one scheduling class.
     *
     * @param number the class, see {@link TenantTables#turns}
     * @param count number of tenants in it
     * @param floor lower bound of their positions
     */
    public record Turns(int number, long count, long floor) {}

    /**
     * Visible messages of one priority that have no tenant.
     *
     * @param floor lower bound of their return numbers
     */
    public record Loose(int priority, long count, long floor) {}
}
