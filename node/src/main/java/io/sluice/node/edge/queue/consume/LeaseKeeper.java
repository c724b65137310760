package io.sluice.node.edge.queue.consume;

import io.sluice.api.v1.ConsumeLeaseLost;
import io.sluice.api.v1.ConsumeResponse;
import io.sluice.api.v1.ConsumeStart;
import io.sluice.node.api.queue.UnsettledMessages;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueCommand.VisibilityChange;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.VisibilityPurpose;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Extends the leases of a session's messages while its client sends heartbeats, and ends the session when they stop. A
 * lease lasts twice the heartbeat timeout and is extended after a third of it, which leaves time for a change of
 * leader. Messages that are settled earlier need no extension. Runs in the stream's {@code SynchronizationContext}.
 */
final class LeaseKeeper {
    private static final int LOOKS = 3;

    private final ConsumeServices shared;
    private final ConsumeStream stream;
    private final LocatedResource queue;
    private final UnsettledMessages held;
    private final int heartbeatSeconds;
    private long heardNanos = System.nanoTime();

    private LeaseKeeper(
            ConsumeServices shared,
            ConsumeStream stream,
            LocatedResource queue,
            UnsettledMessages held,
            int heartbeatSeconds) {
        this.shared = shared;
        this.stream = stream;
        this.queue = queue;
        this.held = held;
        this.heartbeatSeconds = heartbeatSeconds;
    }

    /** Creates the keeper of a session; null if the stream is not a session. */
    static @Nullable LeaseKeeper of(
            ConsumeStart start,
            ConsumeServices shared,
            ConsumeStream stream,
            LocatedResource queue,
            UnsettledMessages held) {
        return start.getHeartbeatSeconds() == 0
                ? null
                : new LeaseKeeper(shared, stream, queue, held, start.getHeartbeatSeconds());
    }

    /** Duration of a lease from its last extension; 0 if the stream is not a session. */
    static int leaseSeconds(ConsumeStart start) {
        return 2 * start.getHeartbeatSeconds();
    }

    private long leaseMillis() {
        return TimeUnit.SECONDS.toMillis(held.leaseSeconds());
    }

    /** Records a sign of life from the client. */
    void heard() {
        heardNanos = System.nanoTime();
    }

    /** Checks the heartbeat, extends leases that are due, and schedules the next check. Stops when the stream ends. */
    void checkLeases() {
        if (stream.isOver()) {
            return;
        }
        if (!stream.listens()) {
            // The cluster is slow, so no client request is being read: do not blame the client for its silence.
            heard();
        }
        long nowNanos = System.nanoTime();
        if (nowNanos - heardNanos > TimeUnit.SECONDS.toNanos(heartbeatSeconds)) {
            stream.fail(QueueErrors.silence(heartbeatSeconds));
            return;
        }
        extend(nowNanos);
        var unused = shared.later(
                () -> stream.inOrder(this::checkLeases), TimeUnit.SECONDS.toMillis(heartbeatSeconds) / LOOKS);
    }

    private void extend(long nowNanos) {
        long sinceNanos = nowNanos - TimeUnit.MILLISECONDS.toNanos(leaseMillis()) / LOOKS;
        List<Receipt> due = held.due(sinceNanos, Limits.BATCH_ENTRIES_MAX);
        while (!due.isEmpty()) {
            List<Receipt> some = due;
            some.forEach(receipt -> held.add(receipt, nowNanos));
            var command = new QueueCommand.ChangeVisibility(
                    queue.id(),
                    some.stream()
                            .map(receipt -> new VisibilityChange(receipt, leaseMillis()))
                            .toList(),
                    true,
                    "",
                    false,
                    VisibilityPurpose.EXTEND);
            var unused = shared.send(queue, command, OptionalLong.empty())
                    .result()
                    .whenComplete((reply, thrown) -> stream.inOrder(() -> extended(some, reply)));
            due = held.due(sinceNanos, Limits.BATCH_ENTRIES_MAX);
        }
    }

    /**
     * Reports lost leases to the client. Without a reply the outcome is unknown: the next check extends the leases
     * again, or finds that they are lost.
     */
    private void extended(List<Receipt> receipts, @Nullable Reply reply) {
        if (!(reply instanceof QueueReply.Settled settled) || stream.isOver()) {
            return;
        }
        ConsumeLeaseLost.Builder lost = ConsumeLeaseLost.newBuilder();
        for (int i = 0; i < receipts.size(); i++) {
            Receipt receipt = receipts.get(i);
            // Messages that the client has settled in the meantime are not lost.
            if (settled.receipts().get(i) instanceof Reply.Rejected && held.remove(receipt)) {
                lost.addReceiptHandles(shared.receipts().seal(queue.id(), receipt.sequence(), receipt.lease()));
            }
        }
        if (lost.getReceiptHandlesCount() > 0) {
            stream.send(ConsumeResponse.newBuilder().setLeaseLost(lost).build());
        }
    }
}
