package io.sluice.node.cluster.replica;

import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.state.StateDigest;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Computes the digest of a replica from a copy of its rows. */
public record ReplicaDigestSource(RaftHost host) implements ReplicaDigests.Source {
    @Override
    public Optional<ReplicaDigest> digest(TabletId tablet, BooleanSupplier wanted) throws IOException {
        return host.copies()
                .readCopy(
                        tablet,
                        (position, rows) -> StateDigest.of(rows, Machines.TABLES, wanted)
                                .map(state -> new ReplicaDigest(position, state)));
    }
}
