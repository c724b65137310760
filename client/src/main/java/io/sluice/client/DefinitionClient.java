package io.sluice.client;

import io.sluice.api.v1.CheckDefinitionRequest;
import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.CreateTopicRequest;
import io.sluice.api.v1.DefinitionServiceGrpc;
import io.sluice.api.v1.StreamPipe;
import io.sluice.api.v1.SubscribeRequest;
import java.util.List;
import java.util.Map;

/**
 * Asks the cluster whether it would accept a resource, without creating it. Each method throws the {@link
 * SluiceException.Rejected} that the creation would, as far as that does not depend on what exists. Thread-safe.
 */
public final class DefinitionClient {
    private final PromptCalls calls;

    /**
     * A valid definition.
     *
     * @param identifier the ARN; for a subscription, its endpoint as listings show it
     * @param attributes only for comparing: values that mean the same are equal
     */
    public record Valid(String identifier, Map<String, String> attributes) {}

    DefinitionClient(PromptCalls calls) {
        this.calls = calls;
    }

    public Valid checkQueue(String name, Map<String, String> attributes, Map<String, String> tags) {
        return check(request()
                .setQueue(CreateQueueRequest.newBuilder()
                        .setQueueName(name)
                        .putAllAttributes(attributes)
                        .putAllTags(tags)));
    }

    public Valid checkTopic(String name, Map<String, String> attributes, Map<String, String> tags) {
        CreateTopicRequest.Builder topic =
                CreateTopicRequest.newBuilder().setName(name).putAllAttributes(attributes);
        tags.forEach((key, value) -> topic.addTagsBuilder().setKey(key).setValue(value));
        return check(request().setTopic(topic));
    }

    public Valid checkSubscription(String topic, String protocol, String endpoint, Map<String, String> attributes) {
        return check(request()
                .setSubscription(SubscribeRequest.newBuilder()
                        .setTopicArn(topic)
                        .setProtocol(protocol)
                        .setEndpoint(endpoint)
                        .putAllAttributes(attributes)));
    }

    public Valid checkStream(String name, int shards, Map<String, String> tags) {
        return check(request()
                .setStream(CreateStreamRequest.newBuilder()
                        .setStreamName(name)
                        .setShardCount(shards)
                        .putAllTags(tags)));
    }

    public Valid checkPipe(ConsumerGroupClient.Pipe pipe) {
        return check(request()
                .setPipe(StreamPipe.newBuilder()
                        .setPipeName(pipe.name())
                        .setQueueName(pipe.queue())
                        .setFilterPolicy(pipe.filterPolicy())));
    }

    public Valid checkAccessKey(
            String account, String name, List<String> actions, List<String> resources, AccessCredentials chosen) {
        return check(request()
                .setAccessKey(AccessKeyClient.request(account, name, actions, resources)
                        .setKeyId(chosen.keyId())
                        .setSecret(chosen.secret())));
    }

    private static CheckDefinitionRequest.Builder request() {
        return CheckDefinitionRequest.newBuilder();
    }

    private Valid check(CheckDefinitionRequest.Builder request) {
        return calls.await(
                DefinitionServiceGrpc.getCheckDefinitionMethod(),
                request.build(),
                "",
                answer -> new Valid(answer.getIdentifier(), answer.getAttributesMap()));
    }
}
