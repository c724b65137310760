package io.sluice.node.app.recovery;

import io.sluice.node.cluster.Formation;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.machine.assembly.TabletCuts;
import io.sluice.node.model.catalog.ClusterMember;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.storage.StoreEngine;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.stream.Stream;

/** This node has all tablets, and is the only voter at first. If it is {@code alone}, it expects no others. */
record OneRestorer(Members members, boolean alone) implements Restorers {
    @Override
    public Founding found() throws IOException {
        if (!alone && !members.all().get(0).equals(members.self())) {
            // Otherwise an operator who restores on every node gets as many clusters.
            throw new IOException(
                    "a backup is restored only on " + members.all().get(0)
                            + ", the member with the smallest id; start this node with an empty data directory");
        }
        return new Founding(
                UUID.randomUUID().toString(),
                Formation.newSecret(),
                Membership.of(
                        1,
                        Stream.concat(
                                Stream.of(ClusterMember.founding(members.address(members.self()))),
                                alone
                                        ? Stream.empty()
                                        : members.others().stream()
                                                .map(members::address)
                                                .map(ClusterMember::expected))));
    }

    @Override
    public boolean isHere(int tablet) {
        return true;
    }

    @Override
    public void run(String name, SortedMap<Integer, ReplayedTablet> tablets, StoreEngine engine, Step step)
            throws IOException {
        step.run(new TabletCuts(List.copyOf(tablets.values())));
    }

    @Override
    public Set<String> union(String name, Set<String> own) {
        return own;
    }

    @Override
    public List<ReplicaSet> sets(int tablets) {
        return List.of();
    }

    @Override
    public void close() {}
}
