package io.sluice.node.app.recovery;

import io.sluice.api.v1.RestorePlan;
import io.sluice.node.cluster.Formation;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.edge.admin.BackupEndpoint;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.raft.StoredReplica;
import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.file.SmallFile;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.node.storage.rocks.StoreConfig;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The replicas of a stopped node whose cluster has lost its majority for good. */
public final class LastCopy {
    private static final String WARNING = """

What may be lost: all that the other nodes acknowledged and this one did not get. If it was
running and connected until they failed, that is their last moments; otherwise everything
after the times above. Messages may be delivered again, and all receipts become invalid.
If several nodes survive, choose the one with the highest indexes, and keep the others stopped.
""";

    private final Path dataDir;
    private final List<StoredReplica> replicas;
    private final List<Machine.Applied> ends = new ArrayList<>();

    /** Reads how far each replica goes. Entries that may be uncommitted count, because they may be acknowledged. */
    public LastCopy(Path dataDir, StoreConfig store) throws IOException {
        this.dataDir = dataDir;
        if (Files.exists(Staging.in(dataDir).plan())) {
            throw new IOException("a recovery is already prepared; start the node");
        }
        String clusterId =
                Formation.clusterOf(dataDir).orElseThrow(() -> new IOException(dataDir + " belongs to no cluster"));
        this.replicas = StoredReplica.list(dataDir.resolve("raft"), clusterId);
        if (replicas.isEmpty() || replicas.get(replicas.size() - 1).tablet().value() != replicas.size() - 1) {
            throw new IOException("this node lacks replicas; use another node or a backup");
        }
        try (StoreEngine engine = new StoreEngine(store)) {
            for (StoredReplica replica : replicas) {
                ends.add(end(replica, engine));
            }
        }
    }

    private static Machine.Applied end(StoredReplica replica, StoreEngine engine) throws IOException {
        Machine.Applied[] end = new Machine.Applied[1];
        try (RocksStore rows = RocksStore.open(engine, replica.rows(), Machines.TABLES)) {
            end[0] = rows.read(Machines.create()::applied);
        }
        if (end[0].term() == 0) {
            end[0] = new Machine.Applied(0, -1, 0);
        }
        replica.readLog(entry -> {
            if (entry.position().index() == end[0].index() + 1) {
                end[0] = new Machine.Applied(
                        entry.position().term(),
                        entry.position().index(),
                        Math.max(
                                end[0].millis(), EntryCodec.decode(entry.data()).stampMillis()));
            }
        });
        return end[0];
    }

    public String describe() {
        StringBuilder text = new StringBuilder();
        for (int tablet = 0; tablet < ends.size(); tablet++) {
            Machine.Applied end = ends.get(tablet);
            text.append("tablet %d: this copy ends at index %d, written %s\n"
                    .formatted(tablet, end.index(), end.millis() == 0 ? "never" : Instant.ofEpochMilli(end.millis())));
        }
        return text + WARNING;
    }

    /** Prepares the recovery, which the next start carries out. */
    public void stage() throws IOException {
        Staging staging = Staging.in(dataDir);
        StoreFiles.delete(staging.root());
        for (StoredReplica replica : replicas) {
            int tablet = replica.tablet().value();
            StoreFiles.copy(replica.rows(), staging.rows(tablet));
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(staging.log(tablet)))) {
                replica.readLog(entry -> {
                    try {
                        BackupEndpoint.shown(entry).writeDelimitedTo(out);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            }
        }
        StoreFiles.sync(staging.root());
        SmallFile.sync(dataDir);
        SmallFile.write(
                staging.plan(),
                RestorePlan.newBuilder()
                        .addAllCutIndexes(
                                ends.stream().map(Machine.Applied::index).toList())
                        .setUntilMillis(Long.MAX_VALUE)
                        .setAlone(true)
                        .build()
                        .toByteArray());
    }
}
