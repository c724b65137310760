package io.sluice.node.app.recovery;

import io.sluice.api.v1.RestorePlan;
import io.sluice.node.cluster.Formation;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.edge.admin.BackupEndpoint;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Limits;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.PlacedVoters;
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
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The newest replica of each tablet among stopped nodes whose cluster has lost its majority for good. */
public final class LastCopy {
    private static final String WARNING = """

What may be lost: all that the other nodes acknowledged and this one did not get. If it was
running and connected until they failed, that is their last moments; otherwise everything
after the times above. Messages may be delivered again, and all receipts become invalid.
If several nodes survive, keep them stopped, and add a copy of each data directory by --with.
""";

    private final Path dataDir;
    private final List<Path> damaged = new ArrayList<>();
    private final List<StoredReplica> replicas = new ArrayList<>();
    private final List<Machine.Applied> ends = new ArrayList<>();

    /** Reads how far each replica goes. Entries that may be uncommitted count, because they may be acknowledged. */
    public LastCopy(Path dataDir, List<Path> survivors, StoreConfig store) throws IOException {
        this.dataDir = dataDir;
        if (Files.exists(Staging.in(dataDir).plan())) {
            throw new IOException("a recovery is already prepared; start the node");
        }
        String clusterId =
                Formation.clusterOf(dataDir).orElseThrow(() -> new IOException(dataDir + " belongs to no cluster"));
        List<StoredReplica> all = new ArrayList<>();
        List<PlacedVoters> placements = new ArrayList<>();
        for (Path directory :
                Stream.concat(Stream.of(dataDir), survivors.stream()).toList()) {
            if (!Formation.clusterOf(directory).equals(Optional.of(clusterId))) {
                throw new IOException(directory + " is no data directory of this cluster");
            }
            all.addAll(StoredReplica.list(directory.resolve("raft"), clusterId));
            StoreFiles.list(directory.resolve("raft")).stream()
                    .filter(folder -> folder.toString().endsWith(".damaged"))
                    .forEach(damaged::add);
            placements.add(new PlacedVoters(directory.resolve("raft")));
        }
        try (StoreEngine engine = new StoreEngine(store)) {
            for (int number = 0; number < Limits.TABLETS_MAX; number++) {
                TabletId tablet = new TabletId(number);
                Optional<List<PeerId>> holders = placements.stream()
                        .flatMap(placed -> placed.find(tablet).stream())
                        .findFirst();
                if (number == 0
                        || holders.isPresent()
                        || all.stream().anyMatch(replica -> replica.tablet().compareTo(tablet) >= 0)) {
                    chooseNewest(tablet, all, holders, engine);
                }
            }
        }
    }

    private void chooseNewest(
            TabletId tablet, List<StoredReplica> all, Optional<List<PeerId>> holders, StoreEngine engine)
            throws IOException {
        NavigableMap<Machine.Applied, StoredReplica> copies = new TreeMap<>(
                Comparator.comparingLong(Machine.Applied::term).thenComparingLong(Machine.Applied::index));
        for (StoredReplica replica : all) {
            if (replica.tablet().equals(tablet)) {
                copies.putIfAbsent(end(replica, engine), replica);
            }
        }
        // A replica that was only being moved here may be empty.
        if (copies.isEmpty() || (holders.isPresent() && copies.lastKey().index() < 0)) {
            throw new IOException("there is no replica of " + tablet + "; add the data directory of "
                    + holders.map(peers ->
                                    "one of " + peers.stream().map(PeerId::node).toList())
                            .orElse("another node") + " by --with, or use a backup");
        }
        ends.add(copies.lastKey());
        replicas.add(copies.lastEntry().getValue());
    }

    /** This node's own files become hard links; those of others may have to be copied. */
    private void requireRoom() throws IOException {
        long bytes = 0;
        for (StoredReplica replica : replicas) {
            bytes += replica.folder().startsWith(dataDir) ? 0 : StoreFiles.bytes(replica.folder());
        }
        if (bytes > dataDir.toFile().getUsableSpace()) {
            throw new IOException(dataDir + " needs " + (bytes >> 20) + " MiB of free space for the other replicas");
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
        damaged.forEach(folder -> text.append(folder + " is damaged and not used, though it may be newer\n"));
        return text + WARNING;
    }

    /** Prepares the recovery, which the next start carries out. */
    public void stage() throws IOException {
        Staging staging = Staging.in(dataDir);
        StoreFiles.delete(staging.root());
        requireRoom();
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
