package io.sluice.node.cluster.peer;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.raft.api.PeerTls;
import io.sluice.node.raft.transport.PeerHandshakes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The connections to all other nodes, which follow the members and their addresses. */
public final class PeerLinks implements AutoCloseable {
    private final Members members;
    private final Optional<PeerHandshakes> tls;
    private final Map<NodeId, PeerLink> links = new ConcurrentHashMap<>();

    /** Links connect on first use. */
    public PeerLinks(Members members, Optional<PeerTls> tls) {
        this.members = members;
        this.tls = tls.map(PeerHandshakes::new);
    }

    public PeerLink to(NodeId node) {
        PeerLink link = links.get(node);
        return link != null ? link : links.computeIfAbsent(node, any -> open(members.address(node)));
    }

    /** A link that the caller must close. */
    public PeerLink open(NodeAddress address) {
        return new PeerLink(address, tls);
    }

    /** Closes a link that leads to another node than it should, so that the next one looks the host name up again. */
    void discard(NodeId node, PeerLink link) {
        if (links.remove(node, link)) {
            link.close();
        }
    }

    /** Closes the link to a node, if there is one. */
    void discard(NodeId node) {
        Optional.ofNullable(links.remove(node)).ifPresent(PeerLink::close);
    }

    /** Closes the links to former members and former addresses. */
    public void closeOutdated() {
        links.forEach((node, link) -> {
            if (!members.all().contains(node) || !link.address().equals(members.address(node))) {
                links.remove(node);
                link.close();
            }
        });
    }

    @Override
    public void close() {
        links.values().forEach(PeerLink::close);
    }
}
