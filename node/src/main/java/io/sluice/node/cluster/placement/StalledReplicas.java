package io.sluice.node.cluster.placement;

import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.StatusResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The replicas of this node that apply nothing although entries wait. One long entry stalls all replicas of its tablet,
 * and must not take all their nodes from a load balancer.
 *
 * @param behind those of which another node's replica is further
 * @param alike the others
 */
public record StalledReplicas(List<TabletId> behind, List<TabletId> alike) {
    public StalledReplicas {
        behind = List.copyOf(behind);
        alike = List.copyOf(alike);
    }

    /** @param appliedIndexes of this node's stalled replicas */
    static StalledReplicas of(Map<TabletId, Long> appliedIndexes, Collection<StatusResponse> others) {
        List<TabletId> behind = new ArrayList<>();
        List<TabletId> alike = new ArrayList<>();
        appliedIndexes.forEach((tablet, applied) -> {
            boolean isBehind = others.stream()
                    .flatMap(status -> status.getReplicasList().stream())
                    .anyMatch(other -> other.getTablet() == tablet.value() && other.getAppliedIndex() > applied);
            (isBehind ? behind : alike).add(tablet);
        });
        return new StalledReplicas(behind, alike);
    }

    Optional<String> obstacle() {
        return behind.isEmpty()
                ? Optional.empty()
                : Optional.of("replicas are stalled and apply no log entries: " + behind);
    }

    public Optional<String> notice() {
        return alike.isEmpty()
                ? Optional.empty()
                : Optional.of("tablets are stalled, and no other node has applied more of their logs: " + alike);
    }
}
