package io.sluice.cluster.random;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Removals of nodes that the {@link ClusterView} may not show yet. They must leave three members, or the damage that
 * {@link RandomFaults} does to one node could hit the only replica.
 */
final class PendingRemovals {
    private static final int MEMBERS_MIN = 3;

    private final Set<String> nodes = new TreeSet<>();

    /** Counts even if the command fails, because it may have taken effect. */
    void requested(String node) {
        nodes.add(node);
    }

    /** The view shows that this node leaves or has left. */
    void confirmed(String node) {
        nodes.remove(node);
    }

    /** A removal that is safe to request again. */
    Optional<String> toRepeat(List<String> activeMembers) {
        return nodes.stream().filter(node -> mayRemove(node, activeMembers)).findFirst();
    }

    boolean mayRemove(String node, List<String> activeMembers) {
        long remaining = activeMembers.stream()
                .filter(member -> !member.equals(node) && !nodes.contains(member))
                .count();
        return remaining >= MEMBERS_MIN;
    }
}
