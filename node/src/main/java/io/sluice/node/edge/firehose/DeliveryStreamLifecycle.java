package io.sluice.node.edge.firehose;

import com.google.common.primitives.Longs;
import com.google.protobuf.Message;
import io.sluice.api.v1.CreateDeliveryStreamRequest;
import io.sluice.api.v1.CreateDeliveryStreamResponse;
import io.sluice.api.v1.DeleteDeliveryStreamRequest;
import io.sluice.api.v1.DeleteDeliveryStreamResponse;
import io.sluice.api.v1.DeliveryDestination;
import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.api.v1.HttpDestination;
import io.sluice.api.v1.UpdateDestinationRequest;
import io.sluice.api.v1.UpdateDestinationResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.stream.DestinationRules;
import io.sluice.node.api.stream.EndpointKeys;
import io.sluice.node.api.stream.HandlerSettings;
import io.sluice.node.api.stream.ResourceSettings;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.stream.PipeCreation;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.stream.group.HandlerAccess;
import io.sluice.node.edge.stream.shard.PendingDeliveries;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.OwnedPipe;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Creates, updates and deletes delivery streams. Each change is complete when its call returns. */
record DeliveryStreamLifecycle(
        GroupServices services,
        HandlerAccess pipes,
        PipeResources resources,
        DestinationRules destinations,
        SecretSeal seal) {
    private static final int MEGABYTES_PER_SHARD = 10;

    CompletableFuture<CreateDeliveryStreamResponse> create(ApiCall call, CreateDeliveryStreamRequest request) {
        ResourceName name = DeliveryStreams.name(call, request.getDeliveryStreamName());
        DeliveryStreamDescription source = withoutDestination(request);
        DeliveryDestination none = DeliveryDestination.getDefaultInstance();
        return services.routing()
                .permit(call, name)
                .thenApply(allowed -> DestinationUpdates.apply(none, given(request, name, none)))
                .thenCompose(
                        destination -> new SchemaOperations(resources, destinations).withColumns(call, destination))
                .thenApply(destination -> checked(
                        call,
                        name,
                        source.toBuilder().addDestinations(destination).build()))
                .thenCompose(settings -> store(call, name, request, ResourceSettings.encode(settings)))
                .thenApply(done -> CreateDeliveryStreamResponse.newBuilder()
                        .setDeliveryStreamArn(services.routing().arn(name))
                        .build());
    }

    private static DeliveryStreamDescription withoutDestination(CreateDeliveryStreamRequest request) {
        String type = request.getDeliveryStreamType();
        boolean fromStream = type.equals(DeliveryStreams.FROM_STREAM);
        StreamErrors.require(
                fromStream || type.isEmpty() || type.equals(DeliveryStreams.DIRECT_PUT),
                "Sluice does not support " + type + ".");
        StreamErrors.require(
                fromStream == request.hasKinesisStreamSourceConfiguration(),
                "KinesisSourceStreamConfig and the type KinesisStreamAsSource need each other.");
        StreamErrors.require(
                !fromStream || !request.hasDeliveryStreamEncryptionConfigurationInput(),
                "A delivery stream that reads a stream has the encryption of that stream.");
        StreamErrors.require(fromStream || !request.hasStartingPosition(), "Direct puts have no starting position.");
        DeliveryStreamDescription.Builder settings = DeliveryStreamDescription.newBuilder()
                .setDeliveryStreamEncryptionConfiguration(
                        request.hasDeliveryStreamEncryptionConfigurationInput()
                                ? DeliveryStreams.enabled(request.getDeliveryStreamEncryptionConfigurationInput())
                                : DeliveryStreams.UNENCRYPTED);
        if (fromStream) {
            settings.getSourceBuilder()
                    .setKinesisStreamSourceDescription(request.getKinesisStreamSourceConfiguration());
        } else if (request.hasDirectPutSourceConfiguration()) {
            settings.getSourceBuilder().setDirectPutSourceDescription(request.getDirectPutSourceConfiguration());
        }
        return settings.build();
    }

    private CompletableFuture<?> store(
            ApiCall call, ResourceName name, CreateDeliveryStreamRequest request, Bytes settings) {
        if (request.getDryRun()) {
            return CompletableFuture.allOf();
        }
        CallId id = services.routing().id(call, request.getRequestId(), ApiOperation.CREATE_PIPE_RESOURCE, name);
        var creation = new PipeCreation(
                services, call, id, name, name.name(), settings, DeliveryStreams.tags(request.getTagsList()));
        if (!request.hasKinesisStreamSourceConfiguration()) {
            return creation.onOwnStream(
                    1 + (request.getDirectPutSourceConfiguration().getThroughputHintInMBs() - 1) / MEGABYTES_PER_SHARD);
        }
        return resources
                .source(call, request.getKinesisStreamSourceConfiguration().getKinesisStreamArn())
                .thenCompose(stream -> creation.on(
                        stream, request.hasStartingPosition() ? request.getStartingPosition() : PipeCreation.LATEST));
    }

    CompletableFuture<UpdateDestinationResponse> update(ApiCall call, UpdateDestinationRequest request) {
        return resources
                .find(call, DeliveryStreams.name(call, request.getDeliveryStreamName()))
                .thenCompose(found -> mayRead(call, found).thenCompose(allowed -> update(call, found, request)))
                .thenApply(done -> UpdateDestinationResponse.getDefaultInstance());
    }

    private CompletableFuture<Reply> update(ApiCall call, OwnedPipe found, UpdateDestinationRequest request) {
        StreamErrors.require(
                request.getDestinationId().equals(DestinationUpdates.ID),
                "Destination Id " + request.getDestinationId() + " not found");
        DeliveryStreamDescription before = DeliveryStreams.settings(found);
        DeliveryDestination stored = before.getDestinations(0);
        DeliveryDestination changed = DestinationUpdates.apply(
                request.getReplace() ? DeliveryDestination.getDefaultInstance() : stored,
                given(request, found.id(), stored));
        // The rules compare the version, so that the retry of an update gets its first reply.
        long version = Objects.requireNonNullElse(Longs.tryParse(request.getCurrentDeliveryStreamVersionId()), 0L);
        return new SchemaOperations(resources, destinations)
                .withColumns(call, changed)
                .thenApply(destination -> checked(
                        call,
                        found.id(),
                        before.toBuilder().setDestinations(0, destination).build()))
                .thenCompose(settings ->
                        resources.updateAndTakeOver(call, found, request.getRequestId(), version, settings));
    }

    /** Whoever chooses where a stream's records go can read them. */
    private CompletableFuture<?> mayRead(ApiCall call, OwnedPipe found) {
        return found.pipe().ownsSource()
                ? CompletableFuture.allOf()
                : resources.source(call, resources.streamOf(found).getStreamArn());
    }

    private Message given(Message request, ResourceName name, DeliveryDestination stored) {
        Message given = DestinationUpdates.givenIn(request);
        return given instanceof HttpDestination http
                ? new EndpointKeys(seal, name)
                        .sealed(
                                http,
                                stored.getHttpEndpointDestinationDescription().getEndpointConfiguration(),
                                services.routing().catalogFormat())
                : given;
    }

    private DeliveryStreamDescription checked(ApiCall call, ResourceName name, DeliveryStreamDescription settings) {
        DeliveryDestination destination = settings.getDestinations(0);
        if (destination.hasHttpEndpointDestinationDescription()) {
            pipes.requireHandlerPermission(call);
            HandlerSettings.checkUrl(
                    StoredSecrets.shownUrl(destination
                            .getHttpEndpointDestinationDescription()
                            .getEndpointConfiguration()
                            .getUrl()),
                    pipes.allowedUrl());
        }
        destinations.checkDeliveryStream(name, settings, services.routing().catalogFormat());
        return settings;
    }

    CompletableFuture<DeleteDeliveryStreamResponse> delete(ApiCall call, DeleteDeliveryStreamRequest request) {
        ResourceName name = DeliveryStreams.name(call, request.getDeliveryStreamName());
        PendingDeliveries pending = new PendingDeliveries(services.parts(), resources);
        return resources
                .delete(
                        call,
                        name,
                        request.getRequestId(),
                        () -> pending.finishDelivery(call, name, request.getAllowForceDelete()))
                .thenApply(done -> DeleteDeliveryStreamResponse.getDefaultInstance());
    }
}
