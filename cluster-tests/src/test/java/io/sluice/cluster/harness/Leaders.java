package io.sluice.cluster.harness;

import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.DrainNodeRequest;
import io.sluice.api.v1.TabletStatus;
import io.sluice.api.v1.TransferLeaderRequest;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;

/** Puts the leaders of tablets on the nodes where a test needs them. */
public final class Leaders {
    private Leaders() {}

    /** Gives every lead to one node. The balancer takes the first away two seconds later, at the earliest. */
    public static void gather(Cluster cluster, NodeProcess node) {
        place(cluster, tablet -> node);
    }

    /** Gives the catalog to the first node, and the data tablets to all nodes in turn. */
    public static void spread(Cluster cluster) {
        List<NodeProcess> nodes = cluster.nodes();
        place(cluster, tablet -> nodes.get(Math.max(0, tablet - 1) % nodes.size()));
    }

    /** The balancer gives a drained node no lead. */
    public static void drain(Cluster cluster, NodeProcess node, boolean drained) {
        DrainNodeRequest request = DrainNodeRequest.newBuilder()
                .setNodeId(node.id())
                .setUndrain(!drained)
                .build();
        var unused = new EachInTurn(cluster)
                .askNode(endpoint -> endpoint.admin(Cluster.HEALTHY_WITHIN).drainNode(request));
    }

    /** A transfer is refused while nobody leads, or while its target is behind. */
    private static void place(Cluster cluster, IntFunction<NodeProcess> leaderOfTablet) {
        await("leaders in their places, see " + cluster.directory())
                .atMost(Cluster.HEALTHY_WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptions()
                .until(() -> transferMisplaced(cluster, leaderOfTablet) == 0);
    }

    private static int transferMisplaced(Cluster cluster, IntFunction<NodeProcess> leaderOfTablet) {
        int transferred = 0;
        for (TabletStatus tablet : cluster.tablets()) {
            NodeProcess wanted = leaderOfTablet.apply(tablet.getTabletId());
            if (!tablet.getLeaderNodeId().equals(wanted.id())) {
                var unused = cluster.endpoint(wanted)
                        .admin()
                        .transferLeader(TransferLeaderRequest.newBuilder()
                                .setTabletId(tablet.getTabletId())
                                .setNodeId(wanted.id())
                                .build());
                transferred++;
            }
        }
        return transferred;
    }
}
