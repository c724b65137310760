package io.sluice.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.node.model.Bytes;
import io.sluice.node.state.DamagedRowException;
import io.sluice.node.state.Keys;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.storage.buffer.Layer;
import io.sluice.node.storage.buffer.WriteBuffer;
import io.sluice.node.storage.file.DiskSpace;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.node.storage.rocks.StoreConfig;
import io.sluice.node.storage.segment.PayloadRows;
import io.sluice.node.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/** Cuts the power after each file operation, spill and flush: what was not fsynced is lost, or stays as garbage. */
@Tag("ci")
final class SegmentPowerLossTest {
    @TempDir
    private Path root;

    private final Map<Long, Long> syncedBytes = new HashMap<>();
    private final Set<Long> syncedNames = new HashSet<>();
    /** Each image of the disk, and the rows that had been flushed. */
    private final Map<Path, List<Long>> images = new LinkedHashMap<>();

    private List<Long> written = List.of();
    private List<Long> flushed = List.of();

    private int linked;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyImageOpensWithWhatWasFlushed(boolean logged) throws IOException {
        run("none", logged);
        assertThat(images).hasSizeGreaterThan(30);
        assertThat(linked).isEqualTo(logged ? 3 : 0);
    }

    @ParameterizedTest
    @CsvSource({
        "no fsync of files, false",
        "no fsync of the directory, false",
        "no fsync of the directory, true",
        "deletion before the flush, false"
    })
    void aPlantedBugIsCaught(String bug, boolean logged) {
        assertThatThrownBy(() -> run(bug, logged)).isInstanceOf(DamagedRowException.class);
    }

    /** {@code logged} rows come in closed files of the log, which become their segment files. */
    private void run(String bug, boolean logged) throws IOException {
        FakeLog log = new FakeLog(root.resolve("log"));
        Path live = root.resolve("live");
        try (StoreEngine engine = new StoreEngine(
                        StoreConfig.defaults(), dir -> new Observed(dir, bug), dir -> DiskSpace.measure(dir, 0));
                Disk disk = Disk.open(engine, live, PayloadRows.TABLES)) {
            // A new file, an append, rows too few for a file, a trim with a second file, and the end of the first.
            for (int[] rows : new int[][] {{0, 4}, {0, 8}, {0, 9}, {2, 14}, {10, 14}}) {
                spill(
                        disk,
                        PayloadRows.numbers(rows[0], rows[1]),
                        Optional.of(log).filter(any -> logged));
                if (bug.equals("deletion before the flush")) {
                    disk.segments().aroundFlush(() -> {});
                }
                disk.segments().deleteObsolete();
                cut(live);
                disk.flush();
                flushed = written;
                cut(live);
                disk.segments().deleteObsolete();
            }
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
        assertThat(PayloadRows.files(live)).hasSize(1);
        try (StoreEngine engine = new StoreEngine(StoreConfig.defaults())) {
            for (Map.Entry<Path, List<Long>> image : images.entrySet()) {
                check(engine, image.getKey(), image.getValue());
            }
        }
    }

    private static void check(StoreEngine engine, Path image, List<Long> rows) throws IOException {
        try (RocksStore store = RocksStore.open(engine, image, PayloadRows.TABLES)) {
            PayloadRows.append(store, 20, 24);
            assertThat(store.read(PayloadRows::verified))
                    .isEqualTo(Stream.concat(rows.stream(), PayloadRows.numbers(20, 24).stream())
                            .toList());
            PayloadRows.trim(store, 0, 24);
            store.reclaim();
            assertThat(PayloadRows.files(image)).isEmpty();
        }
    }

    private void spill(Disk disk, List<Long> wanted, Optional<FakeLog> log) throws IOException {
        WriteBuffer buffer = new WriteBuffer(PayloadRows.TABLES);
        Layer<Keys.InLine, Bytes> layer = buffer.of(JournalTables.PAYLOADS);
        written.stream()
                .filter(number -> !wanted.contains(number))
                .map(PayloadRows::key)
                .forEach(layer::delete);
        for (long number : wanted.stream().filter(any -> !written.contains(any)).toList()) {
            if (log.isPresent()) {
                FakeLog.Logged entry = log.get().append(PayloadRows.key(number), PayloadRows.row(number));
                buffer.logged().begin(entry.location());
                entry.rows()
                        .forEach((key, row) -> layer.put(key, buffer.logged().keep(row), true));
            } else {
                layer.put(PayloadRows.key(number), PayloadRows.row(number), true);
            }
        }
        log.ifPresent(FakeLog::roll);
        disk.write(buffer);
        written = wanted;
    }

    private void cut(Path live) throws IOException {
        for (boolean garbage : List.of(false, true)) {
            Path image = root.resolve("image" + images.size());
            copyAtRest(live, image);
            SegmentFiles files = new SegmentFiles(image);
            for (long file : files.list()) {
                byte[] synced = Arrays.copyOf(
                        Files.readAllBytes(files.path(file)),
                        syncedBytes.getOrDefault(file, 0L).intValue());
                files.delete(file);
                if (garbage || syncedNames.contains(file)) {
                    Files.write(files.path(file), Arrays.copyOf(synced, synced.length + (garbage ? 1_000 : 0)));
                }
            }
            images.put(image, flushed);
        }
    }

    /** RocksDB makes and deletes files in the background. */
    private static void copyAtRest(Path live, Path image) throws IOException {
        List<Path> before;
        do {
            before = StoreFiles.list(live);
            StoreFiles.delete(image);
            try {
                StoreFiles.copy(live, image);
            } catch (NoSuchFileException deleted) {
                before = List.of();
            }
        } while (!before.equals(StoreFiles.list(live)));
    }

    private final class Observed extends SegmentFiles {
        private final Path live;
        private final String bug;

        Observed(Path live, String bug) {
            super(live);
            this.live = live;
            this.bug = bug;
        }

        @Override
        public void append(long file, long offset, List<Bytes> rows) throws IOException {
            super.append(file, offset, rows);
            cut(live);
        }

        @Override
        public void linkLog(long file, Path log) throws IOException {
            super.linkLog(file, log);
            linked++;
            cut(live);
        }

        @Override
        public void sync(long file) throws IOException {
            if (!bug.equals("no fsync of files")) {
                syncedBytes.put(file, Files.size(path(file)));
            }
            cut(live);
        }

        @Override
        public void syncDirectory() throws IOException {
            if (!bug.equals("no fsync of the directory")) {
                syncedNames.addAll(list());
            }
            cut(live);
        }

        @Override
        public void delete(long file) throws IOException {
            super.delete(file);
            cut(live);
        }
    }
}
