package io.sluice.node.state.queue;

/**
 * Progress of checking all blocked message groups or tenants again after a change of limits, as a position in {@link
 * TenantTables#WAKES}.
 */
public record GroupReview(long dueMillis, long number) {}
