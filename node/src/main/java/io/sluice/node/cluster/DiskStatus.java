package io.sluice.node.cluster;

import io.sluice.peer.v1.StatusResponse;
import java.nio.file.Path;

/** What a node tells the others about its data directory. Measured ahead, because a status must not wait for a disk. */
public final class DiskStatus {
    private final Path dataDir;
    private final LastBackup lastBackup;
    private volatile long freeBytes;
    private volatile long bytes;

    public DiskStatus(Path dataDir, LastBackup lastBackup) {
        this.dataDir = dataDir;
        this.lastBackup = lastBackup;
        measure();
    }

    public void measure() {
        freeBytes = dataDir.toFile().getUsableSpace();
        bytes = dataDir.toFile().getTotalSpace();
    }

    public LastBackup lastBackup() {
        return lastBackup;
    }

    void addTo(StatusResponse.Builder status) {
        status.setDiskFreeBytes(freeBytes).setDiskBytes(bytes).setLastBackupMillis(lastBackup.millis());
    }
}
