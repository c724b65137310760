package io.sluice.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.node.model.Bytes;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.storage.file.RocksFiles;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.node.storage.rocks.StoreConfig;
import io.sluice.node.storage.segment.PayloadRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One altered bit in any kind of file is found, in a checkpoint, by the scrub and by a read. */
final class DamageTest {
    @TempDir
    private Path root;

    @AutoClose
    private final StoreEngine engine = new StoreEngine(StoreConfig.defaults());

    @Test
    void everyByteOfABlobFileIsCovered() throws IOException {
        try (RocksStore store = RocksStore.open(engine, root, PayloadRows.TABLES)) {
            PayloadRows.change(
                    store,
                    tx -> PayloadRows.numbers(0, 2)
                            .forEach(number -> tx.insert(
                                    JournalTables.PAYLOADS, PayloadRows.key(number), new Bytes(new byte[300]))));
        }
        Path file = find(root, ".blob");
        for (int at = 0; at < Files.size(file); at++) {
            flip(file, at);
            assertThat(RocksFiles.isDamaged(file)).as("byte %d", at).isTrue();
            flip(file, at);
        }
        assertThat(RocksFiles.isDamaged(file)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {".seg", ".blob"})
    void aCheckpointNamesItsDamagedFile(String suffix) throws IOException {
        Path checkpoint = checkpoint();
        assertThat(damaged(checkpoint, file -> true)).isEmpty();

        Path file = find(checkpoint, suffix);
        flip(file, 100);

        assertThat(damaged(checkpoint, any -> true)).containsOnly(file);
        assertThat(damaged(checkpoint, any -> false)).isEmpty();
    }

    @Test
    void aMissingFileIsFoundEvenIfNoFileIsWanted() throws IOException {
        Path checkpoint = checkpoint();
        Path file = find(checkpoint, ".seg");
        Files.delete(file);

        assertThat(damaged(checkpoint, any -> false)).containsOnly(file);
    }

    @ParameterizedTest
    @ValueSource(strings = {".sst", ".blob"})
    void theScrubFindsDamageThatNobodyReads(String suffix) throws IOException {
        try (RocksStore store = RocksStore.open(engine, root, PayloadRows.TABLES)) {
            PayloadRows.append(store, 0, 1);
            Path file = find(root, suffix);
            flip(file, 3);

            assertThat(store.scrubRocksFiles(System.nanoTime())).isEmpty();
            assertThat(LongStream.range(1, 6)
                            .boxed()
                            .flatMap(day ->
                                    store.scrubRocksFiles(System.nanoTime() + TimeUnit.DAYS.toNanos(day)).stream()))
                    .containsOnly(file);
        }
    }

    /** There are so many packs that the first block of their table file holds none of their indexes. */
    @Test
    void aReadOfPacksFindsDamageInTheirTableFile() throws IOException {
        try (RocksStore store = RocksStore.open(engine, root, Samples.ALL)) {
            PayloadRows.change(
                    store,
                    tx -> LongStream.range(0, 40_000)
                            .forEach(number ->
                                    tx.insert(Samples.LARGE, Samples.key(1, number), new Samples.Row(number, 0))));
        }
        Path file = StoreFiles.list(root).stream()
                .filter(RocksFiles::isTable)
                .max(Comparator.comparingLong(table -> table.toFile().length()))
                .orElseThrow();
        for (int at = 0; at < 40; at++) {
            flip(file, at);
            assertThatThrownBy(this::readAllRows, "byte %d", at).matches(StoreFailure::isDamage, "is damage");
            flip(file, at);
        }
        assertThat(readAllRows()).hasSize(40_000);
    }

    private List<Samples.Row> readAllRows() {
        try (StoreEngine withEmptyCache = new StoreEngine(StoreConfig.defaults());
                RocksStore store = RocksStore.open(withEmptyCache, root, Samples.ALL)) {
            return store.read(view -> {
                List<Samples.Row> rows = new ArrayList<>();
                view.scan(Samples.LARGE, Samples.key(1, 0), Samples.key(2, 0), (key, row) -> rows.add(row));
                return rows;
            });
        }
    }

    private Path checkpoint() {
        try (RocksStore store = RocksStore.open(engine, root.resolve("rows"), PayloadRows.TABLES)) {
            PayloadRows.append(store, 0, 8);
            PayloadRows.append(store, 8, 9);
            store.checkpoint(root.resolve("checkpoint"));
        }
        return root.resolve("checkpoint");
    }

    private List<Path> damaged(Path checkpoint, Predicate<Path> wanted) {
        return new CheckpointVerifier(engine, PayloadRows.TABLES, checkpoint, wanted)
                .step(Duration.ofMinutes(5)).stream()
                        .map(CheckpointVerifier.Damage::file)
                        .toList();
    }

    private static Path find(Path directory, String suffix) throws IOException {
        return StoreFiles.list(directory).stream()
                .filter(file -> file.toString().endsWith(suffix))
                .findFirst()
                .orElseThrow();
    }

    private static void flip(Path file, int at) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[at] ^= 1;
        Files.write(file, bytes, StandardOpenOption.WRITE);
    }
}
