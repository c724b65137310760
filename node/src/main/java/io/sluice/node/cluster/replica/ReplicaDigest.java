package io.sluice.node.cluster.replica;

import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.state.StateDigest;

/** A digest of a replica's rows at a log position; equal digests mean equal replicas. */
public record ReplicaDigest(LogPosition position, StateDigest state) {}
