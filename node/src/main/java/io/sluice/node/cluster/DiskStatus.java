package io.sluice.node.cluster;

import io.netty.util.internal.PlatformDependent;
import io.sluice.node.model.Limits;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * What a node tells the others about its room for data. Measured ahead, because a status must not wait for a disk.
 *
 * <p>The free space in a status is never older than the sizes of its replicas. Otherwise the planner would take a copy
 * for complete while its bytes still counted as free.
 */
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
    private final long freeBytesMin;
    private final LastBackup lastBackup;
    private volatile Usage usage = new Usage(0, 0, Map.of());
    private volatile LongSupplier garbageBytes = () -> 0;
    private long replicasDueNanos = System.nanoTime();
    private final Map<TabletId, WriteRate> writeRates = new ConcurrentHashMap<>();

    private record Usage(long bytes, long freeBytes, Map<TabletId, Long> replicaBytes) {}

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
            Path dataDir,
            long freeBytesMin,
            String zone,
            List<Consumer<StatusResponse.Builder>> reports,
            LastBackup lastBackup) {
        this.reports = reports;
        this.zone = zone;
        this.dataDir = dataDir;
        this.freeBytesMin = freeBytesMin;
        this.lastBackup = lastBackup;
        measureFreeSpace();
    }

    /** Reports the space of a deleted replica as free, without waiting for the next measurement. */
    public synchronized void replicaDeleted(TabletId tablet) {
        Map<TabletId, Long> remaining = new HashMap<>(usage.replicaBytes);
        remaining.remove(tablet);
        publish(remaining);
    }

    private synchronized void measureFreeSpace() {
        publish(usage.replicaBytes);
    }

    /** Adds up the files of each replica if that is due, and measures the free space. For one thread at a time. */
    public void measure(RaftHost host) {
        long beganNanos = System.nanoTime();
        if (beganNanos - replicasDueNanos < 0) {
            measureFreeSpace();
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
        publish(measured);
        replicasDueNanos = beganNanos + MEASURING_PAUSE_FACTOR * (System.nanoTime() - beganNanos);
    }

    private synchronized void publish(Map<TabletId, Long> replicaBytes) {
        usage = new Usage(dataDir.toFile().getTotalSpace(), dataDir.toFile().getUsableSpace(), replicaBytes);
    }

    private long writeRateOf(TabletId tablet) {
        WriteRate rate = writeRates.get(tablet);
        return rate == null ? 0 : (long) rate.perSecond;
    }

    /** The stores open after the first status is asked for. The figure must not wait for a disk. */
    public void reportGarbage(LongSupplier bytes) {
        garbageBytes = bytes;
    }

    public LastBackup lastBackup() {
        return lastBackup;
    }

    /** Completes a status that already lists the replicas. */
    void addTo(StatusResponse.Builder status) {
        Usage latest = usage;
        for (ReplicaReport.Builder replica : status.getReplicasBuilderList()) {
            TabletId tablet = new TabletId(replica.getTablet());
            replica.setBytes(latest.replicaBytes.getOrDefault(tablet, 0L))
                    .setWrittenBytesPerSecond(writeRateOf(tablet));
        }
        status.setDiskFreeBytes(latest.freeBytes)
                .setDiskFreeBytesMin(freeBytesMin)
                .setDiskBytes(latest.bytes)
                .setGarbageBytes(garbageBytes.getAsLong())
                .setLastBackupMillis(lastBackup.millis());
        reports.forEach(report -> report.accept(status));
        long replicasMax = Math.min(
                PlatformDependent.maxDirectMemory() / REPLICA_DIRECT_BYTES,
                Runtime.getRuntime().maxMemory() / REPLICA_HEAP_BYTES);
        status.setZone(zone).setReplicasMax((int) Math.min(Limits.TABLETS_MAX, replicasMax));
    }
}
