package io.sluice.node.edge.topic;

import io.sluice.api.v1.CheckDefinitionResponse;
import io.sluice.api.v1.CreateTopicRequest;
import io.sluice.api.v1.SubscribeRequest;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.resource.Names;
import io.sluice.node.api.topic.EndpointRules;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.api.topic.TopicAttributes;
import io.sluice.node.edge.topic.settings.SubscriptionAttributes;
import io.sluice.node.edge.topic.settings.SubscriptionEndpoints;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.WrittenPolicies;
import java.util.SortedMap;

/** Validates topics and subscriptions without creating them. */
public record TopicDefinitions(TopicArns arns, EndpointRules providers) {
    /** Returns the attributes as they would be stored, and the default policy unless there is another. */
    public SortedMap<String, String> check(ApiCall call, CreateTopicRequest request) {
        TopicOperations.checked(request.getTagsList());
        SortedMap<String, String> attributes = WrittenPolicies.withoutTexts(TopicOperations.attributes(call, request));
        attributes.remove(TopicAttributes.POLICY, "");
        attributes.putIfAbsent(
                TopicAttributes.POLICY,
                TopicAttributes.defaultPolicy(
                        arns.complete(call, ResourceKind.TOPIC, request.getName()), call.account()));
        return attributes;
    }

    public CheckDefinitionResponse check(ApiCall call, SubscribeRequest request) {
        Subscriber subscriber = new SubscriptionEndpoints(arns, providers)
                .subscriber(call, request, Names.isFifo(request.getTopicArn()));
        return CheckDefinitionResponse.newBuilder()
                .setIdentifier(SubscriptionEndpoints.shown(subscriber))
                .putAllAttributes(WrittenPolicies.withoutTexts(
                        new SubscriptionAttributes(arns, subscriber).forSubscribe(call, request.getAttributesMap())))
                .build();
    }
}
