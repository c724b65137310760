package io.sluice.node.cluster;

import io.netty.util.internal.PlatformDependent;
import io.sluice.node.model.Limits;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** What a node tells the others about its room for data. Measured ahead, because a status must not wait for a disk. */
public final class DiskStatus {
    /** Measuring the replicas takes at most one part in so many of the time. */
    private static final int MEASURING_PAUSE_FACTOR = 50;

    /** A replica has 4 MB of direct memory for its log, and as much again must remain for the network. */
    private static final long REPLICA_DIRECT_BYTES = 8L << 20;

    /** At a start and while a follower catches up, a replica has up to two log files of 8 MB on the heap. */
    private static final long REPLICA_HEAP_BYTES = 16L << 20;

    private final String zone;
    private final List<Consumer<StatusResponse.Builder>> reports;
    private final Path dataDir;
    private final LastBackup lastBackup;
    private volatile long freeBytes;
    private volatile long bytes;
    private volatile Map<TabletId, Long> replicaBytes = Map.of();
    private long replicasDueNanos = System.nanoTime();
    private final Map<TabletId, WriteRate> writeRates = new ConcurrentHashMap<>();

    /** A moving average over about five minutes. */
    private record WriteRate(long bytes, long atNanos, double perSecond) {
        private static final double SECONDS = 300;

        WriteRate then(WriteRate sample) {
            double elapsed = (sample.atNanos - atNanos) / 1e9;
            return new WriteRate(
                    sample.bytes,
                    sample.atNanos,
                    (perSecond * SECONDS + Math.max(0, sample.bytes - bytes)) / (SECONDS + elapsed));
        }
    }

    public DiskStatus(
            Path dataDir, String zone, List<Consumer<StatusResponse.Builder>> reports, LastBackup lastBackup) {
        this.reports = reports;
        this.zone = zone;
        this.dataDir = dataDir;
        this.lastBackup = lastBackup;
        measure();
    }

    public void measure() {
        freeBytes = dataDir.toFile().getUsableSpace();
        bytes = dataDir.toFile().getTotalSpace();
    }

    /** Adds up the files of each replica. For one thread only. */
    public void measureReplicas(RaftHost host) {
        long beganNanos = System.nanoTime();
        if (beganNanos - replicasDueNanos < 0) {
            return;
        }
        Map<TabletId, Long> measured = new HashMap<>();
        for (TabletId tablet : host.held()) {
            host.hosted(tablet)
                    .ifPresent(replica -> writeRates.merge(
                            tablet,
                            new WriteRate(replica.stateMachine().appliedBytes(), beganNanos, 0),
                            WriteRate::then));
            try {
                measured.put(tablet, StoreFiles.bytes(host.lifecycle().folder(tablet)));
            } catch (IOException deleted) {
                measured.put(tablet, 0L);
            }
        }
        replicaBytes = measured;
        replicasDueNanos = beganNanos + MEASURING_PAUSE_FACTOR * (System.nanoTime() - beganNanos);
    }

    long writeRateOf(TabletId tablet) {
        WriteRate rate = writeRates.get(tablet);
        return rate == null ? 0 : (long) rate.perSecond;
    }

    long bytesOf(TabletId tablet) {
        return replicaBytes.getOrDefault(tablet, 0L);
    }

    public LastBackup lastBackup() {
        return lastBackup;
    }

    void addTo(StatusResponse.Builder status) {
        status.setDiskFreeBytes(freeBytes).setDiskBytes(bytes).setLastBackupMillis(lastBackup.millis());
        reports.forEach(report -> report.accept(status));
        long replicasMax = Math.min(
                PlatformDependent.maxDirectMemory() / REPLICA_DIRECT_BYTES,
                Runtime.getRuntime().maxMemory() / REPLICA_HEAP_BYTES);
        status.setZone(zone).setReplicasMax((int) Math.min(Limits.TABLETS_MAX, replicasMax));
    }
}
