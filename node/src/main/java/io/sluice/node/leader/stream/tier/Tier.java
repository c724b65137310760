package io.sluice.node.leader.stream.tier;

import io.sluice.node.model.Bytes;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What all work on the tier shares.
 *
 * @param encryptor encrypts with the active key; instances are equal while that is the same
 */
public record Tier(
        MeteredStore store,
        TierPolicy policy,
        StoreIdentity identity,
        Ownership ownership,
        ClusterBlocks blocks,
        Supplier<UnaryOperator<Bytes>> encryptor) {
    public TierHolds holds() {
        return new TierHolds(store, policy.clusterId());
    }
}
