package io.sluice.node.edge.streamqueue;

import com.google.common.collect.Lists;
import io.sluice.api.v1.QueueRecordReceipt;
import io.sluice.api.v1.SettleQueueRecordsRequest;
import io.sluice.api.v1.SettleQueueRecordsResponse;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.QueueReply.ReceivedOne;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Receipt;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** One call that acknowledges, hides or restores received records. Its entries fail one by one. */
final class RecordSettlement {
    private static final String GONE = "The record is no longer in the queue under this receipt handle.";

    private final QueueCall target;
    private final String requestId;
    private final List<Valid> entries = new ArrayList<>();
    private final SettleQueueRecordsResponse.Builder response = SettleQueueRecordsResponse.newBuilder();

    private record Valid(QueueRecordReceipt given, Receipt receipt) {}

    RecordSettlement(QueueCall target, SettleQueueRecordsRequest request) {
        this.target = target;
        this.requestId = request.getRequestId();
        for (QueueRecordReceipt entry : request.getEntriesList()) {
            if (target.receipts().open(target.queue().id(), entry.getReceiptHandle())
                    instanceof Validated.Good<Receipt> good) {
                entries.add(new Valid(entry, good.value()));
            } else {
                fail(
                        entry,
                        ErrorShape.INVALID_ARGUMENT,
                        "The receipt handle is not valid for this queue and this operation.");
            }
        }
    }

    CompletableFuture<SettleQueueRecordsResponse> acknowledge() {
        return delete(target.id(requestId, ApiOperation.DELETE_MESSAGE_BATCH).only());
    }

    CompletableFuture<SettleQueueRecordsResponse> changeVisibility() {
        var changes = Lists.transform(
                entries,
                one -> new QueueCommand.VisibilityChange(
                        one.receipt(), one.given().getVisibilityTimeoutSeconds() * 1_000L));
        return settle(
                target.id(requestId, ApiOperation.CHANGE_MESSAGE_VISIBILITY_BATCH)
                        .only(),
                new QueueCommand.ChangeVisibility(target.queue().id(), changes));
    }

    /** Sends the references anew before it deletes them, so a call that breaks off loses none. */
    CompletableFuture<SettleQueueRecordsResponse> restore() {
        CallId id = target.id(requestId, ApiOperation.RESTORE_QUEUE_RECORDS);
        List<ReceivedOne> wanted = entries.stream()
                .map(one -> one.receipt().sequence())
                .distinct()
                .map(sequence -> new ReceivedOne(sequence, 0, 0, 0, Bytes.EMPTY))
                .toList();
        return target.routing()
                .query(
                        target.call(),
                        target.queue().tablet(),
                        new QueueQuery.ReadLeased(target.queue().id(), wanted))
                .thenCompose(reply -> sendAgain(
                        id.step(1),
                        target.expect(QueueReply.Received.class, reply).messages()))
                .thenCompose(sent -> delete(id.step(2)));
    }

    private CompletableFuture<?> sendAgain(RequestId id, List<ReceivedOne> found) {
        List<Valid> gone = entries.stream()
                .filter(one -> found.stream()
                        .noneMatch(
                                message -> message.sequence() == one.receipt().sequence()))
                .toList();
        gone.forEach(one -> fail(one.given(), ErrorShape.RESOURCE_NOT_FOUND, GONE));
        entries.removeAll(gone);
        List<Outgoing> messages =
                Lists.transform(found, message -> new Outgoing(message.payload(), 0, OptionalLong.empty()));
        return found.isEmpty()
                ? CompletableFuture.allOf()
                : target.executeOnRecords(id, records -> new QueueCommand.Send(records, messages, false, true));
    }

    private CompletableFuture<SettleQueueRecordsResponse> delete(RequestId id) {
        return settle(id, new QueueCommand.Delete(target.queue().id(), Lists.transform(entries, Valid::receipt)));
    }

    private CompletableFuture<SettleQueueRecordsResponse> settle(RequestId id, QueueCommand command) {
        return entries.isEmpty()
                ? CompletableFuture.completedFuture(response.build())
                : target.execute(id, command, QueueReply.Settled.class).thenApply(this::respond);
    }

    private SettleQueueRecordsResponse respond(QueueReply.Settled settled) {
        for (int i = 0; i < entries.size(); i++) {
            QueueRecordReceipt entry = entries.get(i).given();
            if (StreamErrors.isRejected(settled.receipts().get(i), RejectionCode.HIDDEN_TOO_LONG)) {
                fail(
                        entry,
                        ErrorShape.INVALID_ARGUMENT,
                        "A record can be in flight for at most 12 hours after its receive.");
            } else if (settled.receipts().get(i) instanceof Reply.Rejected) {
                fail(entry, ErrorShape.RESOURCE_NOT_FOUND, GONE);
            } else {
                response.addSuccessful(entry);
            }
        }
        return response.build();
    }

    private void fail(QueueRecordReceipt entry, ErrorShape shape, String text) {
        response.addFailedBuilder()
                .setReceiptHandle(entry.getReceiptHandle())
                .setErrorCode(shape.shapeName())
                .setErrorMessage(text);
    }
}
