package io.sluice.node.worker.topic;

import io.sluice.node.api.access.Policy;
import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.filter.FilterPolicy;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.Names;
import io.sluice.node.api.topic.MessageStructure;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.api.topic.TopicAttributes;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.leader.topic.Fanout;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.WrittenPolicies;
import io.sluice.record.v1.NotificationRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The compiled subscriptions of one revision of a topic. */
final class TopicFanout implements Fanout {
    private final SendingTopic topic;
    private final List<Route> routes = new ArrayList<>();
    private final List<OpenedMessage.Options> options = new ArrayList<>();

    TopicFanout(SendingTopic topic, List<SubscriptionVersion> versions) {
        this.topic = topic;
        versions.forEach(version -> addRoute(version, version));
    }

    private void addRoute(SubscriptionVersion version, SubscriptionVersion current) {
        Subscriber subscriber = version.subscriber();
        Optional<ResourceName> resource =
                subscriber.isOutside() ? Optional.empty() : TopicArns.subscribed(subscriber.endpoint());
        boolean raw = !version.attribute(SubscriptionVersion.RAW).isEmpty();
        boolean grouped = !topic.settings().isFifo() || Names.isFifo(subscriber.endpoint());
        boolean signed = !raw
                && !subscriber.protocol().equals(Subscriber.FIREHOSE)
                && !topic.settings().isFifo()
                && (subscriber.isOutside()
                        ? subscriber.isHttp() || subscriber.protocol().equals("email-json")
                        : topic.settings()
                                .attribute(TopicAttributes.SIGN_ENVELOPES)
                                .isEmpty());
        String filter = version.attribute(SubscriptionVersion.FILTER_POLICY);
        boolean hasOwnLinks = !version.attribute(WrittenPolicies.LINK_ORIGIN).isEmpty();
        Bytes suffix = Payloads.suffix(NotificationRecord.newBuilder()
                .setUnsubscribeUrl(
                        raw
                                ? ""
                                : topic.url(
                                        version,
                                        "/?Action=Unsubscribe&SubscriptionArn="
                                                + TopicArns.ofSubscription(topic.arn(), version)))
                .setCertificateUrl(signed && hasOwnLinks ? topic.certificateUrl(version) : "")
                .setUngrouped(!grouped)
                .build());
        routes.add(new Route(routes.size(), version, resource, TopicArns.deadLetterQueue(current), suffix, grouped));
        options.add(new OpenedMessage.Options(
                filter.isEmpty() ? null : FilterPolicy.parse(filter),
                !version.attribute(SubscriptionVersion.FILTER_SCOPE).isEmpty(),
                raw && subscriber.protocol().equals(Subscriber.QUEUE),
                signed,
                MessageStructure.keyOf(subscriber.protocol(), subscriber.endpoint())));
    }

    @Override
    public List<Route> routes() {
        return routes;
    }

    @Override
    public Fanout with(Predicate<SubscriptionVersion> kept, List<SubscriptionVersion> added) {
        TopicFanout changed = new TopicFanout(topic, List.of());
        Map<Long, SubscriptionVersion> current = routes.stream()
                .map(Route::subscription)
                .filter(version -> version.until() == Long.MAX_VALUE)
                .collect(Collectors.toMap(SubscriptionVersion::id, version -> version));
        added.forEach(version -> changed.addRoute(version, current.getOrDefault(version.id(), version)));
        for (Route route : routes) {
            if (kept.test(route.subscription())) {
                changed.routes.add(new Route(
                        changed.routes.size(),
                        route.subscription(),
                        route.resource(),
                        route.deadLetterQueue(),
                        route.suffix(),
                        route.grouped()));
                changed.options.add(options.get(route.index()));
            }
        }
        return changed;
    }

    @Override
    public Fanout.Message open(JournalBatch message, boolean replayed) {
        try {
            return new OpenedMessage(topic, options, message, replayed);
        } catch (UnreadableData e) {
            String id = topic.messageIds().of(topic.id(), message.first());
            topic.parts()
                    .cipher()
                    .failures()
                    .add(topic.id(), topic.settings().name(), "Message " + id + ": " + e.reason());
            Bytes origin = Payloads.suffix(
                    NotificationRecord.newBuilder().setTopicArn(topic.arn()).build());
            return new UnreadableMessage(
                    id,
                    message.millis(),
                    new DeliveryItem(message.first(), message.records().concat(origin), ""),
                    e.reason());
        }
    }

    @Override
    public CompletableFuture<Boolean> isAllowed(Route route, ResourceName resource, CatalogReply.Placed placed) {
        return topic.isAllowed(route.subscription(), resource, placed);
    }

    @Override
    public CompletableFuture<Optional<String>> problemOfPolicy(ResourceName resource, CatalogReply.Placed placed) {
        return topic.parts()
                .queuePolicies()
                .orElseThrow()
                .of(LocatedResource.of(resource, placed))
                .thenApply(policy -> policy.flatMap(Policy::problem));
    }

    @Override
    public CompletableFuture<Optional<String>> refusal(Route route, TabletId home) {
        return topic.parts().refusal(route.subscription().subscriber(), topic.settings(), topic.id(), home);
    }

    @Override
    public boolean signs(Route route) {
        return options.get(route.index()).signed();
    }

    @Override
    public String account() {
        return topic.settings().account();
    }

    @Override
    public boolean isFifo() {
        return topic.settings().isFifo();
    }
}
