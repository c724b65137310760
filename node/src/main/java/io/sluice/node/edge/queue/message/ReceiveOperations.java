package io.sluice.node.edge.queue.message;

import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.api.v1.ReceiveMessageResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.queue.ReadableMessages;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.queue.ThrottleReason;
import io.sluice.node.model.queue.WaitMode;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Receives messages, with or without a long poll. */
public final class ReceiveOperations {
    private static final long MILLIS_PER_SECOND = 1000;

    private final QueueRouting routing;
    private final CallIds ids;
    private final Receipts receipts;
    private final MessageView.Maker views;
    private final OmittedPayloads payloads;

    public ReceiveOperations(QueueRouting routing, CallIds ids, Receipts receipts, MessageView.Maker views) {
        this.routing = routing;
        this.ids = ids;
        this.receipts = receipts;
        this.views = views;
        this.payloads = new OmittedPayloads(routing);
    }

    /** Upper bound of a receive's wait time: its own, or the longest that a queue can have. */
    public static long waitMillisMax(ReceiveMessageRequest request) {
        int seconds = request.hasWaitTimeSeconds() ? request.getWaitTimeSeconds() : MessageParameters.WAIT_SECONDS_MAX;
        return Math.max(0, Math.min(seconds, MessageParameters.WAIT_SECONDS_MAX)) * MILLIS_PER_SECOND;
    }

    public CompletableFuture<ReceiveMessageResponse> receive(ApiCall call, ReceiveMessageRequest request) {
        return routing.locate(call, request.getQueueUrl()).thenCompose(queue -> {
            ApiError error = problem(request);
            if (error != null) {
                return ApiFailure.future(error);
            }
            return ids.of(call, request.getRequestId(), ApiOperation.RECEIVE_MESSAGE, queue.name())
                    .compose(id -> views.view(
                                    request.getMessageSystemAttributeNamesList(),
                                    request.getAttributeNamesList(),
                                    request.getMessageAttributeNamesList())
                            .compose(view -> receive(call, queue, id, request, view)));
        });
    }

    /** Also fails while this node cannot create receipt handles, because it must not lease messages then. */
    private @Nullable ApiError problem(ReceiveMessageRequest request) {
        ApiError error = MessageParameters.problem(request);
        if (error == null) {
            error = TraceOperations.consumer(request.getConsumerName());
        }
        return error == null ? receipts.unready() : error;
    }

    private CompletableFuture<ReceiveMessageResponse> receive(
            ApiCall call, LocatedResource queue, CallId id, ReceiveMessageRequest request, MessageView view) {
        return payloads.admit(call, queue, request.hasMaxNumberOfMessages() ? request.getMaxNumberOfMessages() : 1)
                .thenCompose(messagesMax -> lease(call, queue, id, request, messagesMax))
                .thenCompose(received -> payloads.read(call, queue, received)
                        .thenCompose(messages ->
                                respond(call, queue, id, view.show(queue, messages, List.of()), received.reason())));
    }

    private CompletableFuture<QueueReply.Received> lease(
            ApiCall call, LocatedResource queue, CallId id, ReceiveMessageRequest request, int messagesMax) {
        OptionalLong visibilityMillis = request.hasVisibilityTimeout()
                ? OptionalLong.of(request.getVisibilityTimeout() * MILLIS_PER_SECOND)
                : OptionalLong.empty();
        OptionalLong waitMillis = request.hasWaitTimeSeconds()
                ? OptionalLong.of(request.getWaitTimeSeconds() * MILLIS_PER_SECOND)
                : OptionalLong.empty();
        var command = new QueueCommand.Receive(
                queue.id(),
                messagesMax,
                visibilityMillis,
                patience(request),
                // Standard queues ignore the attempt id.
                queue.isFifo() ? request.getReceiveRequestAttemptId() : "",
                request.getConsumerName());
        return routing.poll(call, queue, id.only(), command, waitMillis)
                .thenApply(reply -> QueueRouting.expect(QueueReply.Received.class, reply, queue.name()));
    }

    private static WaitMode patience(ReceiveMessageRequest request) {
        if (!request.hasWaitTimeSeconds()) {
            return WaitMode.AS_THE_QUEUE;
        }
        return request.getWaitTimeSeconds() > 0 ? WaitMode.LONG : WaitMode.SHORT;
    }

    private CompletableFuture<ReceiveMessageResponse> respond(
            ApiCall call, LocatedResource queue, CallId id, ReadableMessages messages, ThrottleReason reason) {
        ReceiveMessageResponse.Builder response =
                ReceiveMessageResponse.newBuilder().setWithheld(reason.text());
        messages.shown().forEach(one -> response.addMessages(one.message()));
        if (messages.withheld().isEmpty()) {
            return CompletableFuture.completedFuture(response.build());
        }
        // If the report fails, the withheld messages come back after their visibility timeout.
        return routing.execute(call, queue, id.step(1), messages.report(queue)).handle((reported, thrown) -> {
            if (messages.shown().isEmpty() && !call.isGrpc()) {
                throw new ApiFailure(ErrorShape.MESSAGE_UNREADABLE, messages.reason());
            }
            return response.setWithheld(messages.notice()).build();
        });
    }
}
