package io.sluice.node.storage;

import io.sluice.node.model.Bytes;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.storage.buffer.EntryLocation;
import io.sluice.node.storage.buffer.WriteBuffer;
import io.sluice.node.storage.file.StoreFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Stores the rows of one tablet. Entries change a write buffer of typed objects on the heap. When it exceeds its limit
 * it is frozen, a new one replaces it, and a background thread writes the frozen one to RocksDB as one batch (a spill).
 * There is no WAL: a crash loses the entries in the write buffers and memtables, which are always a suffix of whole
 * entries, and the Raft log still has them.
 *
 * <p>Thread-safe: entries are applied one at a time, reads run concurrently. After a failure every call throws {@link
 * StoreFailure}, and no part of an incompletely applied entry ever reaches the disk.
 */
public final class RocksStore implements AutoCloseable {
    /** Cleared ranges at which a write buffer is spilled, because they do not count towards its size. */
    static final int CLEARED_MAX = 16;

    /** Log files that fill faster than this are worth a wait, because a spill in the middle of one copies its rows. */
    private static final long LOG_FILE_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final StoreEngine engine;
    private final Upkeep.Reclaimable upkeep;
    private final List<Table<?, ?>> tables;
    private final Disk disk;
    /** Write lock for applying an entry, read lock for reading rows. Taken after {@link #closeLock}. */
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    /** Read lock for using RocksDB without holding {@link #lock}; closing takes the write lock. */
    private final ReadWriteLock closeLock = new ReentrantReadWriteLock();

    private final AtomicLong spills = new AtomicLong();
    private final AtomicLong spillBytes = new AtomicLong();
    private final AtomicLong spillNanos = new AtomicLong();
    private final AtomicLong stallNanos = new AtomicLong();

    private final DiskLayer diskLayer;
    private WriteBuffer active;
    private RowGeneration entryRows;
    private RowGeneration readRows;
    private volatile CompletableFuture<Void> spilling = CompletableFuture.completedFuture(null);
    /** Completes when the active buffer is frozen, or when that is no longer expected from the end of a log file. */
    private volatile CompletableFuture<Void> logFileEnd = CompletableFuture.allOf();

    private volatile @Nullable Throwable broken;
    private volatile long activeBytes;
    private volatile boolean closed;

    private RocksStore(StoreEngine engine, List<Table<?, ?>> tables, Disk disk) {
        this.engine = engine;
        this.tables = tables;
        this.disk = disk;
        this.upkeep = new Upkeep.Reclaimable(disk.directory(), disk::garbageBytes, this::reclaim);
        this.diskLayer = new DiskLayer(disk, tables);
        this.active = new WriteBuffer(tables);
        this.entryRows = new RowGeneration(diskLayer, active, true);
        this.readRows = new RowGeneration(diskLayer, active, false);
    }

    /**
     * Opens or creates the store in a directory.
     *
     * @throws StoreFailure if RocksDB refuses, or the directory has tables that are not in the list
     */
    public static RocksStore open(StoreEngine engine, Path dir, List<Table<?, ?>> tables) {
        List<Table<?, ?>> copy = List.copyOf(tables);
        RocksStore store = new RocksStore(engine, copy, Disk.open(engine, dir, copy));
        try {
            store.disk.segments().recover();
        } catch (IOException | RocksDBException e) {
            store.close();
            throw new StoreFailure("cannot open the segment files in " + dir, e);
        }
        engine.tend(store.upkeep);
        return store;
    }

    /**
     * Opens a copy made by {@link #checkpoint} for reading. Writes never reach the disk, and nothing is compacted.
     *
     * @throws StoreFailure if RocksDB refuses, or the directory has tables that are not in the list
     */
    public static RocksStore openToRead(StoreEngine engine, Path dir, List<Table<?, ?>> tables) {
        List<Table<?, ?>> copy = List.copyOf(tables);
        return new RocksStore(engine, copy, Disk.openToRead(engine, dir, copy));
    }

    /**
     * Applies one entry. All its rows become visible together when the call returns. It may wait for an earlier spill,
     * which is the back-pressure of the disk.
     *
     * @throws StoreFailure if the store failed earlier; any exception that the entry throws also fails the store
     */
    public <R> R write(Function<Tx, R> entry) {
        return held(lock.writeLock(), () -> {
            try {
                R result = entry.apply(entryRows);
                activeBytes = active.bytes();
                // Only at the end of an entry, so that a frozen write buffer contains whole entries.
                if (activeBytes > engine.overlayBytesMax() || active.clearedCount() > CLEARED_MAX) {
                    freeze(false);
                } else if (active.small().areDue() && spilling.isDone()) {
                    freeze(true);
                }
                return result;
            } catch (Throwable e) {
                fail(e);
                throw e;
            }
        });
    }

    /**
     * Applies one entry whose payloads are slices of its bytes in the log. If they fill a log file, they are spilled
     * when the next file begins, and that file becomes their segment file.
     */
    public <R> R write(EntryLocation location, Function<Tx, R> entry) {
        return write(unused -> {
            if (active.logged().isCompletedBy(location)) {
                freeze(true);
                logFileEnd = new CompletableFuture<Void>()
                        .completeOnTimeout(null, LOG_FILE_WAIT_NANOS, TimeUnit.NANOSECONDS);
            }
            active.logged().begin(location);
            return entry.apply(entryRows);
        });
    }

    /**
     * Reads rows between two entries. The view is valid only during the call. A read that gets records of shards may
     * run twice, and only its second result counts: see {@link DeferredPayloads}.
     */
    public <R> R read(Function<View, R> read) {
        DeferredPayloads payloads = new DeferredPayloads(key ->
                active.of(JournalTables.PAYLOADS).find(key) != null || diskLayer.isFrozen(JournalTables.PAYLOADS, key));
        Supplier<R> pass = () -> read.apply(payloads.over(readRows));
        R first = held(lock.readLock(), pass);
        return payloads.isComplete()
                ? first
                : held(closeLock.readLock(), () -> {
                    payloads.load(key -> disk.get(JournalTables.PAYLOADS, key));
                    return held(lock.readLock(), pass);
                });
    }

    /**
     * Runs a long read on a snapshot taken between two entries, while further entries are applied. Copies the keys of
     * the write buffer; closing waits for it. The view is valid only during the call.
     */
    public <R> R scan(Function<View, R> read) {
        return pinned(() -> {
            try (SnapshotView rows = held(lock.readLock(), () -> diskLayer.snapshot(active.copy()))) {
                return read.apply(rows);
            }
        });
    }

    /** Returns when everything written before the call is in fsynced files. Entries can be applied meanwhile. */
    public void flush() {
        alive(() -> {
            spill();
            disk.flush();
        });
    }

    /**
     * Creates a directory that opens as a store with everything written before the call, and possibly whole entries
     * written meanwhile. The parent directory must exist, the directory itself must not.
     */
    public void checkpoint(Path dir) {
        pinned(() -> {
            spill();
            disk.checkpoint(dir);
            return dir;
        });
    }

    /** Frees the space of deleted rows. Entries can be applied meanwhile; closing waits for one step at most. */
    public void reclaim() {
        alive(disk::reclaim);
    }

    /**
     * Bytes of deleted data that blob and segment files still hold. A
     * deleted row counts once a compaction has dropped its key. Takes no lock, and works on a closed or failed store.
     */
    public long garbageBytes() {
        return disk.garbageBytes();
    }

    /** Checks a little more of the segment files, and returns damaged rows. For one thread only. */
    public List<Keys.InLine> scrub(long nowNanos) {
        return pinned(() -> disk.segments().scrubber().step(nowNanos));
    }

    /** Checks a little more of RocksDB's files, and returns a damaged one. For one thread only. */
    public Optional<Path> scrubRocksFiles(long nowNanos) {
        return held(closeLock.readLock(), () -> disk.scrub(nowNanos));
    }

    /** The time since the scrub last completed a pass over both kinds of file. */
    public long scrubAgeMillis() {
        return disk.scrubAgeMillis();
    }

    /** Has the file of this name checked first. */
    public void suspect(String name) {
        disk.suspect(name);
    }

    /** Repairs rows from copies of other replicas, and returns how many of them fitted. */
    public int repair(Map<Keys.InLine, Bytes> copies) {
        return pinned(() -> {
            try {
                return disk.segments().scrubber().repair(copies);
            } catch (IOException | RocksDBException e) {
                throw new StoreFailure("cannot repair a segment file", e);
            }
        });
    }

    /** Statistics for metrics. Does not wait for entries. */
    public StoreStats stats() {
        return held(closeLock.readLock(), () -> {
            return new StoreStats(
                    activeBytes + diskLayer.frozenBytes(),
                    disk.property("rocksdb.cur-size-all-mem-tables"),
                    disk.property("rocksdb.live-sst-files-size"),
                    disk.property("rocksdb.live-blob-file-size"),
                    disk.segments().bytes(),
                    spills.get(),
                    spillBytes.get(),
                    spillNanos.get(),
                    stallNanos.get());
        });
    }

    /** Closes without flushing; the Raft log restores what was not flushed. */
    @Override
    public void close() {
        engine.leave(upkeep);
        disk.expectClose();
        Lock closing = closeLock.writeLock();
        Lock writing = lock.writeLock();
        closing.lock();
        writing.lock();
        try {
            if (closed) {
                return;
            }
            closed = true;
            spilling.exceptionally(failed -> null).join();
            disk.close();
        } finally {
            writing.unlock();
            closing.unlock();
        }
    }

    /** Writes everything so far to RocksDB and waits until it is there. */
    private void spill() {
        WriteBuffer wanted = held(lock.readLock(), () -> active);
        logFileEnd.join();
        // Wait without the lock first, to hold it only briefly below.
        awaitSpill();
        CompletableFuture<Void> mine = held(lock.writeLock(), () -> {
            if (active == wanted && !active.isEmpty()) {
                freeze(false);
            }
            return spilling;
        });
        await(mine);
    }

    /**
     * Replaces the write buffer and starts to spill the old one. Requires the write lock.
     *
     * @param keep whether readers find the old one until the next freeze; those of streams want its newest rows
     */
    private void freeze(boolean keep) {
        awaitSpill();
        WriteBuffer full = active;
        diskLayer.freeze(full);
        active = new WriteBuffer(tables);
        activeBytes = 0;
        entryRows = new RowGeneration(diskLayer, active, true);
        readRows = new RowGeneration(diskLayer, active, false);
        spilling = CompletableFuture.runAsync(() -> writeFrozen(full, keep), engine.spills());
        logFileEnd.complete(null);
    }

    private void writeFrozen(WriteBuffer full, boolean keep) {
        long began = System.nanoTime();
        try {
            spillBytes.addAndGet(disk.write(full));
            spills.incrementAndGet();
            if (!keep) {
                diskLayer.written();
            }
        } catch (Throwable e) {
            fail(e);
            throw e;
        } finally {
            spillNanos.addAndGet(System.nanoTime() - began);
        }
    }

    private void awaitSpill() {
        CompletableFuture<Void> running = spilling;
        if (!running.isDone()) {
            long began = System.nanoTime();
            await(running);
            stallNanos.addAndGet(System.nanoTime() - began);
        }
    }

    private static void await(CompletableFuture<Void> spill) {
        try {
            spill.join();
        } catch (CompletionException e) {
            throw new StoreFailure("the spill failed", e.getCause());
        }
    }

    private void fail(Throwable cause) {
        if (broken == null) {
            broken = cause;
        }
    }

    private <R> R pinned(Supplier<R> action) {
        return held(closeLock.readLock(), () -> disk.segments().pinned(action));
    }

    private void alive(Runnable action) {
        held(closeLock.readLock(), () -> {
            action.run();
            return true;
        });
    }

    private <R> R held(Lock wanted, Supplier<R> action) {
        wanted.lock();
        try {
            if (closed) {
                throw new StoreFailure("the store is closed", null);
            }
            if (broken != null) {
                throw new StoreFailure("the store failed earlier", broken);
            }
            return action.get();
        } finally {
            wanted.unlock();
        }
    }
}
