package io.sluice.node.edge.queue.consume;

import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the queue of a stream from expiring while the stream does not poll, because it has no credit or its client
 * reads nothing. The leader holds each call, and logs none. Runs in the stream's {@code SynchronizationContext}.
 */
final class QueuePresence {
    /** Most pauses between two polls are shorter. Well below the shortest ExpiresAfter. */
    private static final long PAUSE_MILLIS = 1_000;

    private static final long WAIT_MILLIS = 10_000;

    private final ConsumeServices shared;
    private final ConsumeStream stream;
    private final LocatedResource queue;
    private final BooleanSupplier polling;
    private boolean busy;
    private @Nullable RetriedCommand use;

    QueuePresence(ConsumeServices shared, ConsumeStream stream, LocatedResource queue, BooleanSupplier polling) {
        this.shared = shared;
        this.stream = stream;
        this.queue = queue;
        this.polling = polling;
    }

    /** Call it whenever the stream may have stopped polling. */
    void keep() {
        if (!busy && isNeeded()) {
            busy = shared.later(() -> stream.inOrder(this::announce), PAUSE_MILLIS);
        }
    }

    void stop() {
        if (use != null) {
            use.cancel();
        }
    }

    private void announce() {
        busy = isNeeded() && shared.knowsExpiry();
        if (!busy) {
            keep();
        } else {
            use = shared.send(queue, new QueueCommand.Use(queue.id()), OptionalLong.of(WAIT_MILLIS));
            var unused = use.result().whenComplete((reply, _) -> stream.inOrder(() -> answered(reply)));
        }
    }

    /** The next poll tells the client of a deleted queue. */
    private void answered(@Nullable Reply reply) {
        busy = reply instanceof Reply.Rejected rejected && rejected.code() == RejectionCode.RESOURCE_MISSING;
        keep();
    }

    private boolean isNeeded() {
        return !polling.getAsBoolean() && !stream.isOver();
    }
}
