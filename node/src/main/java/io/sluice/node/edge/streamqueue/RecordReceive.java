package io.sluice.node.edge.streamqueue;

import io.sluice.api.v1.QueueRecord;
import io.sluice.api.v1.ReceiveQueueRecordsRequest;
import io.sluice.api.v1.ReceiveQueueRecordsResponse;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.model.RequestId;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One receive of records or dead letters. It polls again while it finds only references to expired records. */
final class RecordReceive {
    private static final int LIMIT_DEFAULT = 10;
    private static final int WAIT_SECONDS_DEFAULT = 9;

    /** How often a poll for dead letters looks for records whose last lease has ended. */
    private static final long COLLECT_MILLIS = 2_000;

    private final QueueCall target;
    private final CallId id;
    private final QueueCommand.Receive command;
    private final long endNanos;
    private final long visibilityMillis;

    RecordReceive(QueueCall target, ReceiveQueueRecordsRequest request) {
        this.target = target;
        this.id = target.id(request.getRequestId(), ApiOperation.RECEIVE_MESSAGE);
        this.endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis(request));
        this.visibilityMillis = 1_000L
                * (request.hasVisibilityTimeoutSeconds()
                        ? request.getVisibilityTimeoutSeconds()
                        : StreamQueueLifecycle.stored(target.owned())
                                .getQueueAttributes()
                                .getVisibilityTimeoutSeconds());
        this.command = new QueueCommand.Receive(
                target.queue().id(),
                request.hasLimit() ? request.getLimit() : LIMIT_DEFAULT,
                OptionalLong.of(Math.max(visibilityMillis, LeasedRecords.LEASE_MILLIS_MIN)),
                true);
    }

    static long waitMillis(ReceiveQueueRecordsRequest request) {
        return 1_000L * Math.max(0, request.hasWaitTimeSeconds() ? request.getWaitTimeSeconds() : WAIT_SECONDS_DEFAULT);
    }

    CompletableFuture<ReceiveQueueRecordsResponse> run() {
        return poll(0).thenApply(records -> ReceiveQueueRecordsResponse.newBuilder()
                .addAllQueueRecords(records)
                .build());
    }

    /** In SQS a message becomes a dead letter at the next receive. Here it must not need one. */
    private CompletableFuture<List<QueueRecord>> poll(int round) {
        boolean dead = target.backing() == BackingQueue.DEAD_LETTERS;
        long waitMillis = Math.min(leftMillis(), dead ? COLLECT_MILLIS : Long.MAX_VALUE);
        if (dead) {
            var unused = target.executeOnRecords(RequestId.NONE, TabletCommand.Sweep::new);
        }
        return target.routing()
                .poll(target.call(), target.queue(), id.part(round), command, OptionalLong.of(waitMillis))
                .thenCompose(reply -> read(id.part(round), target.expect(QueueReply.Received.class, reply)))
                .thenCompose(records -> records.isEmpty()
                                && leftMillis() > 0
                                && !target.routing().hasEndedPolls()
                        ? poll(round + 1)
                        : CompletableFuture.completedFuture(records));
    }

    private CompletableFuture<List<QueueRecord>> read(RequestId pollId, QueueReply.Received leased) {
        return new LeasedRecords(target, leased.messages(), visibilityMillis)
                .read()
                .whenComplete((records, thrown) -> {
                    if (thrown != null) {
                        target.routing().returnUnseen(target.queue(), pollId, command, leased);
                    }
                });
    }

    /** A leader ends a poll shortly before the call's deadline, and that must end the receive too. */
    private long leftMillis() {
        long nowNanos = System.nanoTime();
        long untilDeadline = TimeUnit.NANOSECONDS.toMillis(target.call().deadlineNanos() - nowNanos) - 1_000;
        return Math.max(0, Math.min(untilDeadline, TimeUnit.NANOSECONDS.toMillis(endNanos - nowNanos)));
    }
}
