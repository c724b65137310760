package io.sluice.cluster.random;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The moments at which faults are aimed, and how often one has fired at each. A moment is known by a line of the log,
 * so a reworded line would remove its faults in silence. Thread-safe.
 */
final class Moments {
    /** What a node logs at an election, a first entry, a snapshot, and each step of a move. Repeats add weight. */
    static final List<String> LINES = List.of(
            "FOLLOWER to CANDIDATE",
            "CANDIDATE to LEADER",
            "CANDIDATE to LEADER",
            "became leader",
            "fetching a snapshot",
            "fetched a snapshot",
            "planning a move",
            "created a replica",
            "changing voters",
            "old=peers",
            "old=peers",
            "ended a move");

    private final Map<String, Integer> hits = new ConcurrentHashMap<>();

    void hit(String line) {
        hits.merge(line, 1, Integer::sum);
    }

    /** The moments at which no fault has fired. */
    List<String> missed() {
        return LINES.stream().distinct().filter(line -> !hits.containsKey(line)).toList();
    }

    @Override
    public String toString() {
        return LINES.stream()
                .distinct()
                .map(line -> "'" + line + "' " + hits.getOrDefault(line, 0))
                .collect(Collectors.joining(", ", "faults that fired: ", ""));
    }
}
