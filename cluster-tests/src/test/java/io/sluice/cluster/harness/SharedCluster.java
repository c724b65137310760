package io.sluice.cluster.harness;

import io.sluice.cluster.clients.AccessKeys;

/** The clusters that several test classes share, in the order in which they run. */
public enum SharedCluster {
    /** As a user starts it, but with AWS's pauses after a purge and a deletion, because some tests need them. */
    DEFAULT,
    /** Takes only calls with an access key. */
    WITH_KEYS,
    /** Takes snapshots often and keeps no log behind them, so that a node that was away needs a snapshot. */
    SHORT_LOGS;

    ClusterPlan plan() {
        return switch (this) {
            case DEFAULT ->
                ClusterPlan.ofThree()
                        .with("SLUICE_EDGE_PAUSE_AFTER_PURGE", "always")
                        .with("SLUICE_EDGE_PAUSE_AFTER_DELETION", "always");
            case WITH_KEYS ->
                ClusterPlan.ofThree()
                        .withKeys(AccessKeys.rootKey())
                        .with(
                                "SLUICE_FIREHOSE_BUCKETS",
                                "[{name: unmounted, location: /nonexistent, accounts: [515151515151, 565656565656]}]")
                        .with("SLUICE_TOPICS_CAPTURE", "always")
                        .with("SLUICE_TOPICS_ALLOWED_NETWORKS", "[127.0.0.1/32]");
            case SHORT_LOGS ->
                ClusterPlan.ofThree()
                        .with("SLUICE_RAFT_SNAPSHOT_ENTRIES", "100")
                        .with("SLUICE_RAFT_SNAPSHOT_INTERVAL", "2s")
                        .with("SLUICE_RAFT_LOG_ENTRIES_KEPT", "0")
                        .with("SLUICE_RAFT_LOG_BYTES_FOR_FOLLOWERS", "16MB")
                        .with("SLUICE_RAFT_LOG_BYTES_KEPT", "16MB");
        };
    }
}
