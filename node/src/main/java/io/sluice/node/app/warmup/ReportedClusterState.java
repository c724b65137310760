package io.sluice.node.app.warmup;

import io.sluice.node.cluster.placement.ServingState;
import io.sluice.peer.v1.StatusResponse;

/**
 * A node's place in its cluster, by what the other nodes report.
 *
 * @param founding whether the node founds the cluster with this start
 */
public record ReportedClusterState(ServingState serving, boolean founding) implements WarmUp.ClusterState {
    @Override
    public boolean isServing() {
        return serving.obstacle().isEmpty();
    }

    @Override
    public boolean isNeeded() {
        return serving.reachability().isNeededForMajority();
    }

    @Override
    public boolean isColdStart() {
        var others = serving.reachability().statuses().values();
        return founding || (!others.isEmpty() && others.stream().allMatch(StatusResponse::getWarmingUp));
    }

    @Override
    public boolean hasCaughtUp() {
        return !serving.reachability().cutOff() && serving.hasCaughtUp();
    }

    @Override
    public long appliedEntries() {
        return serving.tablets().held().stream()
                .flatMap(tablet -> serving.tablets().replica(tablet).stream())
                .mapToLong(replica -> replica.appliedIndex())
                .sum();
    }
}
