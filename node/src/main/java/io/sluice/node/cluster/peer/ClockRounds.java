package io.sluice.node.cluster.peer;

import io.netty.util.Timer;
import io.sluice.node.model.NodeId;
import io.sluice.peer.v1.StatusResponse;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Keeps a {@link ClusterClock} up to date by polling the clocks of all other members. */
public final class ClockRounds implements AutoCloseable {
    private static final long ROUND_MILLIS = 1_000;

    /** Interval until a majority has answered: a node should not lead before that. */
    private static final long FIRST_ROUNDS_MILLIS = 100;

    private final Members members;
    private final PeerChannels channels;
    private final ClusterClock clock;
    private final Timer timer;
    /** The nodes whose clocks {@link #observe} has requested since the last round. */
    private final Set<NodeId> observed = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    /**
     * @param timer must be stopped only after this is closed
     */
    public ClockRounds(Members members, PeerChannels channels, ClusterClock clock, Timer timer) {
        this.members = members;
        this.channels = channels;
        this.clock = clock;
        this.timer = timer;
    }

    /** Starts the first round immediately. */
    public void start() {
        if (closed) {
            return;
        }
        clock.readOwn();
        for (NodeId node : members.others()) {
            boolean due = !observed.remove(node) || !clock.agreed();
            if (due && members.voters().contains(node)) {
                var unused = read(node, () -> channels.to(node).status(ROUND_MILLIS));
            }
        }
        var unused = timer.newTimeout(
                timeout -> start(), clock.agreed() ? ROUND_MILLIS : FIRST_ROUNDS_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Reads a node's clock from the caller's status request, so that the next round need not send one. */
    CompletableFuture<StatusResponse> observe(NodeId node, Supplier<CompletableFuture<StatusResponse>> request) {
        observed.add(node);
        return read(node, request);
    }

    private CompletableFuture<StatusResponse> read(NodeId node, Supplier<CompletableFuture<StatusResponse>> request) {
        long askedMillis = clock.steadyMillis();
        return request.get().thenApply(status -> {
            boolean timely = clock.steadyMillis() - askedMillis <= ROUND_MILLIS;
            // Releases that do not report their clock send 0.
            if (timely && status.getClockMillis() != 0 && members.voters().contains(node)) {
                clock.heard(node, status.getClockMillis(), askedMillis);
            }
            return status;
        });
    }

    @Override
    public void close() {
        closed = true;
    }
}
