package io.sluice.node.edge.topic;

import io.sluice.node.command.Bytes;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.DeliveryItem;
import io.sluice.node.command.JournalBatch;
import io.sluice.node.command.SubscriptionVersion;
import io.sluice.node.command.TopicReply;
import io.sluice.node.command.TopicSettings;
import io.sluice.node.edge.access.Action;
import io.sluice.node.edge.access.Caller;
import io.sluice.node.edge.access.Identity;
import io.sluice.node.edge.access.Policy;
import io.sluice.node.edge.access.PolicyEvaluator;
import io.sluice.node.edge.access.RequestContext;
import io.sluice.node.edge.access.Scope;
import io.sluice.node.edge.resource.Arn;
import io.sluice.node.edge.resource.LocatedResource;
import io.sluice.node.edge.resource.MessageIds;
import io.sluice.node.edge.resource.Names;
import io.sluice.node.edge.resource.Payloads;
import io.sluice.node.edge.resource.PolicyCache;
import io.sluice.node.edge.topic.filter.Field;
import io.sluice.node.edge.topic.filter.FilterPolicy;
import io.sluice.node.leader.topic.Fanout;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.record.v1.NotificationRecord;
import io.sluice.record.v1.PayloadRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Filters and signs the messages of a topic. Each is parsed and signed at most once, for all subscriptions. */
public final class TopicFanout implements Fanout {
    /** A message of a queue has no more. */
    private static final int RAW_ATTRIBUTES_MAX = 10;

    private static final Action SEND = Action.of(ResourceKind.QUEUE, "SendMessage");

    private final Parts parts;
    private final ResourceId topic;
    private final TopicSettings settings;
    private final String arn;
    private final String baseUrl;
    private final List<Route> routes = new ArrayList<>();
    private final List<Options> options = new ArrayList<>();

    /**
     * What the topics of a node share.
     *
     * @param queuePolicies empty in development mode, which checks no policies
     */
    public record Parts(
            String region,
            String publicUrl,
            EnvelopeSigner signer,
            Optional<PolicyCache> queuePolicies,
            LongSupplier clockMillis) {}

    private record Options(@Nullable FilterPolicy filter, boolean filtersBody, boolean raw) {}

    private TopicFanout(Parts parts, ResourceId topic, TopicReply.Routes read) {
        this.parts = parts;
        this.topic = topic;
        this.settings = read.settings();
        this.baseUrl = parts.publicUrl().replaceFirst("/$", "");
        TopicArns arns = new TopicArns(parts.region());
        ResourceName name = new ResourceName(ResourceKind.TOPIC, settings.account(), settings.name());
        this.arn = arns.of(name);
        read.subscriptions().forEach(version -> addRoute(version, arns.ofSubscription(name, topic, version.id())));
    }

    public static Fanout.Factory factory(Parts parts) {
        return (topic, routes) -> new TopicFanout(parts, topic, routes);
    }

    private void addRoute(SubscriptionVersion version, String subscriptionArn) {
        ResourceName queue = TopicArns.queue(version.subscriber().endpoint()).orElseThrow();
        boolean raw = !version.attribute(SubscriptionAttributes.RAW).isEmpty();
        boolean filtersBody = !version.attribute(SubscriptionAttributes.SCOPE).isEmpty();
        boolean grouped = !settings.isFifo() || Names.isFifo(queue.name());
        String filter = version.attribute(SubscriptionVersion.FILTER_POLICY);
        Bytes suffix = Payloads.suffix(NotificationRecord.newBuilder()
                .setUnsubscribeUrl(raw ? "" : baseUrl + "/?Action=Unsubscribe&SubscriptionArn=" + subscriptionArn)
                .setUngrouped(!grouped)
                .build());
        routes.add(new Route(
                routes.size(), version, queue, SubscriptionAttributes.deadLetterQueue(version), suffix, grouped));
        options.add(new Options(filter.isEmpty() ? null : FilterPolicy.parse(filter), filtersBody, raw));
    }

    @Override
    public List<Route> routes() {
        return routes;
    }

    @Override
    public Match match(JournalBatch message, List<Route> candidates) {
        PayloadRecord payload = Payloads.open(message.records());
        Map<Boolean, Optional<Field>> parsed = new HashMap<>();
        List<Route> deliverable = new ArrayList<>();
        List<Route> undeliverable = new ArrayList<>();
        boolean enveloped = false;
        for (Route route : candidates) {
            Options wanted = options.get(route.index());
            FilterPolicy filter = wanted.filter();
            if (filter == null
                    || parsed.computeIfAbsent(wanted.filtersBody(), body -> parse(payload, body))
                            .filter(filter::matches)
                            .isPresent()) {
                boolean fits = !wanted.raw() || payload.getAttributesCount() <= RAW_ATTRIBUTES_MAX;
                (fits ? deliverable : undeliverable).add(route);
                enveloped |= !wanted.raw();
            }
        }
        NotificationRecord notification = enveloped
                ? envelopeFields(message, payload)
                : NotificationRecord.newBuilder().setTopicArn(arn).build();
        Bytes delivered = message.records().concat(Payloads.suffix(notification));
        return new Match(
                new DeliveryItem(message.first(), delivered, payload.getGroupId()), deliverable, undeliverable);
    }

    private static Optional<Field> parse(PayloadRecord payload, boolean body) {
        return body
                ? Field.ofBody(payload.getBody().toStringUtf8())
                : Field.ofAttributes(payload.getAttributesList().stream()
                        .map(Payloads::attribute)
                        .toList());
    }

    private NotificationRecord envelopeFields(JournalBatch message, PayloadRecord payload) {
        NotificationRecord.Builder fields = NotificationRecord.newBuilder()
                .setTopicArn(arn)
                .setMessageId(MessageIds.of(topic, message.first()))
                .setSequenceNumber(PublishOperations.sequenceNumber(settings.isFifo(), message.first()))
                .setMillis(message.millis());
        if (!settings.isFifo()
                && settings.attribute(TopicAttributes.SIGN_ENVELOPES).isEmpty()) {
            fields.setSignatureVersion(settings.attributes().getOrDefault(TopicAttributes.SIGNATURE_VERSION, "1"))
                    .setCertificateUrl(baseUrl + EnvelopeSigner.CERTIFICATE_PATH);
            fields.setSignature(parts.signer().sign(payload, fields));
        }
        return fields.build();
    }

    /** A refusal loses messages, so it never rests on a cached policy. */
    @Override
    public CompletableFuture<Boolean> isAllowed(Route route, ResourceName queue, CatalogReply.Placed placed) {
        if (parts.queuePolicies().isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        PolicyCache policies = parts.queuePolicies().get();
        LocatedResource located = LocatedResource.of(queue, placed);
        return policies.of(located)
                .thenCompose(cached -> allows(cached, route, queue)
                        ? CompletableFuture.completedFuture(true)
                        : policies.current(located).thenApply(current -> allows(current, route, queue)));
    }

    private boolean allows(Optional<Policy> policy, Route route, ResourceName queue) {
        if (policy.isEmpty()) {
            return queue.account().equals(settings.account())
                    && queue.account().equals(route.subscription().subscriber().owner());
        }
        Identity service = new Identity(settings.account(), "sns.amazonaws.com", "", Scope.EVERYTHING, false);
        RequestContext send = new RequestContext(
                new Caller(service, Optional.empty(), true),
                SEND,
                Arn.of(parts.region(), queue),
                queue.account(),
                Instant.ofEpochMilli(parts.clockMillis().getAsLong()),
                arn);
        return PolicyEvaluator.allowsService(send, policy.get());
    }
}
