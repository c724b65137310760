package io.sluice.node.cluster.peer;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.raft.api.PeerTls;
import io.sluice.node.raft.transport.PeerHandshakes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The connections to all other nodes, which follow the members and their addresses. */
public final class PeerChannels implements AutoCloseable {
    private final Members members;
    private final Optional<PeerHandshakes> tls;
    private final Map<NodeId, PeerChannel> channels = new ConcurrentHashMap<>();

    /** Channels connect on first use. */
    public PeerChannels(Members members, Optional<PeerTls> tls) {
        this.members = members;
        this.tls = tls.map(PeerHandshakes::new);
    }

    public PeerChannel to(NodeId node) {
        PeerChannel channel = channels.get(node);
        return channel != null ? channel : channels.computeIfAbsent(node, any -> open(members.address(node)));
    }

    /** A channel that the caller must close. */
    public PeerChannel open(NodeAddress address) {
        return new PeerChannel(address, tls);
    }

    /** Closes a channel that leads to the wrong node, so that the next one looks the host name up again. */
    void discard(NodeId node, PeerChannel channel) {
        if (channels.remove(node, channel)) {
            channel.close();
        }
    }

    /** Closes the channel to a node, if there is one. */
    void discard(NodeId node) {
        Optional.ofNullable(channels.remove(node)).ifPresent(PeerChannel::close);
    }

    /** Closes the channels to former members and former addresses. */
    public void closeOutdated() {
        channels.forEach((node, channel) -> {
            if (!members.all().contains(node) || !channel.address().isSameAs(members.address(node))) {
                channels.remove(node);
                channel.close();
            }
        });
    }

    @Override
    public void close() {
        channels.values().forEach(PeerChannel::close);
    }
}
