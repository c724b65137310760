package io.sluice.node.edge.definition;

import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.CheckDefinitionRequest;
import io.sluice.api.v1.CheckDefinitionResponse;
import io.sluice.api.v1.CreateAccessKeyRequest;
import io.sluice.api.v1.CreatePipeRequest;
import io.sluice.api.v1.DefinitionServiceGrpc;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.topic.EndpointRules;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.edge.keys.AccessKeyOperations;
import io.sluice.node.edge.queue.QueueEndpoint;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.edge.stream.StreamEndpoint;
import io.sluice.node.edge.stream.group.GroupEndpoint;
import io.sluice.node.edge.topic.TopicDefinitions;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import java.util.Map;

/** Serves {@code DefinitionService} with the checks of the operations that create each kind. */
public record DefinitionEndpoint(
        ServiceParts parts, QueueEndpoint queues, GroupEndpoint groups, EndpointRules providers)
        implements ServiceEndpoint {
    @Override
    public ServerServiceDefinition bindService() {
        return ServerServiceDefinition.builder(DefinitionServiceGrpc.getServiceDescriptor())
                .addMethod(
                        DefinitionServiceGrpc.getCheckDefinitionMethod(),
                        parts.local(Action.ofAdministration("CheckDefinition"), this::check))
                .build();
    }

    private CheckDefinitionResponse check(ApiCall call, CheckDefinitionRequest request) {
        if (request.getAllFields().size() != 1) {
            throw new ApiFailure(ErrorShape.VALIDATION, "A request has exactly one definition.");
        }
        TopicDefinitions topics = new TopicDefinitions(new TopicArns(parts.region()), providers);
        if (request.hasQueue()) {
            return valid(
                    call,
                    ResourceKind.QUEUE,
                    request.getQueue().getQueueName(),
                    queues.check(call, request.getQueue()));
        } else if (request.hasTopic()) {
            return valid(
                    call, ResourceKind.TOPIC, request.getTopic().getName(), topics.check(call, request.getTopic()));
        } else if (request.hasStream()) {
            return valid(
                    call,
                    ResourceKind.STREAM,
                    request.getStream().getStreamName(),
                    StreamEndpoint.check(call, request.getStream()));
        } else if (request.hasSubscription()) {
            return topics.check(call, request.getSubscription());
        } else if (request.hasPipe()) {
            groups.check(new ResourceName(ResourceKind.STREAM, call.account(), ""), request.getPipe());
        } else if (request.hasQueuePipe()) {
            CreatePipeRequest pipe = request.getQueuePipe();
            groups.check(
                    new ResourceName(ResourceKind.QUEUE, call.account(), pipe.getSourceQueueName()), pipe.getPipe());
        } else {
            CreateAccessKeyRequest key = request.getAccessKey();
            AccessKeyOperations.checked(key.getAccount().isEmpty() ? call.account() : key.getAccount(), key)
                    .orThrow();
        }
        return CheckDefinitionResponse.getDefaultInstance();
    }

    private CheckDefinitionResponse valid(
            ApiCall call, ResourceKind kind, String name, Map<String, String> attributes) {
        return CheckDefinitionResponse.newBuilder()
                .setIdentifier(Arn.of(parts.region(), new ResourceName(kind, call.account(), name)))
                .putAllAttributes(attributes)
                .build();
    }
}
