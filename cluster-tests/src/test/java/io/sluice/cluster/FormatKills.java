package io.sluice.cluster;

import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.ListTabletsRequest;
import io.sluice.api.v1.TabletStatus;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Kills nodes while the formats of their tablets rise. */
record FormatKills(Cluster cluster) {
    private static final Duration AT_ONCE = Duration.ofMillis(1);

    /** Starts nodes on the data of an older release, and kills them all as the first of them proposes a raise. */
    void atTheFirstStart(List<NodeProcess> nodes) throws IOException {
        Map<NodeProcess, Integer> printed = new HashMap<>();
        for (NodeProcess node : nodes) {
            printed.put(node, log(node).length());
        }
        nodes.forEach(NodeProcess::start);
        await("the first raise of a format")
                .atMost(Cluster.HEALTHY_WITHIN)
                .pollInterval(AT_ONCE)
                .until(() -> {
                    for (NodeProcess node : nodes) {
                        if (log(node).indexOf("upgrading the data format", printed.getOrDefault(node, 0)) >= 0) {
                            return true;
                        }
                    }
                    return false;
                });
        nodes.forEach(NodeProcess::kill);
    }

    /** Finalizes, and kills the catalog's leader once the first tablet has the new format. Ends with all running. */
    void whileFinalizing() {
        Operator operator = new Operator(cluster);
        NodeProcess leader = cluster.catalogLeader();
        Set<Integer> before = formats(leader);
        var finalizing = CompletableFuture.runAsync(() -> operator.attempt("cluster finalize"));
        await("the first raised format")
                .atMost(Cluster.HEALTHY_WITHIN)
                .pollInterval(AT_ONCE)
                .ignoreExceptions()
                .until(() -> !formats(leader).equals(before));
        leader.kill();
        leader.start();
        cluster.awaitLed();
        finalizing.join();
    }

    /** The formats of all tablets, as a node knows them. */
    Set<Integer> formats(NodeProcess asked) {
        return cluster
                .endpoint(asked)
                .admin()
                .listTablets(ListTabletsRequest.getDefaultInstance())
                .getTabletsList()
                .stream()
                .map(TabletStatus::getFormat)
                .collect(Collectors.toSet());
    }

    private static String log(NodeProcess node) throws IOException {
        return Files.exists(node.log()) ? Files.readString(node.log()) : "";
    }
}
