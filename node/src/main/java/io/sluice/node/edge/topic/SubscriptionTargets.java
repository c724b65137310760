package io.sluice.node.edge.topic;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.model.Format;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.WrittenPolicies;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Checks that a caller may have a topic write to the endpoint and to the dead-letter queue of a subscription. */
record SubscriptionTargets(TopicRouting routing) {
    /** Adds {@link WrittenPolicies#TARGETS_BY_POLICY} to the attributes of a new subscription, if it has any. */
    CompletableFuture<Void> authorize(
            ApiCall call, ResourceName topic, Subscriber subscriber, SortedMap<String, String> attributes) {
        List<ResourceName> targets = targets(new SubscriptionVersion(1, subscriber, attributes, 0, 0))
                .toList();
        return Futures.map(targets, target -> byPolicy(call, topic, target)).thenAccept(found -> {
            List<String> arns = found.stream().flatMap(Optional::stream).toList();
            if (!arns.isEmpty()) {
                attributes.put(WrittenPolicies.TARGETS_BY_POLICY, String.join(" ", arns));
            }
        });
    }

    /**
     * Precedes a change of the RedrivePolicy. What is noted about the former dead-letter queue stays, because the
     * change may still fail.
     */
    CompletableFuture<?> authorizeRedrive(
            ApiCall call, LocatedResource topic, SubscriptionVersion before, String redrivePolicy) {
        return Futures.each(
                TopicArns.deadLetterQueue(before.with(WrittenPolicies.REDRIVE, redrivePolicy)).stream()
                        .toList(),
                queue -> byPolicy(call, topic.name(), queue).thenCompose(arn -> {
                    Set<String> arns = new TreeSet<>(arn.stream().toList());
                    // A dead-letter queue that is also the endpoint is decided anew too.
                    targets(before)
                            .filter(target -> !target.equals(queue))
                            .map(routing.arns()::of)
                            .filter(before::needsPolicyAt)
                            .forEach(arns::add);
                    return note(call, topic, before, String.join(" ", arns));
                }));
    }

    private CompletableFuture<?> note(ApiCall call, LocatedResource topic, SubscriptionVersion before, String arns) {
        if (arns.equals(before.attribute(WrittenPolicies.TARGETS_BY_POLICY))) {
            return CompletableFuture.allOf();
        }
        var note = new TopicCommand.ConfigureSubscription(
                topic.id(), before.id(), WrittenPolicies.TARGETS_BY_POLICY, arns);
        return routing.execute(call, topic, RequestId.NONE, note)
                .thenApply(reply -> TopicErrors.expect(Reply.class, reply));
    }

    /** Fails if the caller may not name the target. Completes with its ARN if only its policy allows that. */
    private CompletableFuture<Optional<String>> byPolicy(ApiCall call, ResourceName topic, ResourceName target) {
        return routing.authorizeDelivery(call, topic, target)
                .thenApply(needsPolicy -> needsPolicy && routing.format(TabletId.CATALOG) >= Format.TARGETS_BY_POLICY
                        ? Optional.of(routing.arns().of(target))
                        : Optional.empty());
    }

    private static Stream<ResourceName> targets(SubscriptionVersion subscription) {
        Subscriber subscriber = subscription.subscriber();
        return Stream.concat(
                subscriber.isOutside() ? Stream.empty() : TopicArns.subscribed(subscriber.endpoint()).stream(),
                TopicArns.deadLetterQueue(subscription).stream());
    }
}
