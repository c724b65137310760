package io.sluice.node.app.recovery;

import io.sluice.api.v1.RestorePlan;
import io.sluice.node.cluster.Formation;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.machine.assembly.TabletCuts;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.ClusterMember;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.raft.StoredReplica;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.file.SmallFile;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.node.storage.rocks.StoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns staged tablets into the replicas of a new cluster whose only voter is this node. The new id keeps the old
 * cluster's nodes out, and the new secret voids its receipts. The staged files are not changed, so an interrupted
 * recovery begins again.
 */
public record Recovery(Path dataDir, Members members, StoreConfig store) {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    public void runIfStaged() throws IOException {
        Staging staging = Staging.in(dataDir);
        if (Files.exists(staging.plan())) {
            recover(staging, RestorePlan.parseFrom(Files.readAllBytes(staging.plan())));
            Files.delete(staging.plan());
            SmallFile.sync(staging.root());
        } else if (Files.exists(staging.root()) && Formation.clusterOf(dataDir).isEmpty()) {
            throw new IOException(staging.root() + " is incomplete: run 'sluice backup restore' again");
        }
        StoreFiles.delete(staging.root());
    }

    private void recover(Staging staging, RestorePlan plan) throws IOException {
        if (!plan.getAlone() && !members.all().get(0).equals(members.self())) {
            // Otherwise an operator who restores on every node gets as many clusters.
            throw new IOException(
                    "a backup is restored only on " + members.all().get(0)
                            + ", the member with the smallest id; start this node with an empty data directory");
        }
        String clusterId = UUID.randomUUID().toString();
        Membership membership = Membership.of(
                1,
                Stream.concat(
                        Stream.of(ClusterMember.founding(members.address(members.self()))),
                        plan.getAlone()
                                ? Stream.empty()
                                : members.others().stream()
                                        .map(members::address)
                                        .map(ClusterMember::expected)));
        LOG.info("restoring into the new cluster {}", clusterId);
        StoreFiles.delete(replicas());
        List<ReplayedTablet> tablets = new ArrayList<>();
        try (StoreEngine engine = new StoreEngine(store)) {
            try {
                replay(staging, plan, clusterId, engine, tablets);
                TabletCuts cuts = new TabletCuts(tablets);
                for (int number = 0; number < tablets.size(); number++) {
                    tablets.get(number).readRest(staging.log(number), cuts::completeDelivery);
                }
                cuts.refound(clusterId, Formation.newSecret(), membership);
                for (ReplayedTablet tablet : tablets) {
                    tablet.finish();
                }
            } finally {
                tablets.forEach(ReplayedTablet::close);
            }
        }
        StoreFiles.sync(replicas());
        Formation.refound(dataDir, clusterId, members.self(), membership);
    }

    /** Replays the catalog, and then the tablets that it knows. */
    private void replay(
            Staging staging, RestorePlan plan, String clusterId, StoreEngine engine, List<ReplayedTablet> opened)
            throws IOException {
        int count = 1;
        for (int number = 0; number < count; number++) {
            StoredReplica replica = new StoredReplica(replicas(), clusterId, new TabletId(number));
            if (Files.exists(staging.rows(number))) {
                StoreFiles.copy(staging.rows(number), replica.rows());
            }
            ReplayedTablet tablet = new ReplayedTablet(replica, engine);
            opened.add(tablet);
            tablet.replay(
                    staging.log(number),
                    number < plan.getCutIndexesCount() ? plan.getCutIndexes(number) : -1,
                    plan.getUntilMillis());
            int generation = opened.get(0).read(StoredPlacement::get).generation(replica.tablet());
            if (tablet.generation() < generation) {
                // It was abandoned, and the backup has nothing of it since.
                opened.remove(number).close();
                StoreFiles.delete(replica.folder());
                opened.add(new ReplayedTablet(replica, engine));
                opened.get(number).begin(generation);
            } else if (tablet.generation() > generation) {
                throw new IOException(replica.tablet() + " was abandoned later than this copy of the catalog ends");
            }
            count = opened.get(0).read(TabletCuts::tabletCount);
        }
        if (count == 0) {
            throw new IOException("the catalog is empty");
        }
    }

    private Path replicas() {
        return dataDir.resolve("raft");
    }
}
