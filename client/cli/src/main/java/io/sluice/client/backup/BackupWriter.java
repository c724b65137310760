package io.sluice.client.backup;

import io.sluice.api.v1.BackupManifest;
import io.sluice.api.v1.ListTierObjectsResponse;
import io.sluice.api.v1.OpenSnapshotResponse;
import io.sluice.api.v1.ReadSnapshotResponse;
import io.sluice.api.v1.RestorePoint;
import io.sluice.api.v1.SnapshotFile;
import io.sluice.api.v1.TabletSnapshot;
import io.sluice.api.v1.VerifySnapshotResponse;
import io.sluice.client.SluiceException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Writes backups. */
final class BackupWriter {
    /** While files are copied, the log is copied this often, so that the node keeps it. */
    private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** What an interrupted backup must copy again, at most. */
    private static final long NOTED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Repository repository;
    private final Sources source;
    private final TierHolder holder;
    private final boolean follows;
    private final Consumer<String> out;
    private List<Integer> incomplete = List.of();
    private long loggedNanos;
    private long storedBytes;

    /** A backup whose log can be continued. */
    record Open(String id, LogCopy log) {}

    BackupWriter(Repository repository, Sources source, TierHolder holder, boolean follows, Consumer<String> out) {
        this.follows = follows;
        this.repository = repository;
        this.source = source;
        this.holder = holder;
        this.out = out;
    }

    Open reopen(String id) throws IOException {
        List<Instant> times = repository.times(id);
        return new Open(id, newLog().after(repository.point(id, times.get(times.size() - 1))));
    }

    /** Adds a restore point; false if the node no longer has the log since the last one. */
    boolean extend(Open backup) throws IOException, InterruptedException {
        Optional<RestorePoint> point = addPoint(backup);
        point.ifPresent(this::report);
        return point.isPresent();
    }

    private void store(Open backup, RestorePoint point) throws IOException {
        repository.putPoint(backup.id, point);
        for (int tablet = 0; follows && tablet < point.getLogsCount(); tablet++) {
            source.keepLog(tablet, point.getLogs(tablet).getNextIndex());
        }
        holder.cover(point);
    }

    /** An incomplete point does not count as a backup, so that the alert for old backups fires. */
    private void report(RestorePoint point) {
        List<Integer> lacking = point.getIncompleteTabletIdsList();
        if (lacking.isEmpty()) {
            source.main().recordBackup(point.getMillis(), follows);
        } else if (!lacking.equals(incomplete)) {
            out.accept("the backup is incomplete: the tablets " + lacking
                    + " have no leader, so it has at most what a remaining replica had");
        }
        incomplete = lacking;
    }

    private Optional<RestorePoint> addPoint(Open backup) throws IOException, InterruptedException {
        Optional<RestorePoint> point = backup.log.advance();
        if (point.isPresent()) {
            store(backup, point.get());
        }
        loggedNanos = System.nanoTime();
        return point;
    }

    /**
     * Takes a backup.
     *
     * @param known the backups whose chunks are not stored again
     * @param previous is extended to the moment of the new one, as far as the node still has the log
     */
    Open create(List<BackupManifest> known, Optional<String> previous) throws IOException, InterruptedException {
        storedBytes = 0;
        Optional<Open> before = previous.isPresent() ? Optional.of(reopen(previous.get())) : Optional.empty();
        // Once before the snapshot, which lets the node purge what precedes it.
        boolean continues = before.isPresent() && extend(before.get());
        OpenSnapshotResponse snapshot = source.openSnapshot();
        LogCopy log = newLog().after(snapshot.getTabletsList());
        RestorePoint first = log.advance()
                .orElseThrow(() -> new SluiceException.Unavailable("a node has purged the log after its snapshot"));
        Open backup = new Open(Repository.idOf(first), log);
        store(backup, first);
        loggedNanos = System.nanoTime();
        if (before.isPresent() && !(continues && extend(before.get()))) {
            out.accept("the log since backup " + before.get().id
                    + " is gone; the time between the two cannot be restored");
        }
        BackupManifest.Builder manifest = BackupManifest.newBuilder()
                .setClusterId(snapshot.getClusterId())
                .setNodeId(source.main().nodeId())
                .addAllTablets(snapshot.getTabletsList());
        if (first.getNeeds().getTierListed()) {
            for (ListTierObjectsResponse page : source.main().tierObjects(first.getIncompleteTabletIdsCount() > 0)) {
                if (page.getObjectsCount() > 0) {
                    manifest.addTierChunks(repository.putChunk(page.toByteArray()));
                }
            }
        }
        StoredFiles stored = new StoredFiles(repository, known, source::nodeId);
        verify(snapshot, stored, backup);
        copyFiles(manifest, stored, backup);
        repository.putManifest(backup.id, manifest.build());
        repository.deleteUnfinished(snapshot.getClusterId());
        source.closeSnapshot();
        report(first);
        return backup;
    }

    /** Has the node verify the files that will be read. Only those that never change have a time. */
    private void verify(OpenSnapshotResponse snapshot, StoredFiles stored, Open backup)
            throws IOException, InterruptedException {
        ByteProgress progress = new ByteProgress(out, "verified");
        for (TabletSnapshot tablet : snapshot.getTabletsList()) {
            OptionalLong since = tablet.getFilesList().stream()
                    .filter(file -> file.getModifiedMillis() != 0)
                    .mapToLong(
                            file -> stored.has(tablet.getTabletId(), file) ? Long.MAX_VALUE : file.getModifiedMillis())
                    .min();
            for (boolean done = since.isEmpty(); !done; ) {
                VerifySnapshotResponse step = source.call(
                        tablet.getTabletId(), node -> node.verify(tablet.getTabletId(), since.orElseThrow()));
                progress.add(step.getVerifiedBytes());
                extendIfDue(backup);
                done = step.getDone();
            }
        }
    }

    private void copyFiles(BackupManifest.Builder manifest, StoredFiles stored, Open backup)
            throws IOException, InterruptedException {
        ByteProgress progress =
                new ByteProgress(out, "of " + (BackupReader.bytes(manifest.build()) >> 20) + " MiB copied");
        List<Map.Entry<Integer, SnapshotFile.Builder>> changed = new ArrayList<>();
        for (TabletSnapshot.Builder tablet : manifest.getTabletsBuilderList()) {
            for (SnapshotFile.Builder file : tablet.getFilesBuilderList()) {
                if (stored.has(tablet.getTabletId(), file)) {
                    file.addAllChunks(stored.chunks(tablet.getTabletId(), file));
                    progress.add(file.getSize());
                } else {
                    changed.add(Map.entry(tablet.getTabletId(), file));
                }
            }
        }
        long notedNanos = System.nanoTime();
        for (Map.Entry<Integer, SnapshotFile.Builder> file : changed) {
            copy(file.getKey(), file.getValue(), stored.chunks(file.getKey(), file.getValue()), backup, progress);
            if (System.nanoTime() - notedNanos > NOTED_NANOS) {
                repository.putUnfinished(manifest.build());
                notedNanos = System.nanoTime();
            }
        }
    }

    /** Bytes of the last backup's files that were not known. */
    long storedBytes() {
        return storedBytes;
    }

    private void copy(int tablet, SnapshotFile.Builder file, List<String> known, Open backup, ByteProgress progress)
            throws IOException, InterruptedException {
        long offset = 0;
        while (offset < file.getSize()) {
            String expected = file.getChunksCount() < known.size() ? known.get(file.getChunksCount()) : "";
            long from = offset;
            ReadSnapshotResponse read = source.call(tablet, node -> node.read(tablet, file.getName(), from, expected));
            String stored = read.getData().isEmpty()
                    ? expected
                    : repository.putChunk(read.getData().toByteArray());
            if (!stored.equals(read.getSha256())) {
                throw new SluiceException.Unavailable(
                        file.getName() + " was damaged on its way from " + source.nodeId(tablet));
            }
            file.addChunks(stored);
            offset += read.getSize();
            storedBytes += read.getData().size();
            progress.add(read.getSize());
            extendIfDue(backup);
        }
    }

    private void extendIfDue(Open backup) throws IOException, InterruptedException {
        if (System.nanoTime() - loggedNanos > LOG_NANOS) {
            addPoint(backup);
        }
    }

    private LogCopy newLog() {
        return new LogCopy(repository, source, new ByteProgress(out, "of log copied"));
    }
}
