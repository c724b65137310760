package io.sluice.node.storage;

/**
 * Statistics of one tablet's store.
 *
 * @param overlayBytes approximate heap size of the write buffers, including one that is being spilled
 * @param memtableBytes native memory of the memtables
 * @param sstBytes live SST files on disk
 * @param blobBytes live blob files on disk
 * @param spills number of spills since the store was opened
 * @param spillBytes bytes written to RocksDB by spills
 * @param spillNanos time spent on spills, in the background
 * @param stallNanos time that entries waited for an unfinished spill
 */
public record StoreStats(
        long overlayBytes,
        long memtableBytes,
        long sstBytes,
        long blobBytes,
        long segmentBytes,
        long spills,
        long spillBytes,
        long spillNanos,
        long stallNanos) {}
