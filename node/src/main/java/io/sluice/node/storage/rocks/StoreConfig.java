package io.sluice.node.storage.rocks;

/**
 * Limits for memory, files and background work of all stores of a node.
 *
 * @param overlayBytesMax heap size at which the write buffer of one tablet is spilled; all tablets together keep {@link
 *     #OVERLAYS_SHARED} times this, and up to twice that plus one entry per tablet while spills are written
 * @param blockCacheBytes native memory for the block cache of all tablets; memtables are charged to it
 * @param writeBuffersBytesMax native memory for the memtables of all tablets, within the block cache
 * @param backgroundThreads threads of the node that flush and compact
 * @param backgroundBytesPerSecond maximum write rate of all flushes and compactions together
 * @param spillThreads threads of the node that write spills to RocksDB
 * @param openFilesMax maximum number of files that one tablet keeps open
 */
public record StoreConfig(
        long overlayBytesMax,
        long blockCacheBytes,
        long writeBuffersBytesMax,
        int backgroundThreads,
        long backgroundBytesPerSecond,
        int spillThreads,
        int openFilesMax) {
    /**
     * Number of stores that can fill their write buffers to the limit. If more are open, they share the same total
     * equally.
     */
    public static final int OVERLAYS_SHARED = 6;

    private static final long MIB = 1L << 20;

    public StoreConfig {
        require(overlayBytesMax > 0, "overlayBytesMax");
        require(blockCacheBytes > 0, "blockCacheBytes");
        require(
                writeBuffersBytesMax > 0 && writeBuffersBytesMax <= blockCacheBytes,
                "writeBuffersBytesMax, at most blockCacheBytes");
        require(backgroundThreads > 0, "backgroundThreads");
        require(backgroundBytesPerSecond > 0, "backgroundBytesPerSecond");
        require(spillThreads > 0, "spillThreads");
        require(openFilesMax >= 64, "openFilesMax, at least 64");
    }

    /** Settings for a node with 512 MiB of heap and two cores. */
    public static StoreConfig defaults() {
        return new StoreConfig(16 * MIB, 192 * MIB, 96 * MIB, 2, 256 * MIB, 1, 512);
    }

    public StoreConfig withOverlayBytesMax(long bytes) {
        return new StoreConfig(
                bytes,
                blockCacheBytes,
                writeBuffersBytesMax,
                backgroundThreads,
                backgroundBytesPerSecond,
                spillThreads,
                openFilesMax);
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException("bad store setting: " + what);
        }
    }
}
