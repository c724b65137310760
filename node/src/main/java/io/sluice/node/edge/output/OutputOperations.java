package io.sluice.node.edge.output;

import io.sluice.api.v1.DeleteAndSendBatchRequest;
import io.sluice.api.v1.DeleteAndSendBatchResponse;
import io.sluice.api.v1.DeleteAndSendEntry;
import io.sluice.api.v1.DeleteAndSendRequest;
import io.sluice.api.v1.DeleteAndSendResponse;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.resource.BatchRules;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.queue.message.Batches;
import io.sluice.node.edge.queue.message.Receipts;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.ResourceKind;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** DeleteAndSend and DeleteAndSendBatch. */
public final class OutputOperations {
    /** Their permission on the queue of the message. */
    public static final Action DELETE = Action.of(ResourceKind.QUEUE, "DeleteMessage");

    private final QueueRouting routing;
    private final CallIds ids;
    private final Receipts receipts;
    private final OutputChecks checks;

    public OutputOperations(QueueRouting routing, CallIds ids, Receipts receipts, OutputChecks checks) {
        this.routing = routing;
        this.ids = ids;
        this.receipts = receipts;
        this.checks = checks;
    }

    public CompletableFuture<DeleteAndSendResponse> deleteAndSend(ApiCall call, DeleteAndSendRequest request) {
        var entry = DeleteAndSendEntry.newBuilder()
                .setReceiptHandle(request.getReceiptHandle())
                .addAllOutputs(request.getOutputsList())
                .build();
        return run(call, request.getQueueUrl(), request.getRequestId(), List.of(entry))
                .thenApply(outcomes -> {
                    outcomes.getFirst().error().ifPresent(error -> {
                        throw new ApiFailure(error);
                    });
                    return DeleteAndSendResponse.getDefaultInstance();
                });
    }

    public CompletableFuture<DeleteAndSendBatchResponse> deleteAndSendBatch(
            ApiCall call, DeleteAndSendBatchRequest request) {
        ApiError malformed =
                Batches.problem(call, request.getEntriesList(), DeleteAndSendEntry::getId, "DeleteAndSendEntry");
        if (malformed != null) {
            return ApiFailure.future(malformed);
        }
        return run(call, request.getQueueUrl(), request.getRequestId(), request.getEntriesList())
                .thenApply(outcomes -> {
                    DeleteAndSendBatchResponse.Builder response = DeleteAndSendBatchResponse.newBuilder();
                    for (OutputBatch.Outcome outcome : outcomes) {
                        String id = outcome.entry().getId();
                        outcome.error()
                                .ifPresentOrElse(
                                        error -> response.addFailed(BatchRules.failed(id, error)),
                                        () -> response.addSuccessful(id));
                    }
                    return response.build();
                });
    }

    private CompletableFuture<List<OutputBatch.Outcome>> run(
            ApiCall call, String queueUrl, String requestId, List<DeleteAndSendEntry> entries) {
        return routing.locate(call, queueUrl).thenCompose(queue -> {
            CallId id = ids.of(call, requestId, ApiOperation.DELETE_AND_SEND, queue.name())
                    .orThrow();
            OutputBatch batch = new OutputBatch(queue, entries, receipts);
            return checks.command(call, batch, false)
                    .thenCompose(command -> routing.execute(call, queue, id.only(), command))
                    .thenApply(batch::outcomes);
        });
    }
}
