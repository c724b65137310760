package io.sluice.node.cluster.fitness;

import io.sluice.node.cluster.fitness.Finding.Severity;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.Impairment;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a node tells the others about its fitness.
 *
 * @param failedProbes the nodes that it cannot call
 * @param led the tablets that it leads
 * @param syncOverdue whether its disk hangs, which it does not report as slow if most others hang too
 */
record Report(Severity severity, Set<NodeId> failedProbes, Set<TabletId> led, boolean diskLow, boolean syncOverdue) {
    private static final long OVERDUE_MICROS = 2_000_000;

    Report {
        failedProbes = Set.copyOf(failedProbes);
        led = Set.copyOf(led);
    }

    /** An earlier release sends no probes, but tells whom its requests for a status reach. */
    static Report of(StatusResponse status, List<NodeId> members) {
        List<String> failed = status.getFitness().getFailedProbesList();
        boolean tellsOnlyReached = !status.hasFitness() && status.getReachedCount() > 0;
        return new Report(
                status.hasFitness() || status.getSlowDisk().isEmpty()
                        ? severityOf(status.getFitness().getImpairment())
                        : Severity.SLOW_DISK,
                members.stream()
                        .filter(node -> tellsOnlyReached
                                ? !status.getReachedList().contains(node.value())
                                : failed.contains(node.value()))
                        .collect(Collectors.toSet()),
                status.getReplicasList().stream()
                        .filter(ReplicaReport::getReady)
                        .map(replica -> new TabletId(replica.getTablet()))
                        .collect(Collectors.toSet()),
                status.getDiskLow(),
                status.getSyncMicros() >= OVERDUE_MICROS);
    }

    static Impairment impairmentOf(Severity severity) {
        return switch (severity) {
            case NONE -> Impairment.IMPAIRMENT_UNSPECIFIED;
            case PARTLY_CONNECTED -> Impairment.IMPAIRMENT_PARTLY_CONNECTED;
            case SLOW_DISK -> Impairment.IMPAIRMENT_SLOW_DISK;
            case CANNOT_SERVE -> Impairment.IMPAIRMENT_CANNOT_SERVE;
        };
    }

    private static Severity severityOf(Impairment impairment) {
        return switch (impairment) {
            case IMPAIRMENT_UNSPECIFIED -> Severity.NONE;
            case IMPAIRMENT_PARTLY_CONNECTED -> Severity.PARTLY_CONNECTED;
            case IMPAIRMENT_SLOW_DISK -> Severity.SLOW_DISK;
            case IMPAIRMENT_CANNOT_SERVE, UNRECOGNIZED -> Severity.CANNOT_SERVE;
        };
    }
}
