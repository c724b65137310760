package io.sluice.node.app.recovery;

import io.sluice.api.v1.RestorePlan;
import io.sluice.node.cluster.Formation;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.machine.assembly.TabletCuts;
import io.sluice.node.machine.part.KeySearch;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.node.model.catalog.KeyUse;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.raft.PlacedVoters;
import io.sluice.node.raft.StoredReplica;
import io.sluice.node.state.Keys;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.file.SmallFile;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.node.storage.rocks.StoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns staged tablets into the replicas of a new cluster. The new id keeps the old
 * cluster's nodes out, and the new secret voids its receipts. The staged files are not changed, so an interrupted
 * recovery begins again.
 */
public record Recovery(Path dataDir, Members members, StoreConfig store, RestoreNetwork network, Clock clock) {
    public static final String PAUSED =
            "this cluster was restored, and calls nothing outside until somebody runs 'sluice backup resume'";

    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    public void runIfStaged() throws IOException {
        Staging staging = Staging.in(dataDir);
        if (Files.exists(staging.plan())) {
            RestorePlan plan = RestorePlan.parseFrom(Files.readAllBytes(staging.plan()));
            try (Restorers restorers = plan.hasParts()
                    ? new SeveralRestorers(members, plan, staging, new RestoreExchange(dataDir, members, network))
                    : new OneRestorer(members, plan.getAlone())) {
                recover(staging, plan, restorers);
            }
            Files.delete(staging.plan());
            SmallFile.sync(staging.root());
        } else if (Files.exists(staging.root()) && Formation.clusterOf(dataDir).isEmpty()) {
            throw new IOException(staging.root() + " is incomplete: run 'sluice backup restore' again");
        }
        StoreFiles.delete(staging.root());
    }

    private void recover(Staging staging, RestorePlan plan, Restorers restorers) throws IOException {
        Restorers.Founding founding = restorers.found();
        LOG.info("restoring into the new cluster {}", founding.clusterId());
        StoreFiles.delete(replicas());
        SortedMap<Integer, ReplayedTablet> tablets = new TreeMap<>();
        try (StoreEngine engine = new StoreEngine(store)) {
            try {
                List<ReplicaSet> sets = restorers.sets(replay(plan, founding.clusterId(), engine, restorers, tablets));
                advanceCuts(staging, tablets, restorers, engine);
                restorers.run("replayed", tablets, engine, cuts -> readRests(staging, tablets, restorers, cuts));
                restorers.run(
                        "delivered",
                        tablets,
                        engine,
                        cuts -> cuts.refound(founding.clusterId(), founding.secret(), founding.membership(), sets));
                if (!plan.getAlone()) {
                    retireUnusedKeys(tablets, restorers);
                }
                begin(plan, tablets, restorers, engine);
                for (ReplayedTablet tablet : tablets.values()) {
                    tablet.finish();
                }
                PlacedVoters voters = new PlacedVoters(replicas());
                for (ReplicaSet set : sets) {
                    voters.store(set.tablet(), set.voters());
                }
            } finally {
                tablets.values().forEach(ReplayedTablet::close);
            }
        }
        StoreFiles.sync(replicas());
        Formation.refound(dataDir, founding.clusterId(), members.self(), founding.membership());
    }

    /** One tablet's later cut can demand that of another, so this repeats until none moves. */
    private static void advanceCuts(
            Staging staging, SortedMap<Integer, ReplayedTablet> tablets, Restorers restorers, StoreEngine engine)
            throws IOException {
        for (int round = 0; ; round++) {
            Set<String> moved = new TreeSet<>();
            restorers.run("cut" + round, tablets, engine, cuts -> {
                for (Map.Entry<Integer, ReplayedTablet> tablet :
                        tablets.tailMap(1).entrySet()) {
                    if (tablet.getValue().advance(staging.log(tablet.getKey()), cuts)) {
                        moved.add(tablet.getKey().toString());
                    }
                }
            });
            if (restorers.union("moved" + round, moved).isEmpty()) {
                return;
            }
        }
    }

    /** Takes from the entries after the cuts what would otherwise be on no tablet. */
    private static void readRests(
            Staging staging, SortedMap<Integer, ReplayedTablet> tablets, Restorers restorers, TabletCuts cuts)
            throws IOException {
        cuts.relocations().endOnTablets();
        Set<String> refusals = new TreeSet<>();
        for (Map.Entry<Integer, ReplayedTablet> tablet : tablets.entrySet()) {
            TabletId id = new TabletId(tablet.getKey());
            tablet.getValue().readRest(staging.log(id.value()), (index, command) -> {
                cuts.completeDelivery(id, command);
                refusals.addAll(cuts.refusals(id, command));
            });
        }
        restorers.union("refusals", refusals).forEach(cuts::rememberRefusal);
        cuts.dropUnnamed();
    }

    /** Comes last, so that the time of the replay does not age the data either. */
    private void begin(
            RestorePlan plan, SortedMap<Integer, ReplayedTablet> tablets, Restorers restorers, StoreEngine engine)
            throws IOException {
        long ownMillis =
                tablets.values().stream().mapToLong(ReplayedTablet::millis).reduce(plan.getPointMillis(), Math::max);
        long pointMillis = latest(restorers.union("point", Set.of(Long.toString(ownMillis))));
        long nowMillis = latest(restorers.union("now", Set.of(Long.toString(clock.millis()))));
        restorers.run("refounded", tablets, engine, cuts -> cuts.begin(pointMillis, nowMillis));
        LOG.warn(PAUSED);
    }

    private static long latest(Set<String> times) {
        return times.stream().mapToLong(Long::parseLong).max().orElseThrow();
    }

    /** Otherwise deleting a former key would void every backup since its activation, whatever they hold. */
    private static void retireUnusedKeys(SortedMap<Integer, ReplayedTablet> tablets, Restorers restorers)
            throws IOException {
        ReplayedTablet catalog = Objects.requireNonNull(tablets.get(0));
        EncryptionKeys keys = catalog.read(view -> view.get(CatalogTables.ENCRYPTION_KEYS, new Keys.Only()))
                .orElse(EncryptionKeys.NONE);
        if (keys.ids().size() < 2) {
            return;
        }
        Set<String> own = new TreeSet<>(Set.of(keys.active().orElseThrow()));
        tablets.forEach((number, tablet) -> {
            LOG.info("searching for uses of former keys tablet={}", number);
            own.addAll(tablet.read(KeySearch::all));
        });
        Set<String> used = restorers.union("keys", own);
        if (!used.contains(KeyUse.ANY)) {
            catalog.apply(new CatalogCommand.SetEncryptionKeys(keys.keeping(used::contains)));
        }
    }

    /** Replays the catalog, and then this node's part of the tablets that it knows. Returns how many it knows. */
    private int replay(
            RestorePlan plan,
            String clusterId,
            StoreEngine engine,
            Restorers restorers,
            SortedMap<Integer, ReplayedTablet> opened)
            throws IOException {
        Staging staging = Staging.in(dataDir);
        int count = 1;
        for (int number = 0; number < count; number++) {
            if (!restorers.isHere(number)) {
                continue;
            }
            StoredReplica replica = new StoredReplica(replicas(), clusterId, new TabletId(number));
            if (Files.exists(staging.rows(number))) {
                StoreFiles.copy(staging.rows(number), replica.rows());
            }
            ReplayedTablet tablet = new ReplayedTablet(replica, engine);
            opened.put(number, tablet);
            tablet.replay(
                    staging.log(number),
                    number < plan.getCutIndexesCount() ? plan.getCutIndexes(number) : -1,
                    plan.getUntilMillis());
            ReplayedTablet catalog = Objects.requireNonNull(opened.get(0));
            int generation = catalog.read(StoredPlacement::get).generation(replica.tablet());
            if (tablet.generation() < generation) {
                // It was abandoned, and the backup has nothing of it since.
                opened.remove(number);
                tablet.close();
                StoreFiles.delete(replica.folder());
                ReplayedTablet empty = new ReplayedTablet(replica, engine);
                opened.put(number, empty);
                empty.begin(generation);
            } else if (tablet.generation() > generation) {
                throw new IOException(replica.tablet() + " was abandoned later than this copy of the catalog ends");
            }
            count = catalog.read(TabletCuts::tabletCount);
        }
        if (count == 0) {
            throw new IOException("the catalog is empty");
        }
        return count;
    }

    private Path replicas() {
        return dataDir.resolve("raft");
    }
}
