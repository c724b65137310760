package io.sluice.client;

import io.sluice.api.v1.CheckDefinitionRequest;
import io.sluice.api.v1.CheckDefinitionResponse;
import io.sluice.api.v1.CreateAccessKeyRequest;
import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.CreateTopicRequest;
import io.sluice.api.v1.DefinitionServiceGrpc;
import io.sluice.api.v1.SubscribeRequest;
import java.util.Map;

/**
 * Asks the cluster whether it would accept a resource, without creating it. Each method throws the {@link
 * SluiceException.Rejected} that the creation would, as far as that does not depend on what exists. Thread-safe.
 */
public final class DefinitionClient {
    private final ServiceClient services;

    DefinitionClient(ServiceClient services) {
        this.services = services;
    }

    public CheckDefinitionResponse checkQueue(String name, Map<String, String> attributes, Map<String, String> tags) {
        return check(request()
                .setQueue(CreateQueueRequest.newBuilder()
                        .setQueueName(name)
                        .putAllAttributes(attributes)
                        .putAllTags(tags)));
    }

    public CheckDefinitionResponse checkTopic(String name, Map<String, String> attributes, Map<String, String> tags) {
        CreateTopicRequest.Builder topic =
                CreateTopicRequest.newBuilder().setName(name).putAllAttributes(attributes);
        tags.forEach((key, value) -> topic.addTagsBuilder().setKey(key).setValue(value));
        return check(request().setTopic(topic));
    }

    public CheckDefinitionResponse checkSubscription(
            String topic, String protocol, String endpoint, Map<String, String> attributes) {
        return check(request()
                .setSubscription(SubscribeRequest.newBuilder()
                        .setTopicArn(topic)
                        .setProtocol(protocol)
                        .setEndpoint(endpoint)
                        .putAllAttributes(attributes)));
    }

    public CheckDefinitionResponse checkStream(String name, int shards, Map<String, String> tags) {
        return check(request()
                .setStream(CreateStreamRequest.newBuilder()
                        .setStreamName(name)
                        .setShardCount(shards)
                        .putAllTags(tags)));
    }

    public CheckDefinitionResponse checkAccessKey(CreateAccessKeyRequest key) {
        return check(request().setAccessKey(key));
    }

    private static CheckDefinitionRequest.Builder request() {
        return CheckDefinitionRequest.newBuilder();
    }

    private CheckDefinitionResponse check(CheckDefinitionRequest.Builder request) {
        return services.call(DefinitionServiceGrpc.getCheckDefinitionMethod(), request.build());
    }
}
