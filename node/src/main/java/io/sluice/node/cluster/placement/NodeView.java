package io.sluice.node.cluster.placement;

import io.sluice.node.model.Limits;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A member as the planner sees it. Of one that does not run, only the first three components are known.
 *
 * @param zone empty if it has none
 * @param held the size of each replica on its disk
 * @param writeRates the bytes that each replica applies in a second
 */
record NodeView(
        PeerId peer,
        Health health,
        boolean leaving,
        String zone,
        int replicasMax,
        Disk disk,
        Map<TabletId, Long> held,
        Map<TabletId, Long> writeRates) {
    enum Health {
        RUNNING,
        SILENT,
        /** Silent for so long that its replicas are rebuilt elsewhere. */
        DEAD
    }

    /** @param freeBytesMin the free space below which the disk becomes low */
    record Disk(long bytes, long freeBytes, long freeBytesMin, boolean low) {}

    static NodeView absent(PeerId peer, Health health, boolean leaving) {
        return new NodeView(peer, health, leaving, "", 0, new Disk(0, 0, 0, false), Map.of(), Map.of());
    }

    static NodeView running(PeerId peer, boolean leaving, StatusResponse status) {
        return new NodeView(
                peer,
                Health.RUNNING,
                leaving,
                status.getZone(),
                status.getReplicasMax() == 0 ? Limits.TABLETS_MAX : status.getReplicasMax(),
                new Disk(
                        status.getDiskBytes(),
                        status.getDiskFreeBytes(),
                        status.getDiskFreeBytesMin(),
                        status.getDiskLow()),
                byTablet(status, ReplicaReport::getBytes),
                byTablet(status, ReplicaReport::getWrittenBytesPerSecond));
    }

    private static Map<TabletId, Long> byTablet(StatusResponse status, Function<ReplicaReport, Long> figure) {
        return status.getReplicasList().stream()
                .collect(Collectors.toMap(replica -> new TabletId(replica.getTablet()), figure));
    }

    boolean isRunning() {
        return health == Health.RUNNING;
    }

    boolean mustBeEmptied() {
        return leaving || health == Health.DEAD;
    }

    /** A node without a zone fails alone. */
    String failureDomain() {
        return zone.isEmpty() ? "node " + peer : zone;
    }

    /** This node after the move of a tablet of so many bytes. */
    NodeView after(ReplicaSet move, long bytes) {
        Map<TabletId, Long> next = new HashMap<>(held);
        long freeBytes = disk.freeBytes + held.getOrDefault(move.tablet(), 0L);
        if (move.planned().contains(peer)) {
            next.put(move.tablet(), bytes);
            freeBytes -= bytes;
        } else {
            next.remove(move.tablet());
        }
        Disk left = new Disk(disk.bytes, freeBytes, disk.freeBytesMin, disk.low);
        return new NodeView(peer, health, leaving, zone, replicasMax, left, next, writeRates);
    }

    NodeView asLeaving() {
        return new NodeView(peer, health, true, zone, replicasMax, disk, held, writeRates);
    }
}
