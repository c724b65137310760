package io.sluice.node.edge.channel;

import com.google.common.collect.Lists;
import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.ChannelDescription;
import io.sluice.api.v1.ChannelResponse;
import io.sluice.api.v1.ChannelServiceGrpc;
import io.sluice.api.v1.ChannelSummary;
import io.sluice.api.v1.CreateChannelRequest;
import io.sluice.api.v1.DeleteChannelRequest;
import io.sluice.api.v1.DeleteChannelResponse;
import io.sluice.api.v1.ListChannelsRequest;
import io.sluice.api.v1.ListChannelsResponse;
import io.sluice.api.v1.UpdateChannelRequest;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.stream.ChannelDefaults;
import io.sluice.node.api.stream.DestinationRules;
import io.sluice.node.api.stream.ResourceSettings;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.creator.Creators;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.stream.PipeCreation;
import io.sluice.node.edge.stream.StreamTags;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.stream.shard.PendingDeliveries;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.edge.wire.ModelBinder;
import io.sluice.node.edge.wire.shape.ServiceModel;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.OwnedPipe;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Serves {@code ChannelService}. */
public record ChannelEndpoint(
        GroupServices services, PipeResources resources, DestinationRules destinations, Supplier<ServiceModel> model)
        implements ServiceEndpoint {
    private static final ResourceKind KIND = ResourceKind.CHANNEL;

    @Override
    public ServerServiceDefinition bindService() {
        ModelBinder binder =
                new ModelBinder(services.parts().binder(ChannelServiceGrpc.getServiceDescriptor(), KIND), model);
        binder.unary(ChannelServiceGrpc.getCreateChannelMethod(), this::create);
        binder.unary(
                ChannelServiceGrpc.getDescribeChannelMethod(),
                (call, request) -> find(call, request.getChannelArn()).thenApply(this::shown));
        binder.unary(ChannelServiceGrpc.getListChannelsMethod(), this::list);
        binder.unary(ChannelServiceGrpc.getUpdateChannelMethod(), this::update);
        binder.unary(ChannelServiceGrpc.getDeleteChannelMethod(), this::delete);
        return binder.service().build();
    }

    private CompletableFuture<ChannelResponse> create(ApiCall call, CreateChannelRequest request) {
        StreamErrors.require(request.getStreamConfigurationListCount() == 1, "A channel has exactly one stream.");
        StreamErrors.require(request.hasS3DestinationConfiguration(), "A channel needs an S3DestinationConfiguration.");
        ResourceName named = new ResourceName(KIND, call.account(), request.getChannelName());
        CallId callId = services.routing().id(call, request.getRequestId(), ApiOperation.CREATE_PIPE_RESOURCE, named);
        ResourceName id = PipeResources.newId(named, callId);
        ChannelDescription settings = settings(request, id);
        var creation = new PipeCreation(
                services,
                call,
                callId,
                id,
                named.name(),
                ResourceSettings.encode(settings),
                StreamTags.check(request.getTagsMap()));
        return services.routing()
                .permit(call, id)
                .thenRun(() -> destinations.requireBuckets(call.account(), settings))
                .thenCompose(valid -> resources.source(
                        call, request.getStreamConfigurationList(0).getStreamArn()))
                .thenCompose(stream -> creation.on(stream, PipeCreation.LATEST))
                .thenCompose(created -> resources.findPermitted(call, id))
                .thenApply(this::shown);
    }

    private static ChannelDescription settings(CreateChannelRequest request, ResourceName id) {
        ChannelDescription.Builder settings = ChannelDescription.newBuilder()
                .setChannelName(request.getChannelName())
                .setChannelId(id.name())
                .setServiceExecutionRoleArn(request.getServiceExecutionRoleArn())
                .addStreamConfigurationList(request.getStreamConfigurationList(0))
                .setS3DestinationConfiguration(ChannelDefaults.withDefaults(
                        request.getS3DestinationConfiguration(), request.getChannelName(), id.name()));
        settings.getLoggingConfigurationBuilder()
                .getCloudWatchLogsBuilder()
                .setLogGroupName("/aws/kinesis/" + request.getChannelName() + "/" + id.name())
                .setLogStreamName("DestinationDelivery")
                .mergeFrom(request.getLoggingConfiguration().getCloudWatchLogs());
        if (request.hasEncryptionConfiguration()) {
            settings.setEncryptionConfiguration(request.getEncryptionConfiguration());
        }
        return settings.build();
    }

    private CompletableFuture<ChannelResponse> update(ApiCall call, UpdateChannelRequest request) {
        ResourceName id = resources.name(KIND, request.getChannelArn());
        return resources
                .find(call, id)
                .thenCompose(found -> resources.updateAndTakeOver(
                        call,
                        found,
                        request.getRequestId(),
                        found.resource().current().version(),
                        changed(found, request)))
                .thenCompose(updated -> resources.findPermitted(call, id))
                .thenApply(this::shown);
    }

    private ChannelDescription changed(OwnedPipe found, UpdateChannelRequest request) {
        ChannelDescription.Builder settings = stored(found);
        if (request.hasS3DestinationConfiguration()) {
            settings.getS3DestinationConfigurationBuilder()
                    .setDataFreshnessInSeconds(
                            request.getS3DestinationConfiguration().getDataFreshnessInSeconds());
        }
        if (request.hasLoggingConfiguration()) {
            settings.getLoggingConfigurationBuilder()
                    .getCloudWatchLogsBuilder()
                    .clearEnabled()
                    .mergeFrom(request.getLoggingConfiguration().getCloudWatchLogs());
        }
        destinations.checkChannel(settings.build());
        return settings.build();
    }

    private CompletableFuture<DeleteChannelResponse> delete(ApiCall call, DeleteChannelRequest request) {
        ResourceName id = resources.name(KIND, request.getChannelArn());
        PendingDeliveries pending = new PendingDeliveries(services.parts(), resources);
        return resources
                .delete(call, id, request.getRequestId(), () -> pending.finishDelivery(call, id, false))
                .thenApply(done -> DeleteChannelResponse.getDefaultInstance());
    }

    private CompletableFuture<ListChannelsResponse> list(ApiCall call, ListChannelsRequest request) {
        return resources
                .page(call, KIND, request.getStreamFilterList(), request.getMaxResults(), request.getNextToken())
                .thenApply(page -> ListChannelsResponse.newBuilder()
                        .addAllChannelSummaries(Lists.transform(page.resources(), this::summary))
                        .setNextToken(page.nextToken())
                        .build());
    }

    private ChannelSummary summary(OwnedPipe found) {
        return ChannelSummary.newBuilder()
                .setChannelName(found.name())
                .setChannelArn(services.routing().arn(found.id()))
                .setChannelId(found.id().name())
                .setChannelStatus("ACTIVE")
                .setChannelStatusReason(found.pipe().lastError())
                .setChannelCreationTimestamp(found.resource().createdMillis())
                .setChannelDestinationType("S3")
                .addStreams(resources.streamOf(found))
                .build();
    }

    private ChannelResponse shown(OwnedPipe found) {
        ChannelDescription.Builder shown = stored(found)
                .setChannelArn(services.routing().arn(found.id()))
                .setChannelStatus("ACTIVE")
                .setChannelStatusReason(found.pipe().lastError())
                .setCreator(Creators.arn(found.pipe().creator()))
                .setChannelCreationTimestamp(found.resource().createdMillis());
        shown.getStreamConfigurationListBuilder(0)
                .setStreamCreationTimestamp(found.resource().sourceCreatedMillis());
        return ChannelResponse.newBuilder().setChannelDescription(shown).build();
    }

    private CompletableFuture<OwnedPipe> find(ApiCall call, String arn) {
        return resources.find(call, resources.name(KIND, arn));
    }

    private static ChannelDescription.Builder stored(OwnedPipe found) {
        return ResourceSettings.decode(
                ChannelDescription.parser(), found.resource().current())
                .toBuilder();
    }
}
