package io.sluice.node.storage.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retries writes that fail because the disk is full, until there is space. Nothing is lost meanwhile: the rows are in
 * the Raft log, and applying of entries waits. Thread-safe.
 */
public final class DiskRoom {
    private static final Logger LOG = LoggerFactory.getLogger(DiskRoom.class);
    private static final long PAUSE_MILLIS = 500;

    private final CountDownLatch stopped = new CountDownLatch(1);

    /** A write to RocksDB that can be repeated. */
    public interface Write {
        void run() throws RocksDBException;
    }

    /**
     * Returns when the write has succeeded. Throws if it fails for another reason, or if the store is about to close.
     */
    public void await(Write write) throws RocksDBException {
        for (int tries = 0; ; tries++) {
            try {
                write.run();
                return;
            } catch (RocksDBException e) {
                if (!isForSpace(e) || stopsWithin(PAUSE_MILLIS)) {
                    throw e;
                }
                if (tries == 0) {
                    LOG.error("disk full, RocksDB writes wait for free space reason={}", e.getMessage());
                }
            }
        }
    }

    public void stopWaiting() {
        stopped.countDown();
    }

    private static boolean isForSpace(RocksDBException e) {
        Status status = e.getStatus();
        return status != null && status.getSubCode() == Status.SubCode.NoSpace;
    }

    public boolean stopsWithin(long millis) {
        try {
            return stopped.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** The failure of one of our own files, in the form that {@link #await} understands. */
    public static RocksDBException failure(Path file, IOException cause) {
        boolean full = String.valueOf(cause.getMessage()).contains("No space left");
        return new RocksDBException(
                file + ": " + cause,
                new Status(Status.Code.IOError, full ? Status.SubCode.NoSpace : Status.SubCode.None, ""));
    }
}
