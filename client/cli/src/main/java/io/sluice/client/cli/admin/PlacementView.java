package io.sluice.client.cli.admin;

import io.sluice.api.v1.DescribePlacementResponse;
import io.sluice.api.v1.PlacementServiceGrpc;
import io.sluice.api.v1.ReplicaMove;
import io.sluice.client.SluiceClient;
import io.sluice.client.cli.relocation.RelocationView;
import io.sluice.client.cli.support.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the placement as text and as JSON. */
record PlacementView(DescribePlacementResponse status) {
    /** As a number of replicas: one on every node. */
    static final int EVERY_NODE = 0;

    static PlacementView read(SluiceClient client) {
        return new PlacementView(client.services().call(PlacementServiceGrpc.getDescribePlacementMethod()));
    }

    String text() {
        List<String> lines = new ArrayList<>();
        lines.add("replicas: "
                + (status.getReplicas() == EVERY_NODE ? "one on every node" : "up to " + status.getReplicas())
                + (status.getBalancing() ? "" : "; balancing is off"));
        if (!status.getZonesMap().isEmpty()) {
            lines.add(new TreeMap<>(status.getZonesMap())
                    .entrySet().stream()
                            .map(node -> node.getKey() + " in " + node.getValue())
                            .collect(Collectors.joining(", ", "zones: ", "")));
        }
        new TreeMap<>(status.getOwnersMap())
                .forEach((tablet, owner) -> lines.add("tablet " + tablet + " is dedicated: " + owner));
        relocation().filter(RelocationView::isRunning).ifPresent(running -> lines.add(running.text()));
        lines.addAll(progress());
        return String.join("\n", lines);
    }

    private Optional<RelocationView> relocation() {
        return status.hasRelocation() ? Optional.of(new RelocationView(status.getRelocation())) : Optional.empty();
    }

    /** A line for each move and each warning. */
    List<String> progress() {
        return Stream.concat(
                        status.getMovesList().stream().map(PlacementView::line),
                        status.getWarningsList().stream().map(warning -> "warning: " + warning))
                .toList();
    }

    private static String line(ReplicaMove move) {
        String from = move.getFromNodeId().isEmpty() ? "" : " from " + move.getFromNodeId();
        String to = move.getToNodeId().isEmpty()
                ? ""
                : " to %s (%d of %d MiB)"
                        .formatted(move.getToNodeId(), move.getCopiedBytes() >> 20, move.getTotalBytes() >> 20);
        return "tablet " + move.getTabletId() + " moves" + from + to + ": " + move.getState();
    }

    Map<String, Object> object() {
        Map<String, Object> object = Fields.of(
                "replicas", status.getReplicas(), "balancing", status.getBalancing(), "settled", status.getSettled());
        object.put(
                "moves",
                status.getMovesList().stream().map(PlacementView::fields).toList());
        object.put("warnings", status.getWarningsList());
        object.put("zones", status.getZonesMap());
        object.put("owners", status.getOwnersMap());
        relocation().ifPresent(last -> object.put("relocation", last.object()));
        return object;
    }

    private static Map<String, Object> fields(ReplicaMove move) {
        Map<String, Object> object = Fields.of(
                "tablet_id",
                move.getTabletId(),
                "from_node_id",
                move.getFromNodeId(),
                "to_node_id",
                move.getToNodeId());
        object.putAll(Fields.of(
                "copied_bytes", move.getCopiedBytes(), "total_bytes", move.getTotalBytes(), "state", move.getState()));
        return object;
    }
}
