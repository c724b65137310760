package io.sluice.node.edge.queue.message;

import io.sluice.api.v1.ChangeMessageVisibilityBatchRequest;
import io.sluice.api.v1.ChangeMessageVisibilityBatchRequestEntry;
import io.sluice.api.v1.ChangeMessageVisibilityBatchResponse;
import io.sluice.api.v1.ChangeMessageVisibilityBatchResultEntry;
import io.sluice.api.v1.ChangeMessageVisibilityRequest;
import io.sluice.api.v1.ChangeMessageVisibilityResponse;
import io.sluice.api.v1.DeleteMessageBatchRequest;
import io.sluice.api.v1.DeleteMessageBatchRequestEntry;
import io.sluice.api.v1.DeleteMessageBatchResponse;
import io.sluice.api.v1.DeleteMessageBatchResultEntry;
import io.sluice.api.v1.DeleteMessageRequest;
import io.sluice.api.v1.DeleteMessageResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.queue.VisibilityPurpose;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Deletes received messages and changes their visibility timeout, one at a time or in batches. */
public final class SettleOperations {
    private static final String DELETE_ENTRY = "DeleteMessageBatchRequestEntry";
    private static final String VISIBILITY_ENTRY = "ChangeMessageVisibilityBatchRequestEntry";

    private final QueueRouting routing;
    private final CallIds ids;
    private final Receipts receipts;

    public SettleOperations(QueueRouting routing, CallIds ids, Receipts receipts) {
        this.routing = routing;
        this.ids = ids;
        this.receipts = receipts;
    }

    /** The queue and the identity of a call on it. */
    private record Begun(LocatedResource queue, CallId id) {}

    private CompletableFuture<Begun> begin(ApiCall call, String queueUrl, String requestId, ApiOperation operation) {
        return routing.locate(call, queueUrl).thenCompose(queue -> {
            ApiError error = receipts.unready();
            return error != null
                    ? ApiFailure.future(error)
                    : ids.of(call, requestId, operation, queue.name())
                            .then(id -> Validated.good(new Begun(queue, id)))
                            .compose(CompletableFuture::completedFuture);
        });
    }

    public CompletableFuture<DeleteMessageResponse> delete(ApiCall call, DeleteMessageRequest request) {
        return begin(call, request.getQueueUrl(), request.getRequestId(), ApiOperation.DELETE_MESSAGE)
                .thenCompose(begun -> {
                    SettleBatch batch = new SettleBatch(begun.queue(), receipts);
                    batch.add("", request.getReceiptHandle());
                    return delete(call, begun, batch);
                })
                .thenApply(batch -> {
                    batch.check();
                    return DeleteMessageResponse.getDefaultInstance();
                });
    }

    public CompletableFuture<DeleteMessageBatchResponse> deleteBatch(ApiCall call, DeleteMessageBatchRequest request) {
        return begin(call, request.getQueueUrl(), request.getRequestId(), ApiOperation.DELETE_MESSAGE_BATCH)
                .thenCompose(begun -> {
                    ApiError error = Batches.problem(
                            call, request.getEntriesList(), DeleteMessageBatchRequestEntry::getId, DELETE_ENTRY);
                    if (error != null) {
                        return ApiFailure.<SettleBatch>future(error);
                    }
                    SettleBatch batch = new SettleBatch(begun.queue(), receipts);
                    for (DeleteMessageBatchRequestEntry entry : request.getEntriesList()) {
                        batch.add(entry.getId(), entry.getReceiptHandle());
                    }
                    return delete(call, begun, batch);
                })
                .thenApply(SettleOperations::deleted);
    }

    private CompletableFuture<SettleBatch> delete(ApiCall call, Begun begun, SettleBatch batch) {
        if (batch.isEmpty()) {
            return CompletableFuture.completedFuture(batch);
        }
        return routing.execute(call, begun.queue(), begun.id().only(), batch.deletion(false))
                .thenApply(batch::deleted);
    }

    private static DeleteMessageBatchResponse deleted(SettleBatch batch) {
        DeleteMessageBatchResponse.Builder response = DeleteMessageBatchResponse.newBuilder();
        for (String id : batch.succeeded()) {
            response.addSuccessful(DeleteMessageBatchResultEntry.newBuilder().setId(id));
        }
        return response.addAllFailed(batch.failed()).build();
    }

    public CompletableFuture<ChangeMessageVisibilityResponse> hide(
            ApiCall call, ChangeMessageVisibilityRequest request) {
        return begin(call, request.getQueueUrl(), request.getRequestId(), ApiOperation.CHANGE_MESSAGE_VISIBILITY)
                .thenCompose(begun -> {
                    ApiError error = problem(request);
                    if (error != null) {
                        return ApiFailure.<SettleBatch>future(error);
                    }
                    SettleBatch batch = new SettleBatch(begun.queue(), receipts);
                    batch.add("", request.getReceiptHandle(), request.getVisibilityTimeout());
                    return hide(
                            call,
                            begun,
                            batch,
                            request.getReason(),
                            request.getReject() ? VisibilityPurpose.REJECT : VisibilityPurpose.SET);
                })
                .thenApply(batch -> {
                    batch.check();
                    return ChangeMessageVisibilityResponse.getDefaultInstance();
                });
    }

    private static @Nullable ApiError problem(ChangeMessageVisibilityRequest request) {
        if (request.getReceiptHandle().isEmpty()) {
            return QueueErrors.missing("ReceiptHandle");
        }
        ApiError error = request.hasVisibilityTimeout()
                ? MessageParameters.hiding(request.getVisibilityTimeout())
                : QueueErrors.missing("VisibilityTimeout");
        return error == null ? TraceOperations.reason(request.getReason()) : error;
    }

    public CompletableFuture<ChangeMessageVisibilityBatchResponse> hideBatch(
            ApiCall call, ChangeMessageVisibilityBatchRequest request) {
        return begin(call, request.getQueueUrl(), request.getRequestId(), ApiOperation.CHANGE_MESSAGE_VISIBILITY_BATCH)
                .thenCompose(begun -> {
                    ApiError error = Batches.problem(
                            call,
                            request.getEntriesList(),
                            ChangeMessageVisibilityBatchRequestEntry::getId,
                            VISIBILITY_ENTRY);
                    if (error == null) {
                        error = TraceOperations.reason(request.getReason());
                    }
                    if (error != null) {
                        return ApiFailure.<SettleBatch>future(error);
                    }
                    SettleBatch batch = new SettleBatch(begun.queue(), receipts);
                    for (int i = 0; i < request.getEntriesCount(); i++) {
                        add(batch, request.getEntries(i), i + 1);
                    }
                    return hide(call, begun, batch, request.getReason(), VisibilityPurpose.SET);
                })
                .thenApply(batch -> hidden(batch.withCodesOfBatches()));
    }

    /** AWS's model declares the timeout optional, but there is no sensible default, so it is required. */
    private static void add(SettleBatch batch, ChangeMessageVisibilityBatchRequestEntry entry, int number) {
        ApiError error = entry.hasVisibilityTimeout()
                ? MessageParameters.hiding(entry.getVisibilityTimeout())
                : QueueErrors.missing(VISIBILITY_ENTRY + "." + number + ".VisibilityTimeout");
        if (error != null) {
            batch.fail(entry.getId(), error);
        } else {
            batch.add(entry.getId(), entry.getReceiptHandle(), entry.getVisibilityTimeout());
        }
    }

    private CompletableFuture<SettleBatch> hide(
            ApiCall call, Begun begun, SettleBatch batch, String reason, VisibilityPurpose purpose) {
        if (batch.isEmpty()) {
            return CompletableFuture.completedFuture(batch);
        }
        return routing.execute(call, begun.queue(), begun.id().only(), batch.hiding(false, reason, purpose))
                .thenApply(batch::hidden);
    }

    private static ChangeMessageVisibilityBatchResponse hidden(SettleBatch batch) {
        ChangeMessageVisibilityBatchResponse.Builder response = ChangeMessageVisibilityBatchResponse.newBuilder();
        for (String id : batch.succeeded()) {
            response.addSuccessful(
                    ChangeMessageVisibilityBatchResultEntry.newBuilder().setId(id));
        }
        return response.addAllFailed(batch.failed()).build();
    }
}
