package io.sluice.node.cluster;

import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.PeerChannel;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.peer.v1.StatusResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Requests the status of every node. */
public final class StatusPoll {
    private static final long ASK_MILLIS = 1_500;

    private final Members members;
    private final PeerChannels channels;
    private final PeerServer own;
    private final Reachability reachability;

    public StatusPoll(Members members, PeerChannels channels, PeerServer own, Reachability reachability) {
        this.reachability = reachability;
        this.members = members;
        this.channels = channels;
        this.own = own;
    }

    /** The status of every node that answers within 1.5 seconds, including this one. */
    public CompletableFuture<SortedMap<NodeId, StatusResponse>> take() {
        Map<NodeId, CompletableFuture<StatusResponse>> asked = new TreeMap<>();
        for (NodeId node : members.others()) {
            asked.put(node, channels.to(node).status(ASK_MILLIS));
        }
        List<CompletableFuture<?>> all = new ArrayList<>();
        asked.values().forEach(answer -> all.add(answer.handle((status, failure) -> null)));
        return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).thenApply(done -> {
            SortedMap<NodeId, StatusResponse> found = new TreeMap<>();
            StatusResponse mine = own.status();
            found.put(members.self(), mine);
            asked.forEach((node, answer) -> {
                if (!answer.isCompletedExceptionally() && Statuses.isFrom(node, mine.getClusterId(), answer.join())) {
                    found.put(node, answer.join());
                }
            });
            return found;
        });
    }

    /** The status of a node that need not be a member; empty if it does not answer. Blocks. */
    Optional<StatusResponse> askAt(NodeAddress address) {
        try (PeerChannel channel = channels.open(address)) {
            return channel.status(ASK_MILLIS)
                    .handle((status, failure) -> Optional.ofNullable(status))
                    .join();
        }
    }

    /** What the reachable nodes have reported last, and this one's status. Asks nobody. */
    public Map<NodeId, StatusResponse> latest() {
        Map<NodeId, StatusResponse> statuses = new TreeMap<>(reachability.statuses());
        statuses.put(members.self(), own.status());
        return statuses;
    }
}
