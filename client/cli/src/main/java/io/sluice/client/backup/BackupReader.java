package io.sluice.client.backup;

import io.sluice.api.v1.BackupManifest;
import io.sluice.api.v1.LogRange;
import io.sluice.api.v1.RestoreParts;
import io.sluice.api.v1.RestorePlan;
import io.sluice.api.v1.RestorePoint;
import io.sluice.api.v1.SnapshotFile;
import io.sluice.api.v1.TabletSnapshot;
import io.sluice.objects.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a backup: to check it, or to stage it in a data directory for a node to replay. */
public final class BackupReader {
    private static final Pattern FILE = Pattern.compile("\\w[\\w.-]*");
    private static final String STAGING = "restore";

    /** What a data directory may hold without belonging to a cluster. */
    private static final Set<String> HARMLESS =
            Set.of(STAGING, "lost+found", "node.id", "node.lock", "root.key", "sealing.key");

    private final Repository repository;
    private final String id;
    private final ByteProgress progress;

    private interface Sink {
        void append(String file, byte[] bytes) throws IOException;
    }

    public BackupReader(Repository repository, String id, Consumer<String> out) {
        this.repository = repository;
        this.id = id;
        this.progress = new ByteProgress(out, "read");
    }

    /** The size of a backup's snapshot. */
    public static long bytes(BackupManifest manifest) {
        return manifest.getTabletsList().stream().mapToLong(BackupReader::bytes).sum();
    }

    static long bytes(TabletSnapshot tablet) {
        return tablet.getFilesList().stream().mapToLong(SnapshotFile::getSize).sum();
    }

    /** The newest backup that has this id and covers this time, as far as they are given. */
    public static String choose(Repository repository, Optional<String> id, Optional<Instant> time) throws IOException {
        List<String> ids = repository.ids();
        for (int i = ids.size() - 1; i >= 0; i--) {
            String candidate = ids.get(i);
            if (id.orElse(candidate).equals(candidate)) {
                List<Instant> times = repository.times(candidate);
                if (time.isEmpty()
                        || !(time.get().isBefore(times.get(0)) || time.get().isAfter(times.get(times.size() - 1)))) {
                    return candidate;
                }
            }
        }
        throw new IOException("there is no backup" + id.map(name -> " " + name).orElse("")
                + time.map(at -> " that covers " + at).orElse("") + "; see 'sluice backup list'");
    }

    /** Reads everything, and returns the number of bytes. */
    public long verify() throws IOException {
        read(Instant.MAX, any -> true, (file, bytes) -> {});
        return progress.bytes();
    }

    /** Stages the backup up to a time, or else its newest point, and returns that time. */
    public Instant restore(Path dataDir, Optional<Instant> time) throws IOException {
        return restore(dataDir, time.orElse(Instant.MAX), time, RestorePart.WHOLE);
    }

    /** The same for a part of the tablets. Reads no point after the first that covers {@code last}. */
    public Instant restore(Path dataDir, Instant last, Optional<Instant> time, RestorePart part) throws IOException {
        DirectoryStore target = new DirectoryStore(dataDir);
        Optional<String> other = target.list("").stream()
                .filter(name -> !HARMLESS.contains(name))
                .findFirst();
        if (other.isPresent()) {
            throw new IOException(dataDir + " is not empty: it holds " + other.get());
        }
        Path staging = dataDir.resolve(STAGING);
        DirectoryStore.createFolder(staging);
        target.delete(STAGING + "/plan");
        for (Path path : contents(staging)) {
            Files.delete(path);
        }
        RestoreParts parts = part.divide(id, repository.manifest(id), tabletCount(last));
        IntPredicate wanted = tablet -> tablet == 0 || parts.getPartOfTablet(tablet) == part.index();
        requireRoom(staging, wanted);
        RestorePoint point = read(last, wanted, (name, bytes) -> {
            Path file = staging.resolve(name);
            Files.createDirectories(DirectoryStore.folderOf(file));
            Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        });
        for (Path path : contents(staging)) {
            DirectoryStore.sync(path);
        }
        Instant restored = time.orElse(Instant.ofEpochMilli(point.getMillis()));
        RestorePlan.Builder plan = RestorePlan.newBuilder().setPointMillis(restored.toEpochMilli());
        if (part.count() > 1) {
            plan.setParts(parts).setPart(part.index());
        }
        target.put(
                STAGING + "/plan",
                plan.addAllCutIndexes(point.getLogsList().stream()
                                .map(LogRange::getCutIndex)
                                .toList())
                        .setUntilMillis(time.map(Instant::toEpochMilli).orElse(Long.MAX_VALUE))
                        .build()
                        .toByteArray());
        return restored;
    }

    private int tabletCount(Instant last) throws IOException {
        List<Instant> times = repository.times(id);
        Instant time =
                times.stream().filter(one -> !one.isBefore(last)).findFirst().orElse(times.get(times.size() - 1));
        return repository.point(id, time).getLogsCount();
    }

    private void requireRoom(Path staging, IntPredicate wanted) throws IOException {
        long needed = repository.manifest(id).getTabletsList().stream()
                .filter(tablet -> wanted.test(tablet.getTabletId()))
                .mapToLong(BackupReader::bytes)
                .sum();
        long free = staging.toFile().getUsableSpace();
        if (needed > free) {
            throw new IOException(staging + " needs " + (needed >> 20) + " MiB, and has " + (free >> 20)
                    + " MiB free; --part divides a backup among the nodes");
        }
    }

    /** Reads the snapshot, and the log through the first point that is not before {@code until}, which it returns. */
    private RestorePoint read(Instant until, IntPredicate wanted, Sink sink) throws IOException {
        Map<Integer, Long> next = new HashMap<>();
        for (TabletSnapshot tablet : repository.manifest(id).getTabletsList()) {
            next.put(tablet.getTabletId(), tablet.getIndex() + 1);
            for (SnapshotFile file :
                    wanted.test(tablet.getTabletId()) ? tablet.getFilesList() : List.<SnapshotFile>of()) {
                if (!FILE.matcher(file.getName()).matches()
                        || copy(file.getChunksList(), tablet.getTabletId() + "/rows/" + file.getName(), sink)
                                != file.getSize()) {
                    throw new IOException("backup " + id + " has an invalid file in tablet " + tablet.getTabletId());
                }
            }
        }
        RestorePoint point = RestorePoint.getDefaultInstance();
        for (Instant time : repository.times(id)) {
            point = repository.point(id, time);
            for (int tablet = 0; tablet < point.getLogsCount(); tablet++) {
                LogRange range = point.getLogs(tablet);
                if (range.getFirstIndex() > next.getOrDefault(tablet, 0L)) {
                    throw new IOException("backup " + id + " lacks a restore point before " + time);
                }
                if (wanted.test(tablet)) {
                    copy(range.getChunksList(), tablet + "/log", sink);
                }
                next.merge(tablet, range.getNextIndex(), Math::max);
            }
            if (!time.isBefore(until)) {
                break;
            }
        }
        for (int tablet = 0; tablet < point.getLogsCount(); tablet++) {
            if (wanted.test(tablet)) {
                copy(point.getLogs(tablet).getTailChunksList(), tablet + "/log", sink);
            }
        }
        return point;
    }

    private long copy(List<String> chunks, String file, Sink sink) throws IOException {
        long before = progress.bytes();
        sink.append(file, new byte[0]);
        for (String digest : chunks) {
            byte[] chunk = repository.chunk(digest);
            sink.append(file, chunk);
            progress.add(chunk.length);
        }
        return progress.bytes() - before;
    }

    /** Everything in a folder, innermost first. */
    private static List<Path> contents(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            return paths.skip(1).sorted(Comparator.reverseOrder()).toList();
        }
    }
}
