package io.sluice.node.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.storage.RocksStore;
import io.sluice.node.storage.Samples;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.StoreStats;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.node.storage.segment.PayloadRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The space of what is deleted comes back though nothing else is written. */
class ReclaimerTest {
    private static final int ROWS = 6_000;
    private static final int ROW_BYTES = 2_000;

    @TempDir
    Path dir;

    private StoreEngine engine;
    private RocksStore store;

    @BeforeEach
    void open() {
        engine = new StoreEngine(Samples.small());
        store = RocksStore.open(engine, dir.resolve("rows"), Samples.ALL);
    }

    @AfterEach
    void close() {
        store.close();
        engine.close();
    }

    @Test
    void aClearedSpanGivesItsSpaceBack() {
        fill();
        store.write(tx -> {
            tx.deleteRange(Samples.LARGE, Samples.key(1, 0), Samples.key(1, ROWS));
            return true;
        });
        store.flush();
        awaitSpace();
    }

    @Test
    void rowsDeletedOneByOneGiveTheirSpaceBack() {
        fill();
        for (long row = 0; row < ROWS; row++) {
            long number = row;
            store.write(tx -> {
                tx.delete(Samples.LARGE, Samples.key(1, number));
                return true;
            });
        }
        store.flush();
        awaitSpace();
    }

    @Test
    void aFewRowsThatStayDoNotKeepTheFilesOfTheOthers() {
        fill();
        store.write(tx -> {
            for (long row = 0; row < ROWS; row++) {
                if (row % 200 != 0) {
                    tx.delete(Samples.LARGE, Samples.key(1, row));
                }
            }
            return true;
        });
        store.flush();

        awaitSpace();

        assertThat(store.<Boolean>read(
                        view -> view.get(Samples.LARGE, Samples.key(1, 200)).isPresent()))
                .isTrue();
    }

    @Test
    void theNumberOfFilesDoesNotGrowWithTheFlushes() throws IOException {
        for (long row : PayloadRows.numbers(0, 40)) {
            PayloadRows.change(
                    store, tx -> tx.put(Samples.LARGE, Samples.key(1, row), new Samples.Row(row, ROW_BYTES)));
            store.reclaim();
        }

        assertThat(liveFiles("after")).hasSizeLessThan(16);
        assertThat(PayloadRows.numbers(0, 40))
                .allMatch(row -> store.read(view -> view.get(Samples.LARGE, Samples.key(1, row)))
                        .isPresent());
    }

    private List<Path> liveFiles(String checkpoint) throws IOException {
        store.checkpoint(dir.resolve(checkpoint));
        return StoreFiles.list(dir.resolve(checkpoint)).stream()
                .filter(StoreFiles::isImmutable)
                .toList();
    }

    private void fill() {
        for (long row = 0; row < ROWS; row++) {
            long number = row;
            store.write(tx -> {
                tx.put(Samples.LARGE, Samples.key(1, number), new Samples.Row(number, ROW_BYTES));
                return true;
            });
        }
        store.flush();
        assertThat(store.stats().blobBytes()).isGreaterThan((long) ROWS * ROW_BYTES / 2);
    }

    private void awaitSpace() {
        await().until(() -> {
            store.reclaim();
            StoreStats stats = store.stats();
            return stats.blobBytes() + stats.sstBytes() < 200_000;
        });
    }
}
