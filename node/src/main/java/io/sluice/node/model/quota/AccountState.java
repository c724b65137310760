package io.sluice.node.model.quota;

import io.sluice.codegen.Proto;

/**
 * What the catalog keeps of an account.
 *
 * @param id twelve digits, or {@link #DEFAULT}
 * @param resources its queues, topics and streams
 * @param reachedBytes the quota on bytes that it was last found to have reached; 0 for none
 * @param shards the open ones of its streams and delivery streams
 */
public record AccountState(
        String id, @Proto(absent = "UNSET") Quota quota, long resources, long reachedBytes, long shards) {
    /** The id under which the default quota is kept. */
    public static final String DEFAULT = "default";

    /** An account of which the catalog keeps nothing. */
    public static AccountState unused(String id) {
        return new AccountState(id, Quota.UNSET, 0, 0, 0);
    }

    /** This account with the limits that hold for it. */
    public AccountState withDefaults(Quota defaults) {
        return withQuota(quota.orElse(defaults));
    }

    public AccountState withQuota(Quota other) {
        return new AccountState(id, other, resources, reachedBytes, shards);
    }

    public AccountState withReachedBytes(long bytes) {
        return new AccountState(id, quota, resources, bytes, shards);
    }

    /** Either number may be negative. */
    public AccountState plus(long moreResources, long moreShards) {
        return new AccountState(id, quota, resources + moreResources, reachedBytes, shards + moreShards);
    }

    /** Whether its writes are refused; call it on {@link #withDefaults}. A higher quota ends that at once. */
    public boolean isOverQuota() {
        return quota.bytes().orElse(Long.MAX_VALUE) <= reachedBytes;
    }
}
