package io.sluice.node.cluster.peer;

import io.netty.util.Timer;
import io.sluice.node.model.NodeId;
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
        members.others().stream().filter(members.voters()::contains).forEach(this::ask);
        var unused = timer.newTimeout(
                timeout -> start(), clock.agreed() ? ROUND_MILLIS : FIRST_ROUNDS_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void ask(NodeId node) {
        long askedMillis = clock.steadyMillis();
        var unused = links.to(node).status(ROUND_MILLIS).thenAccept(status -> {
            // Releases that do not report their clock send 0.
            if (status.getClockMillis() != 0) {
                clock.heard(node, status.getClockMillis(), askedMillis);
            }
        });
    }

    @Override
    public void close() {
        closed = true;
    }
}
