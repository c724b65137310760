package io.sluice.node.cluster;

import io.netty.util.Timer;
import io.sluice.node.model.NodeId;
import io.sluice.peer.v1.StatusRequest;
import io.sluice.peer.v1.StatusResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Keeps a {@link ClusterClock} up to date by polling the clocks of all other members. */
public final class ClockRounds implements AutoCloseable {
    private static final long ROUND_MILLIS = 1_000;

    /** Interval until a majority has answered: a node should not lead before that. */
    private static final long FIRST_ROUNDS_MILLIS = 100;

    private final Members members;
    private final PeerLinks links;
    private final ClusterClock clock;
    private final Timer timer;
    private volatile boolean closed;

    /**
     * @param timer must be stopped only after this is closed
     */
    public ClockRounds(Members members, PeerLinks links, ClusterClock clock, Timer timer) {
        this.members = members;
        this.links = links;
        this.clock = clock;
        this.timer = timer;
    }

    /** Starts the first round immediately. */
    public void start() {
        if (closed) {
            return;
        }
        clock.readOwn();
        members.others().forEach(this::ask);
        var unused = timer.newTimeout(
                timeout -> start(), clock.agreed() ? ROUND_MILLIS : FIRST_ROUNDS_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void ask(NodeId node) {
        long askedMillis = clock.steadyMillis();
        CompletableFuture<StatusResponse> answer = new CompletableFuture<>();
        var unused = answer.thenAccept(status -> {
            // Releases that do not report their clock send 0.
            if (status.getClockMillis() != 0) {
                clock.heard(node, status.getClockMillis(), askedMillis);
            }
        });
        links.to(node).stub(ROUND_MILLIS).status(StatusRequest.getDefaultInstance(), UnaryReplies.into(answer));
    }

    @Override
    public void close() {
        closed = true;
    }
}
