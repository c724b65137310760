package io.sluice.node.worker.topic;

import io.sluice.node.api.access.Policy;
import io.sluice.node.api.access.PolicyEvaluator;
import io.sluice.node.api.access.RequestContext;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.api.topic.TopicAttributes;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.edge.resource.PolicyCache;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.model.topic.WrittenPolicies;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A topic as the sender of messages: its links, its signature, and what it may send to. */
record SendingTopic(DeliveryParts parts, ResourceId id, TopicSettings settings) {

    String arn() {
        boolean development = parts.queuePolicies().isEmpty();
        return new TopicArns(
                        development
                                ? settings.attributes().getOrDefault(TopicAttributes.REGION, parts.region())
                                : parts.region())
                .of(settings);
    }

    /** A link for this subscriber. */
    String url(SubscriptionVersion subscription, String path) {
        String origin = subscription.attribute(WrittenPolicies.LINK_ORIGIN);
        return origin.isEmpty() ? publicUrl(path) : origin + path;
    }

    private String publicUrl(String path) {
        return parts.publicUrl().endsWith("/") ? parts.publicUrl() + path.substring(1) : parts.publicUrl() + path;
    }

    String certificateUrl() {
        return parts.certificateUrl().orElseGet(() -> publicUrl(parts.signer().certificatePath()));
    }

    String certificateUrl(SubscriptionVersion subscription) {
        return parts.certificateUrl()
                .orElseGet(() -> url(subscription, parts.signer().certificatePath()));
    }

    String signatureVersion() {
        return settings.attributes().getOrDefault(TopicAttributes.SIGNATURE_VERSION, "1");
    }

    /** A refusal loses messages, so it never rests on a cached policy. */
    CompletableFuture<Boolean> isAllowed(
            SubscriptionVersion subscription, ResourceName queue, CatalogReply.Placed placed) {
        if (parts.queuePolicies().isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }

        PolicyCache policies = parts.queuePolicies().get();
        LocatedResource located = LocatedResource.of(queue, placed);
        return policies.of(located)
                .thenCompose(cached -> allows(cached, subscription, queue)
                        ? CompletableFuture.completedFuture(true)
                        : policies.current(located).thenApply(current -> allows(current, subscription, queue)));
    }

    private boolean allows(Optional<Policy> policy, SubscriptionVersion subscription, ResourceName queue) {
        String targetArn = Arn.of(parts.region(), queue);
        if (policy.isEmpty()) {
            return queue.account().equals(settings.account())
                    && queue.account().equals(subscription.subscriber().owner())
                    && !subscription.needsPolicyAt(targetArn);
        }
        RequestContext send = RequestContext.ofDelivery(
                arn(),
                settings.account(),
                subscription.subscriber().owner(),
                queue,
                targetArn,
                Instant.ofEpochMilli(parts.clockMillis().getAsLong()));
        return PolicyEvaluator.allowsService(send, policy.get());
    }

    MessageIds messageIds() {
        return new MessageIds(parts.router()::idMasks);
    }
}
