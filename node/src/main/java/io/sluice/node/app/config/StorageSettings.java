package io.sluice.node.app.config;

import java.util.Collections;
import java.util.List;

/**
 * Settings of the state on disk: one RocksDB per tablet; all share the node's cache, write buffers and threads.
 *
 * @param overlayBytesMax bytes of rows per tablet that are buffered in the heap before they are written to RocksDB
 * @param blockCacheBytes block cache of all tablets in native memory; RocksDB's write buffers count towards it. 0
 *     follows the heap.
 * @param writeBuffersBytesMax RocksDB write buffers of all tablets together, as part of the block cache
 * @param backgroundThreads threads for flushes and compactions
 * @param backgroundBytesPerSecond write rate limit of those threads
 * @param spillThreads threads that write rows from the heap to RocksDB
 * @param openFilesMax maximum number of files that one tablet keeps open
 */
public record StorageSettings(
        DataSize overlayBytesMax,
        DataSize blockCacheBytes,
        DataSize writeBuffersBytesMax,
        int backgroundThreads,
        DataSize backgroundBytesPerSecond,
        int spillThreads,
        int openFilesMax)
        implements Section {
    /** Read once, because the parallel collector reports another maximum whenever it resizes its survivor spaces. */
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    public StorageSettings {
        RangeCheck.range("overlayBytesMax", overlayBytesMax, "1MB", "1GB");
        if (blockCacheBytes.bytes() == 0) {
            blockCacheBytes = Collections.max(List.of(writeBuffersBytesMax, cacheFor(HEAP_BYTES)));
        }
        RangeCheck.range("blockCacheBytes", blockCacheBytes, "16MB", "64GB");
        RangeCheck.range("writeBuffersBytesMax", writeBuffersBytesMax, "8MB", "32GB");
        RangeCheck.holds(
                writeBuffersBytesMax.compareTo(blockCacheBytes) <= 0,
                "writeBuffersBytesMax",
                writeBuffersBytesMax + " is more than blockCacheBytes (" + blockCacheBytes
                        + "), which includes the write buffers");
        RangeCheck.range("backgroundThreads", backgroundThreads, 1, 64);
        RangeCheck.range("backgroundBytesPerSecond", backgroundBytesPerSecond, "1MB", "64GB");
        RangeCheck.range("spillThreads", spillThreads, 1, 64);
        RangeCheck.range("openFilesMax", openFilesMax, 64, 1_000_000);
    }

    static StorageSettings defaults() {
        return new StorageSettings(
                DataSize.ofMegabytes(16),
                DataSize.ofMegabytes(0),
                DataSize.ofMegabytes(96),
                2,
                DataSize.ofMegabytes(256),
                1,
                512);
    }

    /** What the heap has beyond its minimum of 640 MB, the cache gets too, because the heap follows the machine. */
    private static DataSize cacheFor(long heapBytes) {
        return DataSize.ofMegabytes(192 + Math.min(2048, Math.max(0, (heapBytes >> 20) - 640)));
    }
}
