package io.sluice.node.app.recovery;

import io.sluice.node.machine.assembly.TabletCuts;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.storage.StoreEngine;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** The nodes that restore a backup: this one alone, or all members with a part each. */
interface Restorers extends AutoCloseable {
    /** What the new cluster begins with, the same on all restoring nodes. */
    record Founding(String clusterId, String secret, Membership membership) {}

    /** A step of making the tablets fit together. */
    interface Step {
        void run(TabletCuts cuts) throws IOException;
    }

    Founding found() throws IOException;

    boolean isHere(int tablet);

    /** Runs a step on the tablets of this node, which are given by number. */
    void run(String name, SortedMap<Integer, ReplayedTablet> tablets, StoreEngine engine, Step step) throws IOException;

    /** The union of what each restoring node gives. */
    Set<String> union(String name, Set<String> own) throws IOException;

    /** Where the data tablets begin; none if they simply follow the members. */
    List<ReplicaSet> sets(int tablets);

    @Override
    void close();
}
