package io.sluice.node.edge.queue.consume;

import io.sluice.api.v1.BatchResultErrorEntry;
import io.sluice.api.v1.ConsumeDeleteAndSend;
import io.sluice.api.v1.ConsumeOutcome;
import io.sluice.api.v1.ConsumeRelease;
import io.sluice.api.v1.ConsumeResponse;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.queue.UnsettledMessages;
import io.sluice.node.api.resource.BatchRules;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueCommand.VisibilityChange;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.output.OutputBatch;
import io.sluice.node.edge.queue.message.SettleBatch;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.queue.VisibilityPurpose;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Deletes, releases and extends the messages of one stream on the client's request, and reports the outcome. Runs in
 * the stream's {@code SynchronizationContext}.
 */
final class ConsumeSettlement {
    private final ConsumeServices shared;
    private final ConsumeStream stream;
    private final LocatedResource queue;
    private final UnsettledMessages held;
    private int underWay;

    ConsumeSettlement(ConsumeServices shared, ConsumeStream stream, LocatedResource queue, UnsettledMessages held) {
        this.shared = shared;
        this.stream = stream;
        this.queue = queue;
        this.held = held;
    }

    /** Number of requests that have not been answered yet. */
    int underWay() {
        return underWay;
    }

    void acknowledge(List<String> handles, long tag) {
        SettleBatch batch = new SettleBatch(queue, shared.receipts());
        for (String handle : handles) {
            batch.add(handle, handle);
        }
        held.settle(batch.receipts());
        settle(batch, batch.deletion(held.isSession()), batch::deleted, tag);
    }

    /** @param caller as last authenticated; the permission for each target is checked anew */
    void deleteAndSend(ConsumeDeleteAndSend step, Caller caller) {
        OutputBatch batch = new OutputBatch(queue, step.getEntriesList(), shared.receipts());
        underWay++;
        var unused = shared.deleteAndSend(caller, batch, step.getSerializedSize(), held.isSession())
                .whenComplete((reply, thrown) -> stream.inOrder(() -> {
                    underWay--;
                    if (isQueueMissing(reply)) {
                        stream.fail(QueueErrors.missingQueue());
                    } else {
                        tell(
                                reply == null ? batch.failed(Failures.error(thrown)) : batch.outcomes(reply),
                                step.getTag());
                    }
                    stream.proceed();
                }));
    }

    /** The stream still holds a message whose entry has failed, so that the client can try again or release it. */
    private void tell(List<OutputBatch.Outcome> outcomes, long tag) {
        ConsumeOutcome.Builder told = ConsumeOutcome.newBuilder().setTag(tag);
        for (OutputBatch.Outcome outcome : outcomes) {
            outcome.error()
                    .ifPresent(error ->
                            told.addFailed(BatchRules.failed(outcome.entry().getReceiptHandle(), error)));
            outcome.ended().ifPresent(held::remove);
        }
        if (tag != 0 || told.getFailedCount() > 0) {
            stream.send(ConsumeResponse.newBuilder()
                    .setOutcome(told.setSucceeded(outcomes.size() - told.getFailedCount()))
                    .build());
        }
    }

    private static boolean isQueueMissing(@Nullable Reply reply) {
        return reply instanceof Reply.Rejected rejected && rejected.code() == RejectionCode.RESOURCE_MISSING;
    }

    void release(ConsumeRelease step) {
        SettleBatch batch = hiding(step.getReceiptHandlesList(), step.getVisibilityTimeout());
        held.settle(batch.receipts());
        VisibilityPurpose otherwise = step.getDefaultDelay() ? VisibilityPurpose.FAIL : VisibilityPurpose.SET;
        hide(batch, step.getReason(), step.getReject() ? VisibilityPurpose.REJECT : otherwise, step.getTag());
    }

    void returnUnseen(List<String> handles, long tag) {
        SettleBatch batch = hiding(handles, 0);
        held.settle(batch.receipts());
        settle(batch, shared.unseen(queue, VisibilityChange.releasing(batch.receipts())), batch::hidden, tag);
    }

    /** Extends leases. A session also takes over messages that another session of the same client has received. */
    void extend(List<String> handles, int seconds, long tag) {
        SettleBatch batch = hiding(handles, held.isSession() ? held.leaseSeconds() : seconds);
        if (held.isSession()) {
            long nowNanos = System.nanoTime();
            batch.receipts().forEach(receipt -> held.add(receipt, nowNanos));
        }
        hide(batch, "", VisibilityPurpose.EXTEND, tag);
    }

    private void hide(SettleBatch batch, String reason, VisibilityPurpose purpose, long tag) {
        ApiError refusal = stream.visibilityDenial();
        if (refusal == null) {
            settle(batch, batch.hiding(held.isSession(), reason, purpose), batch::hidden, tag);
        } else {
            tell(batch.failed(refusal), tag);
        }
    }

    private SettleBatch hiding(List<String> handles, int seconds) {
        SettleBatch batch = new SettleBatch(queue, shared.receipts());
        for (String handle : handles) {
            batch.add(handle, handle, seconds);
        }
        return batch;
    }

    private void settle(SettleBatch batch, QueueCommand command, Function<Reply, SettleBatch> settled, long tag) {
        if (batch.isEmpty()) {
            tell(batch, tag);
            return;
        }
        underWay++;
        var unused = shared.send(queue, command, OptionalLong.empty())
                .result()
                .whenComplete((reply, thrown) -> stream.inOrder(() -> {
                    underWay--;
                    answer(batch, settled, tag, reply, thrown);
                    stream.proceed();
                }));
    }

    private void answer(
            SettleBatch batch,
            Function<Reply, SettleBatch> settled,
            long tag,
            @Nullable Reply reply,
            @Nullable Throwable thrown) {
        if (isQueueMissing(reply)) {
            stream.fail(QueueErrors.missingQueue());
        } else if (reply != null) {
            tell(settled.apply(reply), tag);
        } else if (thrown != null) {
            tell(batch.failed(Failures.error(thrown)), tag);
        }
    }

    private void tell(SettleBatch batch, long tag) {
        List<BatchResultErrorEntry> failed = batch.failed();
        if (held.isSession()) {
            // The session no longer holds a message whose request was rejected, whatever the reason.
            failed.forEach(
                    entry -> shared.receipts().open(queue.id(), entry.getId()).match(held::remove, no -> false));
        }
        if (tag == 0 && failed.isEmpty()) {
            return;
        }
        stream.send(ConsumeResponse.newBuilder()
                .setOutcome(ConsumeOutcome.newBuilder()
                        .setTag(tag)
                        .setSucceeded(batch.succeeded().size())
                        .addAllFailed(failed))
                .build());
    }
}
