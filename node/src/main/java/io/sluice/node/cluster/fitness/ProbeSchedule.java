package io.sluice.node.cluster.fitness;

import io.sluice.node.cluster.peer.Probes.Outcome;
import io.sluice.node.model.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which nodes to probe, and keeps the outcomes. A healthy node probes one other node at a time, so that the
 * cost does not grow with the cluster. Not thread-safe.
 */
final class ProbeSchedule {
    static final long ROUTINE_MILLIS = 5_000;

    /** Between the probes of a suspect that answers them. */
    private static final long SUSPECT_MILLIS = 2_000;

    private final Map<NodeId, Outcome> outcomes = new HashMap<>();
    private final Map<NodeId, Long> begunMillis = new HashMap<>();
    private final Set<NodeId> running = new HashSet<>();
    private long routineDueMillis;
    private int routineTurn;

    ProbeSchedule(long nowMillis) {
        this.routineDueMillis = nowMillis + ROUTINE_MILLIS;
    }

    /** Returns the nodes to probe now. Each must be followed by {@link #ended}. */
    List<NodeId> begin(long nowMillis, List<NodeId> others, Set<NodeId> suspects) {
        outcomes.keySet().retainAll(others);
        begunMillis.keySet().retainAll(others);
        Set<NodeId> due = failed();
        for (NodeId node : others) {
            Long begun = begunMillis.get(node);
            if (suspects.contains(node) && (begun == null || nowMillis - begun >= SUSPECT_MILLIS)) {
                due.add(node);
            }
        }
        if (nowMillis >= routineDueMillis && !others.isEmpty()) {
            routineDueMillis = nowMillis + ROUTINE_MILLIS;
            routineTurn = (routineTurn + 1) % others.size();
            due.add(others.get(routineTurn));
        }
        due.removeAll(running);
        running.addAll(due);
        due.forEach(node -> begunMillis.put(node, nowMillis));
        return List.copyOf(due);
    }

    void ended(NodeId node, Outcome outcome) {
        running.remove(node);
        outcomes.put(node, outcome);
    }

    /** The nodes whose latest probe has failed. */
    Set<NodeId> failed() {
        Set<NodeId> failed = new TreeSet<>(outcomes.keySet());
        failed.removeAll(with(Outcome.ANSWERED));
        return failed;
    }

    Set<NodeId> with(Outcome outcome) {
        Set<NodeId> nodes = new TreeSet<>(outcomes.keySet());
        nodes.removeIf(node -> outcomes.get(node) != outcome);
        return nodes;
    }
}
