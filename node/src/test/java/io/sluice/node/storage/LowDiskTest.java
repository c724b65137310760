package io.sluice.node.storage;

import static io.sluice.node.storage.Samples.LARGE;
import static io.sluice.node.storage.Samples.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.storage.Samples.Row;
import io.sluice.node.storage.file.DiskSpace;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.node.storage.rocks.StoreConfig;
import io.sluice.node.storage.segment.PayloadRows;
import io.sluice.node.storage.segment.SegmentFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.TickerType;

/** Three backlogs share blob files, on a disk whose free space is its capacity less the files that the test makes. */
class LowDiskTest {
    private static final long MIB = 1L << 20;
    private static final Duration DEADLINE = Duration.ofMinutes(1);
    private static final int QUEUES = 3;
    private static final int FILES = 6;
    private static final int ROW_BYTES = 8 << 10;

    /** Each file has 2 MiB of each queue. */
    private static final int ROWS_PER_FILE = 256;

    private static final long ROWS = (long) FILES * ROWS_PER_FILE;
    private static final long BACKLOG_BYTES = ROWS * ROW_BYTES;

    @TempDir
    Path dir;

    private volatile long capacityBytes = 1L << 40;
    private final StoreEngine engine = new StoreEngine(StoreConfig.defaults(), SegmentFiles::new, any -> space());
    private final List<RocksStore> stores = new ArrayList<>();

    @AfterEach
    void close() {
        stores.forEach(RocksStore::close);
        engine.close();
    }

    @Test
    void withEnoughSpaceAPurgedThirdIsOnlyCounted() {
        RocksStore store = filled("a");
        purge(store, 1);

        store.reclaim();

        assertThat(copiedBytes()).isZero();
        assertThat(store.garbageBytes()).isBetween(BACKLOG_BYTES, BACKLOG_BYTES + MIB);
        assertThat(engine.garbageBytes(dir.resolve("a"))).isEqualTo(store.garbageBytes());
        assertThat(engine.garbageBytes(dir.resolve("b"))).isZero();
    }

    @Test
    void purgedBacklogsComeBackWithinRoomThatIsSmallerThanTheLiveData() {
        List<RocksStore> tablets = List.of(filled("a"), filled("b"));
        tablets.forEach(store -> purge(store, 1));
        leaveFree(10 * MIB);

        // The engine's own thread does the work, and this one watches the disk.
        AtomicLong leastFreeBytes = new AtomicLong(Long.MAX_VALUE);
        await().atMost(DEADLINE).pollInterval(Duration.ofMillis(1)).until(() -> {
            leastFreeBytes.accumulateAndGet(space().freeBytes(), Math::min);
            return tablets.stream().allMatch(store -> store.stats().blobBytes() < 2.4 * BACKLOG_BYTES);
        });

        assertThat(leastFreeBytes.get()).isPositive();
        tablets.forEach(store -> assertWhole(store, 2, 3));
    }

    @Test
    void eachLiveValueIsCopiedOnce() {
        RocksStore store = filled("a");
        purge(store, 1);
        leaveFree(10 * MIB);

        awaitFreed(store);
        store.reclaim();
        store.reclaim();

        assertThat(copiedBytes()).isBetween(2 * BACKLOG_BYTES, 2 * BACKLOG_BYTES + MIB);
    }

    @Test
    void drainingTheFrontOfOneBacklogRewritesOnlyItsFiles() {
        RocksStore store = filled("a");
        leaveFree(20 * MIB);
        PayloadRows.change(store, tx -> {
            for (long row = 0; row < 2 * ROWS_PER_FILE; row++) {
                tx.delete(LARGE, key(1, row));
            }
        });

        awaitFreed(store);

        assertThat(copiedBytes()).isBetween(8 * MIB, 9 * MIB);
        assertWhole(store, 2, 3);
    }

    /** A queue with one small message has a pack of its own, so that these need several table files. */
    @Test
    void manyTableFilesAreRewrittenInPartsWhileRowsArrive() {
        RocksStore store = open("a");
        long queues = 90_000;
        for (int part = 0; part < QUEUES; part++) {
            int first = part;
            PayloadRows.change(store, tx -> {
                for (long queue = first; queue < queues; queue += QUEUES) {
                    tx.insert(LARGE, key(10 + queue, 0), new Row(queue, 300));
                }
            });
        }
        leaveFree(40 * MIB);
        long before = store.stats().blobBytes();
        PayloadRows.change(store, tx -> tx.deleteRange(LARGE, key(10, 0), key(10 + queues / QUEUES, 0)));

        AtomicLong arrived = new AtomicLong();
        await().atMost(DEADLINE).pollInterval(Duration.ofMillis(20)).until(() -> {
            long row = arrived.getAndIncrement();
            PayloadRows.change(store, tx -> tx.insert(LARGE, key(1, row), new Row(row, 10)));
            return store.stats().blobBytes() < 0.7 * before;
        });

        assertThat(copiedBytes()).isLessThan(before);
        assertThat(numbers(store, key(1, 0), key(2, 0))).isEqualTo(PayloadRows.numbers(0, arrived.get()));
        assertThat(numbers(store, key(10, 0), key(10 + queues, 0)))
                .isEqualTo(PayloadRows.numbers(queues / QUEUES, queues));
    }

    @Test
    void garbageFromBeforeARestartComesBack() {
        RocksStore stopped = filled("a");
        purge(stopped, 1);
        stopped.close();
        leaveFree(20 * MIB);

        RocksStore store = open("a");
        awaitFreed(store);

        assertThat(store.stats().blobBytes()).isLessThan(2 * BACKLOG_BYTES + MIB);
    }

    @Test
    void aLowDiskDoesNotWaitForTheStoreToBeIdle() {
        RocksStore store = filled("a");
        leaveFree(100 * MIB);
        // So many deletions spill the write buffer, and nothing flushes the memtables.
        store.write(tx -> {
            tx.deleteRange(LARGE, key(1, 0), key(1, ROWS));
            for (long row = 0; row < StoreConfig.defaults().overlayBytesMax() / 100; row++) {
                tx.delete(LARGE, key(QUEUES + 1, row));
            }
            return true;
        });

        await().atMost(DEADLINE).until(() -> {
            store.reclaim();
            return store.stats().blobBytes() < 2.7 * BACKLOG_BYTES;
        });
    }

    @Test
    void nothingIsCopiedWithoutRoomForOneFile() {
        RocksStore store = filled("a");
        leaveFree(4 * MIB);
        purge(store, 1);

        store.reclaim();
        assertThat(copiedBytes()).isZero();

        leaveFree(10 * MIB);
        awaitFreed(store);
    }

    @Test
    void filesThatACheckpointSharesAreRewrittenOnlyAfterIt() throws IOException {
        RocksStore store = filled("a");
        store.checkpoint(dir.resolve("checkpoint"));
        leaveFree(20 * MIB);
        purge(store, 1);

        store.reclaim();
        assertThat(copiedBytes()).isZero();

        StoreFiles.delete(dir.resolve("checkpoint"));
        awaitFreed(store);
    }

    @Test
    void aLongReadStopsTheRewritingWhoseFilesItKeeps() {
        RocksStore store = filled("a");
        purge(store, 1);
        store.reclaim();

        store.scan(view -> {
            view.scan(LARGE, key(2, 0), key(2, ROWS), (key, row) -> {
                leaveFree(20 * MIB);
                store.reclaim();
                store.reclaim();
                return false;
            });
            return true;
        });
        assertThat(copiedBytes()).isLessThan(5 * MIB);

        awaitFreed(store);
    }

    @Test
    void rowsThatASnapshotStillSawComeBackAfterIt() {
        RocksStore store = filled("a");
        leaveFree(20 * MIB);

        store.scan(view -> {
            purge(store, 1);
            store.reclaim();
            return true;
        });

        await().atMost(DEADLINE).until(() -> {
            store.reclaim();
            return store.stats().blobBytes() < 2.4 * BACKLOG_BYTES;
        });
    }

    @Test
    void aStoreCanBeClosedWhileItRewrites() {
        RocksStore store = filled("a");
        purge(store, 1);
        leaveFree(10 * MIB);
        CompletableFuture<Void> rewriting = CompletableFuture.runAsync(store::reclaim);
        await().atMost(DEADLINE).pollInterval(Duration.ofMillis(1)).until(() -> copiedBytes() > 0);

        store.close();

        assertThat(rewriting).succeedsWithin(DEADLINE);
        assertWhole(open("a"), 2, 3);
    }

    @Test
    void segmentFilesCountAsGarbageUntilTheyAreDeleted() {
        RocksStore store = RocksStore.open(engine, dir.resolve("a"), PayloadRows.TABLES);
        stores.add(store);
        PayloadRows.append(store, 0, 8);
        long bytes = store.stats().segmentBytes();

        long whileRead = store.scan(view -> {
            PayloadRows.trim(store, 0, 8);
            return store.garbageBytes();
        });
        store.reclaim();

        assertThat(whileRead).isPositive().isEqualTo(bytes);
        assertThat(store.garbageBytes()).isZero();
    }

    private RocksStore open(String name) {
        RocksStore store = RocksStore.open(engine, dir.resolve(name), Samples.ALL);
        stores.add(store);
        return store;
    }

    private RocksStore filled(String name) {
        RocksStore store = open(name);
        for (long first = 0; first < ROWS; first += ROWS_PER_FILE) {
            PayloadRows.change(store, rowsOfOneFile(first));
        }
        return store;
    }

    private static Consumer<Tx> rowsOfOneFile(long first) {
        return tx -> {
            for (int queue = 1; queue <= QUEUES; queue++) {
                for (long row = first; row < first + ROWS_PER_FILE; row++) {
                    tx.insert(LARGE, key(queue, row), new Row(row, ROW_BYTES));
                }
            }
        };
    }

    private static void purge(RocksStore store, int queue) {
        PayloadRows.change(store, tx -> tx.deleteRange(LARGE, key(queue, 0), key(queue, ROWS)));
    }

    private static void awaitFreed(RocksStore store) {
        await().atMost(DEADLINE).until(() -> {
            store.reclaim();
            return store.garbageBytes() == 0;
        });
    }

    private static void assertWhole(RocksStore store, int... queues) {
        for (int queue : queues) {
            assertThat(numbers(store, key(queue, 0), key(queue, ROWS))).isEqualTo(PayloadRows.numbers(0, ROWS));
        }
    }

    /** Reading a row checks its bytes. */
    private static List<Long> numbers(RocksStore store, Keys.InResource from, Keys.InResource to) {
        List<Long> numbers = new ArrayList<>();
        return store.read(view -> {
            view.scan(LARGE, from, to, (key, row) -> numbers.add(row.number()));
            return numbers;
        });
    }

    private long copiedBytes() {
        return engine.count(TickerType.BLOB_DB_GC_BYTES_RELOCATED);
    }

    private void leaveFree(long bytes) {
        capacityBytes = usedBytes() + bytes;
    }

    private DiskSpace space() {
        return DiskSpace.of(capacityBytes - usedBytes(), capacityBytes, 0);
    }

    private long usedBytes() {
        try {
            return StoreFiles.bytes(dir);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
