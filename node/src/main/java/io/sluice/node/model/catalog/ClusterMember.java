package io.sluice.node.model.catalog;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;

/**
 * A member of the cluster.
 *
 * @param incarnation identifies the data directory that holds its votes; empty for a founding member
 */
public record ClusterMember(NodeAddress address, String incarnation, MemberState state) {

    public static ClusterMember founding(NodeAddress address) {
        return new ClusterMember(address, "", MemberState.ACTIVE);
    }

    /** A member without a data directory. Its incarnation is one that no node has. */
    public static ClusterMember expected(NodeAddress address) {
        return new ClusterMember(address, "none", MemberState.EXPECTED);
    }

    public NodeId node() {
        return address.node();
    }

    public PeerId peer() {
        return new PeerId(node(), incarnation);
    }

    public ClusterMember withAddress(NodeAddress changed) {
        return new ClusterMember(changed, incarnation, state);
    }

    public ClusterMember withState(MemberState changed) {
        return new ClusterMember(address, incarnation, changed);
    }
}
