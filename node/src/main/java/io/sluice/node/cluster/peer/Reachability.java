package io.sluice.node.cluster.peer;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.transport.RaftConnections;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Which other nodes this node can currently reach, determined by continuous status requests. */
public final class Reachability implements AutoCloseable {
    private static final long ASK_MILLIS = 500;

    /** A node that has not answered for this long counts as unreachable; meanwhile the others elect a new leader. */
    public static final long SILENT_MILLIS = 2_500;

    /** A gap between two rounds of requests that only a pause of this process explains. */
    private static final long PAUSE_MILLIS = 3 * ASK_MILLIS;

    private final Members members;
    private final LongSupplier nanoClock;
    private final Map<NodeId, Long> heardNanos = new ConcurrentHashMap<>();
    private final Map<NodeId, StatusResponse> statuses = new ConcurrentHashMap<>();
    private final Set<NodeId> asking = ConcurrentHashMap.newKeySet();
    private final ReportedTablets tablets = new ReportedTablets();
    private volatile long askedNanos;
    private volatile long resumedNanos;
    private volatile boolean closed;

    /** Initially considers every node reachable. */
    public Reachability(Members members, LongSupplier nanoClock) {
        this.members = members;
        this.nanoClock = nanoClock;
        this.askedNanos = nanoClock.getAsLong();
        this.resumedNanos = askedNanos;
        members.others().forEach(this::answered);
    }

    /**
     * Starts polling.
     *
     * @param listener called for each answer, on a thread that must not block; false if another node has answered
     */
    public void start(
            PeerChannels channels,
            RaftConnections raft,
            ClockRounds clocks,
            BiPredicate<NodeId, StatusResponse> listener) {
        StatusRequests requests = new StatusRequests(members, raft);
        Runnable round = () -> {
            if (!closed) {
                roundBegins();
                List<NodeId> others = members.others();
                heardNanos.keySet().retainAll(others);
                statuses.keySet().retainAll(heardNanos.keySet());
                others.stream().filter(asking::add).forEach(node -> ask(node, channels, requests, clocks, listener));
            }
        };
        round.run();
        raft.repeat(round, ASK_MILLIS);
    }

    private void ask(
            NodeId node,
            PeerChannels channels,
            StatusRequests requests,
            ClockRounds clocks,
            BiPredicate<NodeId, StatusResponse> listener) {
        PeerChannel channel = channels.to(node);
        var unused = clocks.observe(node, () -> requests.ask(node, channel, SILENT_MILLIS))
                .whenComplete((status, failure) -> {
                    asking.remove(node);
                    if (failure == null && listener.test(node, status)) {
                        requests.answered(node, status);
                        statuses.put(node, status);
                        tablets.heard(node, status);
                        answered(node);
                    } else if (failure == null
                            && (status.getFormed() || !status.getNodeId().equals(node.value()))) {
                        channels.discard(node, channel);
                    } else {
                        channel.restartIfConnecting();
                    }
                });
    }

    /** Records that a round of requests begins. */
    void roundBegins() {
        long nowNanos = nanoClock.getAsLong();
        if (TimeUnit.NANOSECONDS.toMillis(nowNanos - askedNanos) >= PAUSE_MILLIS) {
            resumedNanos = nowNanos;
        }
        askedNanos = nowNanos;
    }

    /** True if this process was paused so recently that the other nodes may seem silent only for that reason. */
    public boolean wasPaused() {
        long nowNanos = nanoClock.getAsLong();
        return TimeUnit.NANOSECONDS.toMillis(nowNanos - askedNanos) >= PAUSE_MILLIS
                || TimeUnit.NANOSECONDS.toMillis(nowNanos - resumedNanos) < SILENT_MILLIS;
    }

    /** Records an answer of a node. */
    void answered(NodeId node) {
        heardNanos.put(node, nanoClock.getAsLong());
    }

    /** The reachable nodes, including this one. */
    public Set<NodeId> reached() {
        return heardWithin(SILENT_MILLIS);
    }

    /** The nodes that have answered within this time, and this one. */
    public Set<NodeId> heardWithin(long millis) {
        long nowNanos = nanoClock.getAsLong();
        Set<NodeId> reached = new TreeSet<>(Set.of(members.self()));
        heardNanos.forEach((node, heard) -> {
            if (TimeUnit.NANOSECONDS.toMillis(nowNanos - heard) < millis) {
                reached.add(node);
            }
        });
        return reached;
    }

    /** The latest status of each other node that is reachable; usually less than a second old. */
    public Map<NodeId, StatusResponse> statuses() {
        Map<NodeId, StatusResponse> latest = new TreeMap<>(statuses);
        latest.keySet().retainAll(reached());
        return latest;
    }

    /** The tablets that other reachable nodes lead, and are ready to serve. */
    public Set<TabletId> ledElsewhere() {
        return statuses().values().stream()
                .flatMap(status -> status.getReplicasList().stream())
                .filter(ReplicaReport::getReady)
                .map(replica -> new TabletId(replica.getTablet()))
                .collect(Collectors.toSet());
    }

    public ReportedTablets tablets() {
        return tablets;
    }

    /** True if this node cannot reach a majority. It can then serve nothing, but other nodes may. */
    public boolean cutOff() {
        return votersBeyondMajority() < 0;
    }

    /** Whether the nodes that this one reaches are a majority only together with it. */
    public boolean isNeededForMajority() {
        return members.voters().contains(members.self()) && votersBeyondMajority() == 0;
    }

    private long votersBeyondMajority() {
        List<NodeId> voters = members.voters();
        return reached().stream().filter(voters::contains).count() - (voters.size() / 2 + 1);
    }

    @Override
    public void close() {
        closed = true;
    }
}
