package io.sluice.node.cluster;

import io.sluice.node.cluster.Administration.Refusal;
import io.sluice.node.cluster.replica.Repairs;
import io.sluice.node.model.Limits;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.storage.CheckpointVerifier;
import io.sluice.node.storage.SegmentTransfer;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The snapshots that backups are reading from this node. Each keeps files on disk that the replicas have dropped since.
 * All methods block.
 */
public final class BackupSnapshots {
    private static final int OPEN_MAX = 2;
    private static final Duration VERIFY_STEP = Duration.ofSeconds(3);
    private static final long UNREAD_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    private final Path root;
    private final RaftHost host;
    private final SegmentTransfer stores;
    private final Repairs repairs;
    private final Map<Path, CheckpointVerifier> verifiers = new ConcurrentHashMap<>();
    private final Map<String, Snapshot> open = new HashMap<>();

    private record Snapshot(SortedMap<TabletId, Long> indexes, long readNanos) {}

    /** What one step of a verification has read, and whether it was the last. */
    public record Verified(long bytes, boolean done) {}

    /** Deletes what an earlier process has left in {@code root}. */
    public BackupSnapshots(Path root, RaftHost host, SegmentTransfer stores, Repairs repairs) throws IOException {
        this.stores = stores;
        this.repairs = repairs;
        this.root = root;
        this.host = host;
        StoreFiles.delete(root);
    }

    /**
     * Takes a snapshot unless the reader has one, and returns an index that each tablet has reached in it. At the limit
     * the snapshot that was read longest ago goes, so killed backups block no others.
     */
    public synchronized SortedMap<TabletId, Long> open(String reader, List<TabletId> wanted) throws IOException {
        Snapshot known = open.get(reader);
        if (known != null) {
            return known.indexes;
        }
        if (open.size() == OPEN_MAX) {
            close(Collections.min(open.entrySet(), Comparator.comparingLong(entry -> entry.getValue().readNanos))
                    .getKey());
        }
        SortedMap<TabletId, Long> indexes = new TreeMap<>();
        try {
            for (TabletId tablet : wanted.isEmpty() ? all() : wanted) {
                indexes.put(tablet, host.copies().checkpoint(tablet, path(reader, tablet), reader));
            }
        } catch (IOException | RuntimeException e) {
            close(reader);
            throw e;
        }
        open.put(reader, new Snapshot(indexes, System.nanoTime()));
        return indexes;
    }

    /** Earlier tools take one node's snapshot for the whole cluster. */
    private List<TabletId> all() {
        for (int number = 1; number < Limits.TABLETS_MAX; number++) {
            TabletId tablet = new TabletId(number);
            if (host.placedVoters().find(tablet).isPresent() && !host.follows(tablet)) {
                throw new Refusal(
                        Refusal.Reason.CONFLICT,
                        "this node does not hold " + tablet + "; use the command line of this release");
            }
        }
        return host.held();
    }

    /** Where the files of a tablet are. Counts as a read. */
    public synchronized Path directory(String reader, TabletId tablet) {
        if (open.computeIfPresent(reader, (key, known) -> new Snapshot(known.indexes, System.nanoTime())) == null) {
            throw new Refusal(Refusal.Reason.MISSING, "the snapshot has expired, or its node was restarted");
        }
        return path(reader, tablet);
    }

    /** Goes on verifying the files from a time on. Damage starts a repair and ends the snapshot. */
    public Verified verify(String reader, TabletId tablet, long sinceMillis) throws IOException {
        Path directory = directory(reader, tablet);
        if (!Files.exists(directory)) {
            throw new Refusal(Refusal.Reason.MISSING, "the snapshot has no tablet " + tablet);
        }
        try {
            CheckpointVerifier verifier = verifiers.computeIfAbsent(
                    directory,
                    any -> stores.verifier(directory, file -> file.toFile().lastModified() >= sinceMillis));
            synchronized (verifier) {
                directory(reader, tablet); // a call that ran meanwhile may have found damage
                long before = verifier.verifiedBytes();
                List<Path> damaged = verifier.step(VERIFY_STEP).stream()
                        .map(CheckpointVerifier.Damage::file)
                        .distinct()
                        .toList();
                if (damaged.isEmpty()) {
                    return new Verified(verifier.verifiedBytes() - before, verifier.isDone());
                }
                damaged.forEach(file -> repairs.suspect(tablet, file));
                throw damaged(reader, tablet, damaged.get(0).getFileName().toString());
            }
        } catch (StoreFailure e) {
            repairs.diagnose(tablet, directory);
            throw damaged(reader, tablet, String.valueOf(e.getCause()));
        }
    }

    private Refusal damaged(String reader, TabletId tablet, String what) throws IOException {
        close(reader);
        return new Refusal(
                Refusal.Reason.CONFLICT,
                "a file of " + tablet + " is damaged (" + what + "); the node repairs it if another has a copy");
    }

    public synchronized void close(String reader) throws IOException {
        verifiers.keySet().removeIf(directory -> directory.startsWith(root.resolve(reader)));
        StoreFiles.delete(root.resolve(reader));
        open.remove(reader);
    }

    /** Deletes unread snapshots, and all if the disk is nearly full. */
    public synchronized void expire() {
        Map.copyOf(open).forEach((reader, snapshot) -> {
            if (host.diskLow() || System.nanoTime() - snapshot.readNanos > UNREAD_NANOS_MAX) {
                try {
                    close(reader);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        });
    }

    private Path path(String reader, TabletId tablet) {
        return root.resolve(reader).resolve(Integer.toString(tablet.value()));
    }
}
