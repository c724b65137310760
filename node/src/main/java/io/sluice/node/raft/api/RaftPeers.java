package io.sluice.node.raft.api;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The members as Raft needs them, at one moment.
 *
 * @param addresses those of this node and of every member
 * @param voters as of the last completed change
 * @param leaving whether this node is losing its votes or has lost them
 */
public record RaftPeers(PeerId self, Map<PeerId, Address> addresses, List<PeerId> voters, boolean leaving) {
    public RaftPeers {
        addresses = Map.copyOf(addresses);
        voters = List.copyOf(voters);
    }

    public record Address(String host, int peerPort) {
        /** From {@code host:port}. */
        public static Address parse(String address) {
            int colon = address.lastIndexOf(':');
            int port = Integer.parseInt(address.substring(colon + 1));
            return new Address(address.substring(0, colon), port);
        }

        @Override
        public String toString() {
            return host + ":" + peerPort;
        }
    }

    static RaftPeers founding(NodeId self, Map<NodeId, String> nodes) {
        Map<PeerId, Address> addresses = new TreeMap<>();
        nodes.forEach((node, address) -> addresses.put(new PeerId(node, ""), Address.parse(address)));
        return new RaftPeers(new PeerId(self, ""), addresses, List.copyOf(addresses.keySet()), false);
    }

    public Address own() {
        return address(self).orElseThrow();
    }

    public Optional<Address> address(PeerId peer) {
        return Optional.ofNullable(addresses.get(peer));
    }

    public Optional<PeerId> find(NodeId node) {
        return addresses.keySet().stream()
                .filter(peer -> peer.node().equals(node))
                .findFirst();
    }
}
