package io.sluice.node.raft.ratis;

import io.sluice.node.model.Backoff;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.raft.api.RaftPeers;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis's connections to the other nodes. Ratis 3.3.0 sets no timeout on them, so after a partition they wait for the
 * next TCP retransmission, which can take as long as the partition lasted. This class replaces the connections to a
 * node that answers on the peer port but is silent in Raft.
 */
public final class PeerConnections implements AutoCloseable {
    /** Silence after which connections count as stuck; several heartbeats are sent within this time. */
    static final long SILENT_MILLIS = 3_000;

    /**
     * Time that new connections get before they are replaced again. It doubles each time up to the maximum, because a
     * node that is silent for lack of CPU time would otherwise get even less.
     */
    private static final Backoff BACKOFF = Backoff.doubling(2_000, 32_000);

    /** Connections that work at this age have ended the outage, so the pause starts at the minimum again. */
    private static final long SETTLED_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final String KEY = "sluice.peer-connections";
    private static final Logger LOG = LoggerFactory.getLogger(PeerConnections.class);

    private final Map<NodeId, Long> heardNanos = new ConcurrentHashMap<>();
    private final Map<NodeId, Renewal> renewals = new ConcurrentHashMap<>();

    /** Time of the last replacement, and how many there were in a row. */
    private record Renewal(long atNanos, int count) {
        long pauseNanos() {
            return TimeUnit.MILLISECONDS.toNanos(BACKOFF.millisAfter(count));
        }
    }

    /** Replaces connections. Per node at most one task is queued within the first pause. */
    private final ExecutorService renewing = Executors.newSingleThreadExecutor(task -> {
        Thread made = new Thread(task, "raft-connections");
        made.setDaemon(true);
        return made;
    });

    private volatile @Nullable RaftServerRpc rpc;
    private Map<PeerId, String> addresses = Map.of();

    /** Makes Ratis pass its connections to this object. */
    public void register(RaftProperties settings, Parameters parameters, LogLoads loads) {
        RaftConfigKeys.Rpc.setType(settings, new Rpc());
        parameters.put(KEY, this, PeerConnections.class);
        parameters.put(LogLoads.class.getName(), loads, LogLoads.class);
    }

    /** Records that a node answered on its peer port, and replaces Ratis's connections to it if they are stuck. */
    public void answered(PeerId peer, OptionalLong silentMillis) {
        if (areStuck(peer.node(), silentMillis, System.nanoTime())) {
            LOG.info("no answer on the Raft connections to a node, reconnecting node={}", peer.node());
            renewing.execute(() -> renew(peer));
        }
    }

    /**
     * Reconnects to peers whose address is new. The first call must precede the start of the server, because Ratis
     * keeps the first address that it learns for a peer.
     */
    public synchronized void follow(RaftPeers peers, GroupIds groups) {
        Objects.requireNonNull(rpc)
                .addRaftPeers(peers.addresses().keySet().stream()
                        .map(groups::resolved)
                        .toList());
        Set<PeerId> all = new TreeSet<>(addresses.keySet());
        all.addAll(peers.addresses().keySet());
        for (PeerId peer : all) {
            if (!addresses.isEmpty()
                    && !Objects.equals(addresses.get(peer), peers.addresses().get(peer))) {
                renewing.execute(() -> renew(peer));
            }
        }
        addresses = peers.addresses();
    }

    /**
     * Records an answer of a node and returns whether Ratis's connections to it must be replaced. The time since the
     * previous answer counts as silence too: TCP may resume the connection for heartbeats long before that for entries.
     *
     * @param silentMillis time since this node, as the leader of some tablet, last heard from the other one through
     *     Ratis; empty if this node leads none
     */
    boolean areStuck(NodeId node, OptionalLong silentMillis, long nowNanos) {
        Long before = heardNanos.put(node, nowNanos);
        long gapMillis = before == null ? 0 : TimeUnit.NANOSECONDS.toMillis(nowNanos - before);
        Renewal last = renewals.get(node);
        if (Math.max(gapMillis, silentMillis.orElse(0)) < SILENT_MILLIS) {
            if (last != null && nowNanos - last.atNanos() >= SETTLED_NANOS) {
                renewals.remove(node);
            }
            return false;
        }
        boolean stuck = last == null || nowNanos - last.atNanos() >= last.pauseNanos();
        if (stuck) {
            renewals.put(node, new Renewal(nowNanos, last == null ? 1 : last.count() + 1));
        }
        return stuck;
    }

    private void renew(PeerId peer) {
        RaftServerRpc current = rpc;
        if (current == null) {
            return;
        }

        // Ratis waits 3 s for the old connections to close unless its thread is interrupted.
        Thread.currentThread().interrupt();
        try {
            current.handleException(GroupIds.peerId(peer), new IOException("no answer"), true);
        } finally {
            Thread.interrupted();
        }
    }

    @Override
    public void close() {
        renewing.shutdown();
    }

    /** Ratis's gRPC transport. Ratis instantiates this class by name. */
    static final class Rpc implements RpcType {
        @Override
        public String name() {
            return Rpc.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            PeerConnections connections = parameters.getNonNull(KEY, PeerConnections.class);
            LogLoads loads = parameters.getNonNull(LogLoads.class.getName(), LogLoads.class);
            return new GrpcFactory(parameters) {
                /** Those of the latest term in which this node led each group. */
                private final Map<RaftGroupMemberId, FollowerInfo> followers = new ConcurrentHashMap<>();

                @Override
                public LogAppender newLogAppender(
                        RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
                    RaftGroupId group = server.getMemberId().getGroupId();
                    followers.put(RaftGroupMemberId.valueOf(follower.getId(), group), follower);
                    return new FollowerAppender(server, leader, follower, loads, peer -> matchIndex(peer, group));
                }

                private long matchIndex(RaftPeerId peer, RaftGroupId group) {
                    FollowerInfo follower = followers.get(RaftGroupMemberId.valueOf(peer, group));
                    return follower == null ? -1 : follower.getMatchIndex();
                }

                @Override
                public GrpcServices newRaftServerRpc(RaftServer server) {
                    GrpcServices services = super.newRaftServerRpc(server);
                    connections.rpc = services;
                    return services;
                }
            };
        }
    }
}
