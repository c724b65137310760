package io.sluice.node.edge.queue.message;

import io.sluice.api.v1.SendMessageBatchRequest;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.api.v1.SendMessageBatchResponse;
import io.sluice.api.v1.SendMessageBatchResultEntry;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.SendMessageResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.BatchRules;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.Limits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

public final class SendOperations {
    private static final String ENTRY_TYPE = "SendMessageBatchRequestEntry";

    private final QueueRouting routing;
    private final CallIds ids;
    private final MessageValidator validator;
    private final ExtendedQueues extendedQueues;

    public SendOperations(
            QueueRouting routing, CallIds ids, MessageValidator validator, ExtendedQueues extendedQueues) {
        this.extendedQueues = extendedQueues;
        this.routing = routing;
        this.ids = ids;
        this.validator = validator;
    }

    public CompletableFuture<SendMessageResponse> send(ApiCall call, SendMessageRequest request) {
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> ids.of(call, request.getRequestId(), ApiOperation.SEND_MESSAGE, queue.name())
                        .compose(id -> send(call, queue, id, request)));
    }

    private CompletableFuture<SendMessageResponse> send(
            ApiCall call, LocatedResource queue, CallId id, SendMessageRequest request) {
        boolean extendable = ExtensionAttributes.mayApply(
                request.getMessageAttributesMap(), request.getDelaySeconds(), queue.isFifo());
        return extendedQueues
                .of(call, queue, extendable)
                .thenCompose(extensions -> validator
                        .of(call.account(), request, queue.isFifo(), extensions)
                        .compose(message -> send(call, queue, id, message)));
    }

    private CompletableFuture<SendMessageResponse> send(
            ApiCall call, LocatedResource queue, CallId id, ValidatedMessage message) {
        return new SendCommands(routing, call, queue, id)
                .execute(List.of(message), false)
                .thenApply(replies -> {
                    Stored stored = stored(queue, QueueRouting.expect(Reply.class, replies.get(0), queue.name()));
                    return SendMessageResponse.newBuilder()
                            .setMessageId(stored.id())
                            .setMd5OfMessageBody(message.bodyMd5())
                            .setMd5OfMessageAttributes(message.attributesMd5())
                            .setMd5OfMessageSystemAttributes(message.systemMd5())
                            .setSequenceNumber(stored.sequenceNumber())
                            .setReplayed(stored.replayed())
                            .build();
                });
    }

    public CompletableFuture<SendMessageBatchResponse> sendBatch(ApiCall call, SendMessageBatchRequest request) {
        return routing.locate(call, request.getQueueUrl()).thenCompose(queue -> {
            List<SendMessageBatchRequestEntry> entries = request.getEntriesList();
            ApiError error = problem(call, entries, queue.isFifo());
            if (error != null) {
                return ApiFailure.future(error);
            }

            boolean extendable = entries.stream()
                    .anyMatch(entry -> ExtensionAttributes.mayApply(
                            entry.getMessageAttributesMap(), entry.getDelaySeconds(), queue.isFifo()));
            return ids.of(call, request.getRequestId(), ApiOperation.SEND_MESSAGE_BATCH, queue.name())
                    .compose(id -> extendedQueues
                            .of(call, queue, extendable)
                            .thenCompose(extensions -> extendedQueues
                                    .target(call, queue, entries)
                                    .thenCompose(target -> sendBatch(call, queue, id, request, extensions, target))));
        });
    }

    private static @Nullable ApiError problem(ApiCall call, List<SendMessageBatchRequestEntry> entries, boolean fifo) {
        ApiError error = Batches.problem(call, entries, SendMessageBatchRequestEntry::getId, ENTRY_TYPE);
        if (error == null && fifo) {
            // The whole call fails and not only the entry (AWS-validated behaviour).
            error = entries.stream().anyMatch(entry -> entry.getMessageGroupId().isEmpty())
                    ? QueueErrors.groupInBatch()
                    : null;
        }
        return error == null ? Batches.tooLong(entries) : error;
    }

    /** What a sender learns about its message, or about the schedule that will send it. */
    private record Stored(String id, String sequenceNumber, boolean replayed) {}

    private Stored stored(LocatedResource queue, Reply reply) {
        if (reply instanceof QueueReply.Scheduled scheduled) {
            return new Stored(scheduled.id(), "", false);
        }
        QueueReply.SentOne one = (QueueReply.SentOne) reply;
        return new Stored(
                routing.messageIds().of(queue.id(), one.sequence()),
                queue.isFifo() ? routing.messageIds().sequenceNumber(queue.id(), one.sequence()) : "",
                one.replayed());
    }

    private CompletableFuture<SendMessageBatchResponse> sendBatch(
            ApiCall call,
            LocatedResource queue,
            CallId id,
            SendMessageBatchRequest request,
            Optional<ExtendedQueues.Extensions> extensions,
            CopyTerms.Target target) {
        List<SendMessageBatchRequestEntry> entries = request.getEntriesList();
        boolean stopsGroups = queue.isFifo() && request.getStopGroupAtFailure();
        SendMessageBatchResponse.Builder response =
                SendMessageBatchResponse.newBuilder().setMaxEntries(Limits.BATCH_ENTRIES_MAX);
        List<String> names = new ArrayList<>(entries.size());
        List<ValidatedMessage> good = new ArrayList<>(entries.size());
        Set<String> stopped = new HashSet<>();
        for (int i = 0; i < entries.size(); i++) {
            SendMessageBatchRequestEntry entry = entries.get(i);
            String name = entry.getId();
            String group = entry.getMessageGroupId();
            Validated<ValidatedMessage> result = validator
                    .of(call.account(), entry, i + 1, queue.isFifo(), extensions)
                    .then(message -> CopyTerms.apply(entry, message, target));
            if (stopsGroups && stopped.contains(group)) {
                response.addFailed(BatchRules.failed(name, QueueErrors.invalid(BatchRules.EARLIER_ENTRY_FAILED)));
            } else if (result instanceof Validated.Good<ValidatedMessage> message) {
                names.add(name);
                good.add(message.value());
            } else if (result instanceof Validated.Bad<ValidatedMessage> bad) {
                response.addFailed(BatchRules.failed(name, bad.error()));
                stopped.add(group);
            }
        }
        return new SendCommands(routing, call, queue, id)
                .execute(good, stopsGroups)
                .thenApply(replies -> {
                    for (int i = 0; i < names.size(); i++) {
                        write(response, queue, names.get(i), good.get(i), replies.get(i));
                    }
                    return response.build();
                });
    }

    private void write(
            SendMessageBatchResponse.Builder response,
            LocatedResource queue,
            String name,
            ValidatedMessage message,
            Reply reply) {
        if (reply instanceof Reply.Rejected rejected) {
            ApiError error = rejected.code() == RejectionCode.MESSAGE_TOO_LONG
                    ? QueueErrors.entryTooLong(rejected.detail())
                    : QueueErrors.rejected(rejected, queue.name());
            response.addFailed(BatchRules.failed(name, error));
            return;
        }
        Stored stored = stored(queue, reply);
        response.addSuccessful(SendMessageBatchResultEntry.newBuilder()
                .setId(name)
                .setMessageId(stored.id())
                .setMd5OfMessageBody(message.bodyMd5())
                .setMd5OfMessageAttributes(message.attributesMd5())
                .setMd5OfMessageSystemAttributes(message.systemMd5())
                .setSequenceNumber(stored.sequenceNumber())
                .setReplayed(stored.replayed()));
    }
}
