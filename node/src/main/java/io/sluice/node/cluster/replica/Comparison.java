package io.sluice.node.cluster.replica;

import io.sluice.node.model.NodeId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Result of comparing all replicas of one tablet.
 *
 * @param verdict whether they are equal
 * @param replicas ordered by node id
 */
public record Comparison(Verdict verdict, List<Compared> replicas) {
    /** Whether the replicas are equal. */
    public enum Verdict {
        /** All replicas are at the same log index and have the same rows. */
        EQUAL,
        /** Two replicas are at the same log index but have different rows. */
        DIFFERENT,
        /** Not all replicas could be read at the same log index; no difference was found. */
        INCOMPARABLE
    }

    /**
     * One replica.
     *
     * @param digest empty if it could not be obtained
     * @param problem why there is no digest; empty if there is one
     */
    public record Compared(NodeId node, Optional<ReplicaDigest> digest, String problem) {}

    /**
     * Derives the verdict. Replicas at different log indexes are incomparable, because they may just be catching up.
     */
    static Comparison of(List<Compared> replicas) {
        List<Compared> sorted =
                replicas.stream().sorted(Comparator.comparing(Compared::node)).toList();
        List<ReplicaDigest> digests =
                sorted.stream().flatMap(replica -> replica.digest().stream()).toList();
        Set<ReplicaDigest> distinct = new HashSet<>(digests);
        long indices = distinct.stream()
                .map(digest -> digest.position().index())
                .distinct()
                .count();
        if (indices < distinct.size()) { // two different digests share an index
            return new Comparison(Verdict.DIFFERENT, sorted);
        }
        boolean all = !sorted.isEmpty() && digests.size() == sorted.size();
        return new Comparison(all && indices == 1 ? Verdict.EQUAL : Verdict.INCOMPARABLE, sorted);
    }
}
