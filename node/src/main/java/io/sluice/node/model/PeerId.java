package io.sluice.node.model;

/**
 * A node together with one of the data directories that it has had. Raft's votes belong to this and not to the node, so
 * a node with a new disk is never taken for the one that acknowledged earlier entries.
 *
 * @param incarnation empty for a founding member
 */
public record PeerId(NodeId node, String incarnation) implements Comparable<PeerId> {
    /** The inverse of {@link #toString}. */
    public static PeerId parse(String text) {
        int dot = text.indexOf('.');
        return dot < 0
                ? new PeerId(new NodeId(text), "")
                : new PeerId(new NodeId(text.substring(0, dot)), text.substring(dot + 1));
    }

    @Override
    public int compareTo(PeerId other) {
        return node.equals(other.node) ? incarnation.compareTo(other.incarnation) : node.compareTo(other.node);
    }

    @Override
    public String toString() {
        return incarnation.isEmpty() ? node.value() : node + "." + incarnation;
    }
}
