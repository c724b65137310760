package io.sluice.node.model.quota;

/** What all resources of an account store (see {@link ResourceSize}), and the pipes and tablets that they have. */
public record AccountUsage(AccountState account, long bytes, long withoutSize, long pipes, long dedicatedTablets) {
    public static AccountUsage unused(String id) {
        return new AccountUsage(AccountState.unused(id), 0, 0, 0, 0);
    }

    public AccountUsage withSize(ResourceSize size) {
        return new AccountUsage(account, size.bytes(), size.withoutSize(), pipes, dedicatedTablets);
    }

    /** With the limits that hold for the account. */
    public AccountUsage withDefaults(Quota defaults) {
        return new AccountUsage(account.withDefaults(defaults), bytes, withoutSize, pipes, dedicatedTablets);
    }
}
