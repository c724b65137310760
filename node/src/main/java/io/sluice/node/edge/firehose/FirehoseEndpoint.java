package io.sluice.node.edge.firehose;

import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.FirehoseServiceGrpc;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.api.stream.DestinationRules;
import io.sluice.node.edge.resource.ServiceBinder;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.stream.StreamEndpoint;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.stream.group.HandlerAccess;
import io.sluice.node.edge.wire.ModelBinder;
import io.sluice.node.edge.wire.shape.ServiceModel;
import io.sluice.node.model.ResourceKind;
import java.util.function.Supplier;

/** Serves {@code FirehoseService}. */
public record FirehoseEndpoint(
        StreamEndpoint streams,
        GroupServices services,
        HandlerAccess pipes,
        DestinationRules destinations,
        SecretSeal seal,
        Supplier<ServiceModel> model)
        implements ServiceEndpoint {
    @Override
    public ServerServiceDefinition bindService() {
        ServiceBinder service =
                services.parts().binder(FirehoseServiceGrpc.getServiceDescriptor(), ResourceKind.DELIVERY_STREAM);
        ModelBinder ofAws = new ModelBinder(service, model);
        var lifecycle = new DeliveryStreamLifecycle(services, pipes, streams.resources(), destinations, seal);
        var directory = new DeliveryStreams(streams.resources(), pipes);
        var puts = new DirectPuts(streams.resources(), streams.puts());
        var schemas = new SchemaOperations(streams.resources(), destinations);
        ofAws.unary(FirehoseServiceGrpc.getCreateDeliveryStreamMethod(), lifecycle::create);
        ofAws.unary(FirehoseServiceGrpc.getUpdateDestinationMethod(), lifecycle::update);
        ofAws.unary(FirehoseServiceGrpc.getDeleteDeliveryStreamMethod(), lifecycle::delete);
        ofAws.unary(FirehoseServiceGrpc.getDescribeDeliveryStreamMethod(), directory::describe);
        ofAws.unary(FirehoseServiceGrpc.getListDeliveryStreamsMethod(), directory::list);
        ofAws.unary(FirehoseServiceGrpc.getTagDeliveryStreamMethod(), directory::tag);
        ofAws.unary(FirehoseServiceGrpc.getUntagDeliveryStreamMethod(), directory::untag);
        ofAws.unary(FirehoseServiceGrpc.getListTagsForDeliveryStreamMethod(), directory::listTags);
        ofAws.unary(FirehoseServiceGrpc.getStartDeliveryStreamEncryptionMethod(), directory::startEncryption);
        ofAws.unary(FirehoseServiceGrpc.getStopDeliveryStreamEncryptionMethod(), directory::stopEncryption);
        ofAws.unary(FirehoseServiceGrpc.getPutRecordMethod(), puts::put);
        ofAws.unary(FirehoseServiceGrpc.getPutRecordBatchMethod(), puts::putAll);
        service.unary(FirehoseServiceGrpc.getSetDeliveryStreamPausedMethod(), directory::setPaused);
        service.unary(FirehoseServiceGrpc.getPutSchemaMethod(), schemas::put);
        service.unary(FirehoseServiceGrpc.getListSchemasMethod(), (call, request) -> schemas.list(call));
        return service.build();
    }
}
