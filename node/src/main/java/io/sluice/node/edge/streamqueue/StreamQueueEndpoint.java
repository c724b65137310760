package io.sluice.node.edge.streamqueue;

import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.ReceiveQueueRecordsRequest;
import io.sluice.api.v1.ReceiveQueueRecordsResponse;
import io.sluice.api.v1.SettleQueueRecordsRequest;
import io.sluice.api.v1.SettleQueueRecordsResponse;
import io.sluice.api.v1.StreamQueueServiceGrpc;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.edge.call.UnaryCalls;
import io.sluice.node.edge.queue.message.Receipts;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.edge.wire.ModelBinder;
import io.sluice.node.edge.wire.shape.ServiceModel;
import io.sluice.node.model.ResourceKind;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves {@code StreamQueueService}.
 *
 * @param routing that of {@code QueueService}, which ends the long polls of both when the node stops
 */
public record StreamQueueEndpoint(
        GroupServices services,
        PipeResources resources,
        QueueRouting routing,
        Receipts receipts,
        Supplier<ServiceModel> model)
        implements ServiceEndpoint {
    @Override
    public ServerServiceDefinition bindService() {
        ModelBinder binder = new ModelBinder(
                services.parts().binder(StreamQueueServiceGrpc.getServiceDescriptor(), ResourceKind.STREAM_QUEUE),
                model);
        StreamQueueLifecycle lifecycle = new StreamQueueLifecycle(services, resources);
        binder.unary(StreamQueueServiceGrpc.getCreateQueueMethod(), lifecycle::create);
        binder.unary(StreamQueueServiceGrpc.getDescribeQueueMethod(), lifecycle::describe);
        binder.unary(StreamQueueServiceGrpc.getListQueuesMethod(), lifecycle::list);
        binder.unary(StreamQueueServiceGrpc.getUpdateQueueMethod(), lifecycle::update);
        binder.unary(StreamQueueServiceGrpc.getDeleteQueueMethod(), lifecycle::delete);
        bindReceive(binder, StreamQueueServiceGrpc.getReceiveQueueRecordsMethod(), BackingQueue.RECORDS);
        bindReceive(binder, StreamQueueServiceGrpc.getReceiveDeadLetterQueueRecordsMethod(), BackingQueue.DEAD_LETTERS);
        binder.unary(
                StreamQueueServiceGrpc.getAcknowledgeQueueRecordsMethod(),
                settling(BackingQueue.RECORDS, RecordSettlement::acknowledge));
        binder.unary(
                StreamQueueServiceGrpc.getUpdateQueueRecordsVisibilityMethod(),
                settling(BackingQueue.RECORDS, RecordSettlement::changeVisibility));
        binder.unary(
                StreamQueueServiceGrpc.getAcknowledgeDeadLetterQueueRecordsMethod(),
                settling(BackingQueue.DEAD_LETTERS, RecordSettlement::acknowledge));
        binder.unary(
                StreamQueueServiceGrpc.getUpdateDeadLetterQueueRecordsVisibilityMethod(),
                settling(BackingQueue.DEAD_LETTERS, RecordSettlement::changeVisibility));
        binder.unary(
                StreamQueueServiceGrpc.getRestoreDeadLetterQueueRecordsMethod(),
                settling(BackingQueue.DEAD_LETTERS, RecordSettlement::restore));
        return binder.service().build();
    }

    private void bindReceive(
            ModelBinder binder,
            MethodDescriptor<ReceiveQueueRecordsRequest, ReceiveQueueRecordsResponse> method,
            BackingQueue backing) {
        binder.service()
                .unary(
                        method,
                        request -> services.parts().times().deadlineNanos(RecordReceive.waitMillis(request)),
                        binder.checked(
                                method,
                                (call, request) -> open(call, request.getQueueArn(), backing)
                                        .thenCompose(target -> new RecordReceive(target, request).run())));
    }

    private UnaryCalls.Operation<SettleQueueRecordsRequest, SettleQueueRecordsResponse> settling(
            BackingQueue backing, Function<RecordSettlement, CompletableFuture<SettleQueueRecordsResponse>> step) {
        return (call, request) -> open(call, request.getQueueArn(), backing)
                .thenCompose(target -> step.apply(new RecordSettlement(target, request)));
    }

    private CompletableFuture<QueueCall> open(ApiCall call, String arn, BackingQueue backing) {
        ApiError unready = receipts.unready();
        if (unready != null) {
            return ApiFailure.future(unready);
        }
        return resources
                .findNearby(call, resources.name(ResourceKind.STREAM_QUEUE, arn))
                .thenCompose(owned -> backing.locate(routing, call, owned.id()).thenApply(queue -> {
                    call.concerns(queue.tablet());
                    return new QueueCall(services, routing, receipts, call, owned, backing, queue);
                }));
    }
}
