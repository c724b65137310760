package io.sluice.node.storage.file;

import java.nio.file.Path;

/**
 * The free space of a disk at one moment, and how much of it the rewriting of files may use.
 *
 * @param low whether space is worth more than the work of freeing it
 */
public record DiskSpace(long freeBytes, boolean low) {
    /** The two limits of the alert for a low disk: 1 GiB, and a twentieth of the disk. */
    private static final long LOW_BYTES = 1L << 30;

    private static final int LOW_DIVISOR = 20;

    /** @param freeBytesMin the free space below which the node refuses new data */
    public static DiskSpace of(long freeBytes, long totalBytes, long freeBytesMin) {
        long lowBytes = Math.max(Math.max(LOW_BYTES, totalBytes / LOW_DIVISOR), 2 * freeBytesMin);
        return new DiskSpace(freeBytes, freeBytes < lowBytes);
    }

    public static DiskSpace measure(Path directory, long freeBytesMin) {
        return of(directory.toFile().getUsableSpace(), directory.toFile().getTotalSpace(), freeBytesMin);
    }

    /**
     * Bytes of blob files that one step may write. With {@link #tableBytesMax} they are less than a fifth of the free
     * space. So a node that has just resumed its sends does not refuse them again, and several nodes can share a disk.
     */
    public long blobBytesMax() {
        return freeBytes / 6;
    }

    /** Bytes of table files that one step may write before the files that they replace are deleted. */
    public long tableBytesMax() {
        return freeBytes / 32;
    }

    /** Whether there is room for work that cannot be split further. A quarter remains for the log and for flushes. */
    public boolean fits(long bytes) {
        return bytes <= freeBytes / 4 * 3;
    }
}
