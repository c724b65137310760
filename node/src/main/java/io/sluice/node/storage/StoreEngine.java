package io.sluice.node.storage;

import io.sluice.node.model.Invariant;
import io.sluice.node.storage.file.DiskSpace;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.rocks.NativeLibrary;
import io.sluice.node.storage.rocks.RocksSettings;
import io.sluice.node.storage.rocks.StoreConfig;
import io.sluice.node.storage.segment.SegmentFiles;
import java.nio.file.Path;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RateLimiter;
import org.rocksdb.SstFileManager;
import org.rocksdb.Statistics;
import org.rocksdb.TablePropertiesCollectorFactory;
import org.rocksdb.TickerType;
import org.rocksdb.WriteBufferManager;

/**
 * Resources that all stores of a node share: block cache, memtable limit, background threads and rate limiter. One per
 * process, because RocksDB's threads belong to the process. Close it after all its stores.
 */
public final class StoreEngine implements AutoCloseable {
    /** Maximum number of open stores. Each has at most one spill waiting. */
    public static final int STORES_MAX = 1024;

    private final StoreConfig config;
    private final Function<Path, SegmentFiles> segmentFiles;
    private final Function<Path, DiskSpace> space;
    private final Cache cache;
    private final WriteBufferManager buffers;
    private final RateLimiter limiter;
    private final SstFileManager files;
    private final Statistics statistics;
    private final BloomFilter bloom;
    private final TablePropertiesCollectorFactory tombstones;
    private final ThreadPoolExecutor spills;
    private final Upkeep upkeep = new Upkeep();
    private boolean closed;
    private final AtomicInteger openStores = new AtomicInteger();

    public StoreEngine(StoreConfig config) {
        this(config, 0);
    }

    /** @param freeBytesMin the free disk space below which the node refuses new data */
    public StoreEngine(StoreConfig config, long freeBytesMin) {
        this(config, SegmentFiles::new, dir -> DiskSpace.measure(dir, freeBytesMin));
    }

    StoreEngine(StoreConfig config, Function<Path, SegmentFiles> segmentFiles, Function<Path, DiskSpace> space) {
        this.segmentFiles = segmentFiles;
        this.space = space;
        this.config = config;
        NativeLibrary.load();
        cache = RocksSettings.cache(config);
        buffers = RocksSettings.buffers(config, cache);
        limiter = RocksSettings.limiter(config);
        files = RocksSettings.files(config);
        statistics = RocksSettings.statistics();
        bloom = RocksSettings.bloom();
        tombstones = RocksSettings.tombstones();
        RocksSettings.threads(config);
        AtomicInteger named = new AtomicInteger();
        spills = new ThreadPoolExecutor(
                config.spillThreads(),
                config.spillThreads(),
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(STORES_MAX),
                task -> {
                    Thread thread = new Thread(task, "spill-" + named.incrementAndGet());
                    thread.setDaemon(true);
                    return thread;
                });
    }

    /** A RocksDB ticker over all stores of the node; 0 once the engine is closed. */
    public long count(TickerType ticker) {
        return unlessClosed(() -> statistics.getTickerCount(ticker));
    }

    /** Bytes in use in the shared block cache, including memtables; 0 once the engine is closed. */
    public long cacheBytes() {
        return unlessClosed(cache::getUsage);
    }

    /** The {@link RocksStore#garbageBytes garbage} of the open stores below a folder. Takes no lock. */
    public long garbageBytes(Path folder) {
        return upkeep.garbageBytes(folder);
    }

    /** Metrics may be read after close, when the native memory is already freed. */
    private synchronized long unlessClosed(LongSupplier figure) {
        return closed ? 0 : figure.getAsLong();
    }

    /** Heap size in bytes at which an open store spills its write buffer. */
    long overlayBytesMax() {
        int stores = Math.max(StoreConfig.OVERLAYS_SHARED, openStores.get());
        return config.overlayBytesMax() * StoreConfig.OVERLAYS_SHARED / stores;
    }

    Executor spills() {
        return spills;
    }

    DBOptions databaseOptions() {
        return RocksSettings.database(config, buffers, limiter, statistics).setSstFileManager(files);
    }

    SegmentFiles segmentFiles(Path dir) {
        return segmentFiles.apply(dir);
    }

    DiskSpace space(Path dir) {
        return space.apply(dir);
    }

    ColumnFamilyOptions familyOptions(boolean packs) {
        return RocksSettings.family(packs, cache, bloom, tombstones);
    }

    /** Frees the space of deleted rows in a store periodically, until {@link #leave}. */
    void tend(Upkeep.Reclaimable store) {
        upkeep.add(store);
    }

    void leave(Upkeep.Reclaimable store) {
        upkeep.remove(store);
    }

    void opened() {
        int open = openStores.incrementAndGet();
        if (open > STORES_MAX) {
            openStores.decrementAndGet();
            throw new StoreFailure("more than " + STORES_MAX + " stores on one node", null);
        }
    }

    void closed() {
        openStores.decrementAndGet();
    }

    /** Frees the shared resources. All stores must be closed. */
    @Override
    public synchronized void close() {
        Invariant.check(openStores.get() == 0, "all stores are closed before the storage engine");
        if (closed) {
            return;
        }
        closed = true;
        upkeep.close();
        spills.shutdown();
        tombstones.close();
        bloom.close();
        limiter.close();
        files.close();
        buffers.close();
        cache.close();
        statistics.close();
    }
}
