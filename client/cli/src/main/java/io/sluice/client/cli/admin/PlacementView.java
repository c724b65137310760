package io.sluice.client.cli.admin;

import io.sluice.client.ClusterInfo;
import io.sluice.client.PlacementClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.cli.support.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the placement as text and as JSON. */
record PlacementView(PlacementClient.Status status) {
    private static final int FORMAT_MIN = 8;

    /** Nodes of earlier releases lack the call, and hold every tablet. */
    static PlacementView read(SluiceClient client, ClusterInfo cluster) {
        return new PlacementView(
                isUnderstood(cluster)
                        ? client.placement().status()
                        : new PlacementClient.Status(
                                PlacementClient.EVERY_NODE, true, true, List.of(), List.of(), Map.of(), Map.of()));
    }

    static boolean isUnderstood(ClusterInfo cluster) {
        return cluster.nodes().stream().allMatch(node -> !node.reachable() || node.format() >= FORMAT_MIN);
    }

    String text() {
        List<String> lines = new ArrayList<>();
        lines.add("replicas: "
                + (status.replicas() == PlacementClient.EVERY_NODE ? "one on every node" : "up to " + status.replicas())
                + (status.balancing() ? "" : "; balancing is off"));
        if (!status.zones().isEmpty()) {
            lines.add(new TreeMap<>(status.zones())
                    .entrySet().stream()
                            .map(node -> node.getKey() + " in " + node.getValue())
                            .collect(Collectors.joining(", ", "zones: ", "")));
        }
        new TreeMap<>(status.owners())
                .forEach((tablet, owner) -> lines.add("tablet " + tablet + " is dedicated: " + owner));
        lines.addAll(progress());
        return String.join("\n", lines);
    }

    /** A line for each move and each warning. */
    List<String> progress() {
        return Stream.concat(
                        status.moves().stream().map(PlacementView::line),
                        status.warnings().stream().map(warning -> "warning: " + warning))
                .toList();
    }

    private static String line(PlacementClient.Move move) {
        String from = move.fromNodeId().isEmpty() ? "" : " from " + move.fromNodeId();
        String to = move.toNodeId().isEmpty()
                ? ""
                : " to %s (%d of %d MiB)".formatted(move.toNodeId(), move.copiedBytes() >> 20, move.totalBytes() >> 20);
        return "tablet " + move.tabletId() + " moves" + from + to + ": " + move.state();
    }

    Map<String, Object> object() {
        Map<String, Object> object =
                Fields.of("replicas", status.replicas(), "balancing", status.balancing(), "settled", status.settled());
        object.put("moves", status.moves().stream().map(PlacementView::fields).toList());
        object.put("warnings", status.warnings());
        object.put("zones", status.zones());
        object.put("owners", status.owners());
        return object;
    }

    private static Map<String, Object> fields(PlacementClient.Move move) {
        Map<String, Object> object = Fields.of(
                "tablet_id", move.tabletId(), "from_node_id", move.fromNodeId(), "to_node_id", move.toNodeId());
        object.putAll(
                Fields.of("copied_bytes", move.copiedBytes(), "total_bytes", move.totalBytes(), "state", move.state()));
        return object;
    }
}
