package io.sluice.node.storage.rocks;

import io.sluice.node.storage.file.StoreFailure;
import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.Priority;
import org.rocksdb.RateLimiter;
import org.rocksdb.RateLimiterMode;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;
import org.rocksdb.SstFileManager;
import org.rocksdb.Statistics;
import org.rocksdb.StatsLevel;
import org.rocksdb.TablePropertiesCollectorFactory;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/** All RocksDB settings with their reasons. Settings that are not set here keep RocksDB's default on purpose. */
public final class RocksSettings {
    private static final long KIB = 1L << 10;
    private static final long MIB = 1L << 20;

    /**
     * Number of block cache shards, each with its own lock, as a power of two: more than there are concurrent readers.
     */
    private static final int CACHE_SHARD_BITS = 4;

    /** Share of the block cache for index and filter blocks, so that a scan of a backlog does not evict them. */
    private static final double CACHE_HIGH_PRIORITY_SHARE = 0.25;

    /** Refill period of the rate limiter for background writes: short enough that flushes run smoothly. */
    private static final long LIMITER_REFILL_MICROS = 50_000;

    /**
     * One in this many requests serves compactions first although flushes wait, so that they do not starve. This is
     * RocksDB's default.
     */
    private static final int LIMITER_FAIRNESS = 10;

    private static final long TABLE_FILE_BYTES = 2 * MIB;

    /** The table files that RocksDB takes into one compaction by default, unless it cannot split them further. */
    static final long COMPACTION_BYTES_MAX = 25 * TABLE_FILE_BYTES;

    /**
     * Ratio of files waiting for deletion to live files above which files are deleted without a rate limit: so high
     * that this never happens.
     */
    private static final double TRASH_RATIO_MAX = 1_000;

    /**
     * Bytes of a file that are deleted in one step. Larger than any file, so that none is truncated: a checkpoint may
     * share it.
     */
    private static final long DELETED_AT_ONCE_BYTES = 64 * MIB;

    private RocksSettings() {}

    /** Block cache of all tablets. It may briefly exceed its capacity rather than fail a read. */
    public static Cache cache(StoreConfig config) {
        return new LRUCache(config.blockCacheBytes(), CACHE_SHARD_BITS, false, CACHE_HIGH_PRIORITY_SHARE);
    }

    /**
     * Limit for the memtables of all tablets. It does not stall writes, because a spill would then wait for the flush
     * of another tablet.
     */
    public static WriteBufferManager buffers(StoreConfig config, Cache cache) {
        return new WriteBufferManager(config.writeBuffersBytesMax(), cache, false);
    }

    /** Rate limiter for background writes. Reads are not limited, and auto-tuning is off. */
    public static RateLimiter limiter(StoreConfig config) {
        return new RateLimiter(
                config.backgroundBytesPerSecond(),
                LIMITER_REFILL_MICROS,
                LIMITER_FAIRNESS,
                RateLimiterMode.WRITES_ONLY,
                false);
    }

    /**
     * Deletes files no faster than background work may write, because deleting gigabytes at once delays the Raft log on
     * the same disk. It also resumes a database that ran out of disk space once there is space again.
     */
    public static SstFileManager files(StoreConfig config) {
        try {
            return new SstFileManager(
                    Env.getDefault(), null, config.backgroundBytesPerSecond(), TRASH_RATIO_MAX, DELETED_AT_ONCE_BYTES);
        } catch (RocksDBException e) {
            throw new StoreFailure("cannot manage files", e);
        }
    }

    /** Tickers and cheap histograms, without timers that read the clock while holding a lock. */
    public static Statistics statistics() {
        Statistics statistics = new Statistics();
        statistics.setStatsLevel(StatsLevel.EXCEPT_DETAILED_TIMERS);
        return statistics;
    }

    /** Sets the number of background threads, which all databases of the process share. */
    public static void threads(StoreConfig config) {
        Env.getDefault().setBackgroundThreads(config.backgroundThreads(), Priority.LOW);
        // Flushes have their own thread, so that they do not wait behind a compaction.
        Env.getDefault().setBackgroundThreads(1, Priority.HIGH);
    }

    public static DBOptions database(
            StoreConfig config, WriteBufferManager buffers, RateLimiter limiter, Statistics statistics) {
        return new DBOptions()
                .setCreateIfMissing(true)
                // A later release may add a column family.
                .setCreateMissingColumnFamilies(true)
                // Without a WAL, all column families must be flushed at the same log position, or a crash would keep
                // the rows of one table and lose those of another.
                .setAtomicFlush(true)
                // Both change the order of writes or are incompatible with atomic flush. Set explicitly so that nobody
                // enables them.
                .setEnablePipelinedWrite(false)
                .setUnorderedWrite(false)
                // Only one thread writes to a tablet.
                .setAllowConcurrentMemtableWrite(false)
                // Unflushed data is in the Raft log. A failed store must not flush while closing.
                .setAvoidFlushDuringShutdown(true)
                // Shared by all tablets, so that memory does not grow with their number.
                .setWriteBufferManager(buffers)
                // Flushes and compactions must leave bandwidth to the Raft log, because clients wait for its fsync.
                .setRateLimiter(limiter)
                .setBytesPerSync(MIB)
                // A backlog is read in the order it was written, so the kernel should read ahead.
                .setAdviseRandomOnOpen(false)
                .setMaxBackgroundJobs(config.backgroundThreads())
                .setStatistics(statistics)
                // Limits file handles and the memory of table readers, regardless of the backlog.
                .setMaxOpenFiles(config.openFilesMax())
                // Opening must not read every file of a large backlog.
                .setSkipStatsUpdateOnDbOpen(true)
                .setMaxFileOpeningThreads(config.backgroundThreads())
                // Tablets start small; the default reserves 4 MiB for each.
                .setManifestPreallocationSize(64 * KIB)
                .setMaxManifestFileSize(16 * MIB)
                // RocksDB's own log: warnings only, two files of 1 MiB.
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(2)
                .setMaxLogFileSize(MIB)
                // The node's metrics read the statistics directly; no timer threads are needed to dump them.
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
    }

    /** Settings of the mandatory default column family, which stores the list of tables. */
    public static ColumnFamilyOptions tableList() {
        return new ColumnFamilyOptions().setWriteBufferSize(64 * KIB);
    }

    /** Settings of the column family of packs or of rows. */
    public static ColumnFamilyOptions family(
            boolean packs, Cache cache, BloomFilter bloom, TablePropertiesCollectorFactory tombstones) {
        BlockBasedTableConfig blocks = new BlockBasedTableConfig()
                .setBlockCache(cache)
                // Count index and filter blocks towards the cache's capacity.
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinL0FilterAndIndexBlocksInCache(true)
                // 10 bits per key: 1 % of the lookups of absent keys read a block.
                .setFilterPolicy(bloom)
                .setOptimizeFiltersForMemory(true)
                .setBlockSize(8 * KIB);
        ColumnFamilyOptions options = compactedByTombstones(tombstones)
                .setTableFormatConfig(blocks)
                .setWriteBufferSize((packs ? 32 : 8) * MIB)
                // Every read checks all range tombstones of a memtable; flushed ones are indexed.
                .setMemtableMaxRangeDeletions(256)
                // Most deduplication ids that are looked up are new. 2 % gives each about 14 bits, which avoids
                // searching the memtable. Packs are looked up only if they exist.
                .setMemtablePrefixBloomSizeRatio(packs ? 0 : 0.02)
                .setMemtableWholeKeyFiltering(!packs)
                // Packs are read so rarely that searching more files costs less than merging them.
                .setLevel0FileNumCompactionTrigger(packs ? 8 : 4)
                // One is filled and two are flushed before writes stall.
                .setMaxWriteBufferNumber(3)
                // Tablets with few rows should not reserve a megabyte each.
                .setArenaBlockSize((packs ? 256 : 64) * KIB)
                // Files in the upper levels are soon rewritten, so compressing them is not worth it.
                .setCompressionPerLevel(List.of(
                        CompressionType.NO_COMPRESSION,
                        CompressionType.NO_COMPRESSION,
                        CompressionType.LZ4_COMPRESSION,
                        CompressionType.LZ4_COMPRESSION,
                        CompressionType.LZ4_COMPRESSION,
                        CompressionType.LZ4_COMPRESSION,
                        CompressionType.LZ4_COMPRESSION))
                .setLevelCompactionDynamicLevelBytes(true)
                // A flushed file spans the whole queue: new rows at the end, tombstones at the front. It is merged with
                // the whole base level, so that level must be small. From there the new rows move down without being
                // rewritten, and the tombstones meet only the few files at the front. 2 MiB hold the entries of 30,000
                // messages.
                .setTargetFileSizeBase(TABLE_FILE_BYTES)
                .setMaxBytesForLevelBase(8 * MIB);
        if (packs) {
            options.setEnableBlobFiles(true)
                    // Smaller values are cheaper inside the SST file than an additional read.
                    .setMinBlobSize(256)
                    // One file per flush, so that a file is deleted as a whole once its rows are gone.
                    .setBlobFileSize(32 * MIB)
                    // Users compress what is worth compressing; CPU is scarcer than disk here.
                    .setBlobCompressionType(CompressionType.NO_COMPRESSION)
                    // On only while BlobUpkeep rewrites files.
                    .setEnableBlobGarbageCollection(false);
        }
        return options;
    }

    /**
     * Rows are deleted in the order they were added. Files full of tombstones must be compacted soon, to free disk
     * space and to keep scans fast. Only {@link Options} has this setting.
     */
    private static ColumnFamilyOptions compactedByTombstones(TablePropertiesCollectorFactory tombstones) {
        try (Options options = new Options()) {
            options.setTablePropertiesCollectorFactory(List.of(tombstones));
            return new ColumnFamilyOptions(options);
        }
    }

    /**
     * Marks a file for compaction if half of any 16,384 consecutive entries are tombstones. A flush at full load
     * deletes fewer, some thousand rows of messages in flight and some hundred packs, and waits for the regular
     * compaction trigger.
     */
    public static TablePropertiesCollectorFactory tombstones() {
        return TablePropertiesCollectorFactory.NewCompactOnDeletionCollectorFactory(16_384, 8_192, 0.5);
    }

    /** Has the next manual compaction copy values out of a share of the oldest blob files, and lets no other begin. */
    static MutableColumnFamilyOptions collecting(double oldestShare) {
        return MutableColumnFamilyOptions.builder()
                .setEnableBlobGarbageCollection(true)
                .setBlobGarbageCollectionAgeCutoff(oldestShare)
                .setDisableAutoCompactions(true)
                .build();
    }

    static MutableColumnFamilyOptions notCollecting() {
        return MutableColumnFamilyOptions.builder()
                .setEnableBlobGarbageCollection(false)
                .setDisableAutoCompactions(false)
                .build();
    }

    /** Has a compaction of named files write files like those of any other: of that size, and as their level says. */
    static CompactionOptions relocation() {
        CompactionOptions options = new CompactionOptions();
        options.setOutputFileSizeLimit(TABLE_FILE_BYTES).setCompression(CompressionType.DISABLE_COMPRESSION_OPTION);
        return options;
    }

    /** Options to read a snapshot without filling the block cache, because most of the data is not read again soon. */
    public static ReadOptions reads(Snapshot snapshot) {
        return new ReadOptions().setSnapshot(snapshot).setFillCache(false);
    }

    /**
     * Adapts options for reading a pack. As a blob, it is never in the block cache. The block that refers to it is
     * cached, because it also refers to hundreds of other packs that are read next. RocksDB's checksums must stay on,
     * although a pack has its own: they also cover that block, which later reads take from the cache unchecked.
     */
    public static ReadOptions packReads(ReadOptions reads) {
        return reads.setFillCache(true);
    }

    /** The flush is complete when the call returns, because the Raft log may then delete the flushed entries. */
    public static FlushOptions flush() {
        return new FlushOptions().setWaitForFlush(true);
    }

    public static BloomFilter bloom() {
        return new BloomFilter(10);
    }

    /** The Raft log serves as the WAL. */
    public static WriteOptions writes() {
        return new WriteOptions().setDisableWAL(true);
    }
}
