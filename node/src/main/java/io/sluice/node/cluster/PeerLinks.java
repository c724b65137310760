package io.sluice.node.cluster;

import io.netty.handler.ssl.SslContext;
import io.sluice.node.command.NodeAddress;
import io.sluice.node.model.NodeId;
import io.sluice.node.raft.PeerTls;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The connections to all other nodes, which follow the members and their addresses. */
public final class PeerLinks implements AutoCloseable {
    private final Members members;
    private final Optional<SslContext> tls;
    private final Map<NodeId, PeerLink> links = new ConcurrentHashMap<>();

    /** Links connect on first use. */
    public PeerLinks(Members members, Optional<PeerTls> tls) {
        this.members = members;
        this.tls = tls.map(PeerContexts::client);
    }

    PeerLink to(NodeId node) {
        PeerLink link = links.get(node);
        return link != null ? link : links.computeIfAbsent(node, any -> open(members.address(node)));
    }

    /** A link that the caller must close. */
    PeerLink open(NodeAddress address) {
        return new PeerLink(address, tls);
    }

    /** Closes the links to former members and former addresses. */
    void closeOutdated() {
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
