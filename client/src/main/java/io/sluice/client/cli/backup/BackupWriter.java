package io.sluice.client.cli.backup;

import io.sluice.api.v1.BackupManifest;
import io.sluice.api.v1.OpenSnapshotResponse;
import io.sluice.api.v1.ReadSnapshotResponse;
import io.sluice.api.v1.RestorePoint;
import io.sluice.api.v1.SnapshotFile;
import io.sluice.api.v1.TabletSnapshot;
import io.sluice.client.SluiceException;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Writes backups from one node. */
final class BackupWriter {
    /** While files are copied, the log is copied this often, so that the node keeps it. */
    private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Repository repository;
    private final SourceNode source;
    private final Consumer<String> out;
    private long loggedNanos;
    private long storedBytes;

    /** A backup whose log can be continued. */
    record Open(String id, LogCopy log) {}

    BackupWriter(Repository repository, SourceNode source, Consumer<String> out) {
        this.repository = repository;
        this.source = source;
        this.out = out;
    }

    Open reopen(String id) throws IOException {
        List<Instant> times = repository.times(id);
        return new Open(id, newLog().after(repository.point(id, times.get(times.size() - 1))));
    }

    /** Adds a restore point; false if the node no longer has the log since the last one. */
    boolean extend(Open backup) throws IOException, InterruptedException {
        Optional<RestorePoint> point = backup.log.advance();
        if (point.isPresent()) {
            repository.putPoint(backup.id, point.get());
        }
        loggedNanos = System.nanoTime();
        return point.isPresent();
    }

    /**
     * Takes a backup.
     *
     * @param known the backup whose chunks are not stored again
     * @param previous is extended to the moment of the new one, as far as the node still has the log
     */
    Open create(BackupManifest known, Optional<String> previous) throws IOException, InterruptedException {
        storedBytes = 0;
        Optional<Open> before = previous.isPresent() ? Optional.of(reopen(previous.get())) : Optional.empty();
        // Once before the snapshot, which lets the node purge what precedes it.
        boolean continues = before.isPresent() && extend(before.get());
        OpenSnapshotResponse snapshot = source.openSnapshot();
        LogCopy log = newLog().after(snapshot.getTabletsList());
        RestorePoint first = log.advance()
                .orElseThrow(() ->
                        new SluiceException.Unavailable(source.nodeId() + " has purged the log after its snapshot"));
        Open backup = new Open(Repository.idOf(first), log);
        repository.putPoint(backup.id, first);
        loggedNanos = System.nanoTime();
        if (before.isPresent() && !(continues && extend(before.get()))) {
            out.accept("the log since backup " + before.get().id
                    + " is gone; the time between the two cannot be restored");
        }
        BackupManifest.Builder manifest = BackupManifest.newBuilder()
                .setClusterId(snapshot.getClusterId())
                .setNodeId(source.nodeId())
                .addAllTablets(snapshot.getTabletsList());
        ByteProgress progress =
                new ByteProgress(out, "of " + (BackupReader.bytes(manifest.build()) >> 20) + " MiB copied");
        Set<String> existing = repository.existing(known.getTabletsList().stream()
                .flatMap(tablet -> tablet.getFilesList().stream())
                .flatMap(file -> file.getChunksList().stream())
                .toList());
        for (TabletSnapshot.Builder tablet : manifest.getTabletsBuilderList()) {
            Map<String, List<String>> chunks = new HashMap<>();
            known.getTabletsList().stream()
                    .filter(old -> old.getTabletId() == tablet.getTabletId())
                    .flatMap(old -> old.getFilesList().stream())
                    .forEach(file -> chunks.put(
                            file.getName(),
                            file.getChunksList().stream()
                                    .map(digest -> existing.contains(digest) ? digest : "")
                                    .toList()));
            for (SnapshotFile.Builder file : tablet.getFilesBuilderList()) {
                copy(tablet.getTabletId(), file, chunks.getOrDefault(file.getName(), List.of()), backup, progress);
            }
        }
        repository.putManifest(backup.id, manifest.build());
        source.closeSnapshot();
        return backup;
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
            ReadSnapshotResponse read = source.read(tablet, file.getName(), offset, expected);
            String stored = read.getData().isEmpty()
                    ? expected
                    : repository.putChunk(read.getData().toByteArray());
            if (!stored.equals(read.getSha256())) {
                throw new SluiceException.Unavailable(
                        file.getName() + " was damaged on its way from " + source.nodeId());
            }
            file.addChunks(stored);
            offset += read.getSize();
            storedBytes += read.getData().size();
            progress.add(read.getSize());
            if (System.nanoTime() - loggedNanos > LOG_NANOS) {
                extend(backup);
            }
        }
    }

    private LogCopy newLog() {
        return new LogCopy(repository, source, new ByteProgress(out, "of log copied"));
    }
}
