package io.sluice.node.cluster;

import io.netty.util.Timeout;
import io.netty.util.Timer;
import io.sluice.node.model.NodeId;
import io.sluice.peer.v1.StatusRequest;
import io.sluice.peer.v1.StatusResponse;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Which other nodes this node can currently reach, determined by continuous status requests. */
public final class Reachability implements AutoCloseable {
    private static final long ASK_MILLIS = 500;

    /** A node that has not answered for this long counts as unreachable; meanwhile the others elect a new leader. */
    static final long SILENT_MILLIS = 2_500;

    private final Members members;
    private final LongSupplier nanoClock;
    private final Map<NodeId, Long> heardNanos = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** Initially considers every node reachable. */
    public Reachability(Members members, LongSupplier nanoClock) {
        this.members = members;
        this.nanoClock = nanoClock;
        members.others().forEach(this::answered);
    }

    /**
     * Starts polling.
     *
     * @param listener called for each answer, on a thread that must not block
     */
    public void start(PeerLinks links, Timer timer, Consumer<NodeId> listener) {
        members.others().forEach(node -> ask(node, links, timer, listener));
    }

    private void ask(NodeId node, PeerLinks links, Timer timer, Consumer<NodeId> listener) {
        if (closed) {
            return;
        }
        CompletableFuture<StatusResponse> answer = new CompletableFuture<>();
        links.to(node).stub(SILENT_MILLIS).status(StatusRequest.getDefaultInstance(), UnaryReplies.into(answer));
        CompletableFuture<Void> unused = answer.handle((status, failure) -> {
            if (failure == null) {
                answered(node);
                listener.accept(node);
            }
            if (!closed) {
                Timeout next = timer.newTimeout(
                        timeout -> ask(node, links, timer, listener), ASK_MILLIS, TimeUnit.MILLISECONDS);
                assert !next.isCancelled();
            }
            return null;
        });
    }

    /** Records an answer of a node. */
    void answered(NodeId node) {
        heardNanos.put(node, nanoClock.getAsLong());
    }

    /** The reachable nodes, including this one. */
    public Set<NodeId> reached() {
        long nowNanos = nanoClock.getAsLong();
        Set<NodeId> reached = new TreeSet<>(Set.of(members.self()));
        heardNanos.forEach((node, heard) -> {
            if (TimeUnit.NANOSECONDS.toMillis(nowNanos - heard) < SILENT_MILLIS) {
                reached.add(node);
            }
        });
        return reached;
    }

    /** True if this node cannot reach a majority. It can then serve nothing, but other nodes may. */
    public boolean cutOff() {
        return 2 * reached().size() <= members.all().size();
    }

    @Override
    public void close() {
        closed = true;
    }
}
