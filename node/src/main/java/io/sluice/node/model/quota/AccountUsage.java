package io.sluice.node.model.quota;

/** What all resources of an account store; see {@link ResourceSize}. */
public record AccountUsage(AccountState account, long bytes, long withoutSize) {}
