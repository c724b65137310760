package io.sluice.node.edge.topic;

import io.sluice.api.v1.ConfirmSubscriptionRequest;
import io.sluice.api.v1.ConfirmSubscriptionResponse;
import io.sluice.api.v1.GetSubscriptionAttributesRequest;
import io.sluice.api.v1.GetSubscriptionAttributesResponse;
import io.sluice.api.v1.SetSubscriptionAttributesRequest;
import io.sluice.api.v1.SetSubscriptionAttributesResponse;
import io.sluice.api.v1.SubscribeRequest;
import io.sluice.api.v1.SubscribeResponse;
import io.sluice.api.v1.UnsubscribeRequest;
import io.sluice.api.v1.UnsubscribeResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.secret.UrlSecrets;
import io.sluice.node.api.topic.PlatformArn;
import io.sluice.node.api.topic.SubscriptionSecrets;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.api.topic.TopicAttributes;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.creator.Creators;
import io.sluice.node.edge.topic.settings.SubscriptionAttributes;
import io.sluice.node.edge.topic.settings.SubscriptionEndpoints;
import io.sluice.node.edge.topic.settings.SubscriptionView;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.WrittenPolicies;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Makes, confirms, shows, changes and ends subscriptions. */
record SubscriptionOperations(
        TopicRouting routing,
        SubscriptionEndpoints endpoints,
        SecretSeal seal,
        LongSupplier clockMillis,
        boolean showAddedAttributes) {
    private static final int UNCHECKED_CHARS_MAX = 8_192;

    CompletableFuture<SubscribeResponse> subscribe(ApiCall call, SubscribeRequest request) {
        String protocol = request.getProtocol();
        // Policies match patterns against both before they are checked.
        TopicErrors.require(
                protocol.length() + request.getEndpoint().length() <= UNCHECKED_CHARS_MAX, "Endpoint Reason: too long");
        call.setConditionKeys(Map.of(
                "sns:protocol",
                List.of(protocol),
                "sns:endpoint",
                List.of(endpoints.complete(call, protocol, request.getEndpoint()))));
        return routing.locate(call, request.getTopicArn())
                .thenCompose(topic -> subscribeTo(call, topic, request))
                .thenApply(arn ->
                        SubscribeResponse.newBuilder().setSubscriptionArn(arn).build());
    }

    private CompletableFuture<String> subscribeTo(ApiCall call, LocatedResource topic, SubscribeRequest request) {
        Subscriber subscriber = endpoints
                .subscriber(call, request, topic.isFifo())
                .withCreator(Creators.of(call, routing.format(topic.tablet())));
        TopicErrors.require(
                !UrlSecrets.hasMask(subscriber.endpoint()),
                "Endpoint Reason: it has " + UrlSecrets.MASK + " in place of a secret, as listings show it");

        var attributes =
                new SubscriptionAttributes(routing.arns(), subscriber).forSubscribe(call, request.getAttributesMap());
        endpoints
                .otherRegion(call, request.getEndpoint())
                .ifPresent(region -> attributes.put(WrittenPolicies.ENDPOINT_REGION, region));
        // With access keys a caller must not choose where the links of another endpoint lead.
        call.origin()
                .filter(origin -> subscriber.needsConfirmation()
                        && call.caller().identity().trusted())
                .ifPresent(origin -> attributes.put(WrittenPolicies.LINK_ORIGIN, origin));

        return requireDevice(call, subscriber)
                .thenCompose(exists -> requireDirectPuts(call, topic.name(), subscriber))
                .thenCompose(exists ->
                        new SubscriptionTargets(routing).authorize(call, topic.name(), subscriber, attributes))
                .thenCompose(allowed -> stored(call, topic, subscriber))
                .thenCompose(stored -> routing.change(
                        call,
                        topic,
                        request.getRequestId(),
                        ApiOperation.SUBSCRIBE,
                        new TopicCommand.Subscribe(topic.id(), stored, attributes)))
                .thenApply(reply -> ((TopicReply.Subscribed) reply).subscription())
                .thenCompose(made -> noteIfForeign(call, topic.name(), made))
                .thenApply(made -> made.isConfirmed() || request.getReturnSubscriptionArn()
                        ? TopicArns.ofSubscription(routing.arns().of(topic.name()), made)
                        : "pending confirmation");
    }

    /**
     * Seals the secrets. The rules know a repeated Subscribe by its stored endpoint, so a URL that was subscribed
     * before secrets were sealed stays as it is.
     */
    private CompletableFuture<Subscriber> stored(ApiCall call, LocatedResource topic, Subscriber given) {
        StoredSecrets secrets = new StoredSecrets(seal, given.owner());
        int format = routing.format(topic.tablet());
        String secret = given.needsConfirmation() ? secrets.store(given.secret(), format) : given.secret();
        String endpoint = given.isHttp() ? secrets.storeUrl(given.endpoint(), format) : given.endpoint();
        if (endpoint.equals(given.endpoint())) {
            return CompletableFuture.completedFuture(given.with(endpoint, secret));
        }
        var inTheClear = new TopicQuery.FindSubscription(topic.id(), given.protocol(), given.endpoint());
        return routing.query(call, topic.tablet(), inTheClear)
                .thenApply(reply -> TopicErrors.expect(TopicReply.Subscriptions.class, reply))
                .thenApply(found -> given.with(found.subscriptions().isEmpty() ? endpoint : given.endpoint(), secret));
    }

    /** Like a queue, a delivery stream may be created after its subscription. */
    private CompletableFuture<Void> requireDirectPuts(ApiCall call, ResourceName topic, Subscriber subscriber) {
        Optional<ResourceName> target = TopicArns.deliveryStream(subscriber.endpoint());
        TopicErrors.require(
                target.stream().allMatch(name -> name.account().equals(topic.account())),
                "Endpoint Reason: the delivery stream must belong to the topic's account");
        TopicErrors.require(
                target.isEmpty() || !TopicRouting.isForeign(call, topic),
                "Endpoint Reason: only its own account can subscribe a delivery stream");
        return target.map(name -> routing.query(
                                call,
                                TabletId.CATALOG,
                                new ConsumerQuery.FindResources(name.kind(), name.account(), name.name()))
                        .thenAccept(reply -> TopicErrors.require(
                                ((ConsumerReply.Resources) reply)
                                        .found().stream()
                                                .allMatch(found -> found.pipe().ownsSource()),
                                "Endpoint Reason: the delivery stream reads a stream, and takes no puts")))
                .orElseGet(CompletableFuture::allOf);
    }

    private CompletableFuture<Void> requireDevice(ApiCall call, Subscriber subscriber) {
        if (!subscriber.protocol().equals(PlatformArn.PROTOCOL)) {
            return CompletableFuture.allOf();
        }
        return routing.account(call)
                .read(PlatformArn.ofStored(subscriber.endpoint()).key())
                .thenAccept(found -> TopicErrors.require(
                        found.get(0).exists(),
                        "Endpoint Reason: Endpoint does not exist for endpoint " + subscriber.endpoint()));
    }

    private CompletableFuture<SubscriptionVersion> noteIfForeign(
            ApiCall call, ResourceName topic, SubscriptionVersion made) {
        return TopicRouting.isForeign(call, topic)
                ? new ForeignSubscriptions(routing, call)
                        .add(TopicArns.ofSubscription(routing.arns().of(topic), made))
                        .thenApply(noted -> made)
                : CompletableFuture.completedFuture(made);
    }

    /** The token names its topic, and is all the permission that is needed. */
    CompletableFuture<ConfirmSubscriptionResponse> confirm(ApiCall call, ConfirmSubscriptionRequest request) {
        String given = request.getToken();
        TopicArns arns = routing.arns();
        TopicErrors.require(
                Arn.parse(arns.complete(call, ResourceKind.TOPIC, request.getTopicArn()))
                        .filter(arn -> arn.region().equals(arns.region()))
                        .isPresent(),
                "Topic");
        if (!given.matches("\\p{XDigit}+")) {
            throw new ApiFailure(ErrorShape.INVALID_PARAMETER, "Invalid token");
        }
        SubscriptionSecrets.Token token = SubscriptionSecrets.Token.parse(given)
                .filter(parsed -> routing.knows(parsed.tablet())
                        && parsed.millis()
                                > routing.downtimes().before(clockMillis.getAsLong(), Limits.CONFIRMATION_MILLIS))
                .orElseThrow(() -> TopicErrors.invalid("Token"));
        boolean authenticated =
                !call.caller().identity().isAnonymous() && Boolean.parseBoolean(request.getAuthenticateOnUnsubscribe());
        return routing.query(call, token.tablet(), new TopicQuery.GetSubscription(token.topic(), token.subscription()))
                .thenCompose(reply -> {
                    if (!(reply instanceof TopicReply.SubscriptionStatus status)
                            || !MessageDigest.isEqual(
                                    HexFormat.of()
                                            .parseHex(secretsOf(status.subscription())
                                                    .token(token)),
                                    HexFormat.of().parseHex(given))) {
                        throw TopicErrors.invalid("Token");
                    }
                    // The region of a link is that of its ARN. It is absent for the cluster's, which always works.
                    TopicErrors.require(
                            !call.caller().identity().isAnonymous()
                                    || call.caller().region().stream()
                                            .allMatch(status.topic().attribute(TopicAttributes.REGION)::equals),
                            "Topic");
                    return routing.execute(
                                    call,
                                    token.tablet(),
                                    RequestId.NONE,
                                    new TopicCommand.ConfirmSubscription(
                                            token.topic(), token.subscription(), token.millis(), authenticated))
                            .thenApply(done -> TopicErrors.expect(Reply.class, done))
                            .thenApply(done -> ConfirmSubscriptionResponse.newBuilder()
                                    .setSubscriptionArn(
                                            TopicArns.ofSubscription(arns.of(status.topic()), status.subscription()))
                                    .build());
                });
    }

    private SubscriptionSecrets secretsOf(SubscriptionVersion subscription) {
        return SubscriptionSecrets.of(subscription.subscriber(), seal).orElseThrow(StoredSecrets::unreadable);
    }

    CompletableFuture<UnsubscribeResponse> unsubscribe(ApiCall call, UnsubscribeRequest request) {
        TopicArns.SubscriptionName name = routing.arns().subscription(request.getSubscriptionArn());
        CallId id = routing.id(call, request.getRequestId(), ApiOperation.UNSUBSCRIBE, name.topic());
        boolean byLink = call.caller().identity().isAnonymous();
        return (byLink
                        ? routing.subscription(call, name, routing.findListed(call, name.topic()))
                        : routing.permitted(call, name))
                .thenCompose(found -> Futures.each(
                        found.stream().toList(),
                        one -> routing.execute(
                                call,
                                one.topic(),
                                id.only(),
                                ending(call, one.topic().id(), one.subscription()))))
                .thenCompose(done -> !byLink && TopicRouting.isForeign(call, name.topic())
                        ? CompletableFuture.allOf(
                                new ForeignSubscriptions(routing, call).remove(request.getSubscriptionArn()))
                        : CompletableFuture.allOf())
                .thenApply(done -> UnsubscribeResponse.getDefaultInstance());
    }

    /** Anybody may have followed a link, so the endpoint gets another that restores the subscription. */
    private static Command ending(ApiCall call, ResourceId topic, SubscriptionVersion subscription) {
        if (call.caller().identity().isAnonymous()) {
            if (!subscription.attribute(SubscriptionVersion.AUTHENTICATED).isEmpty()) {
                return new TopicCommand.Deactivate(topic, subscription.id());
            }
            if (!call.caller().identity().trusted() || subscription.subscriber().needsConfirmation()) {
                throw new ApiFailure(
                        ErrorShape.ACCESS_DENIED, "This subscription may only be deleted by an authorized user.");
            }
        }
        TopicErrors.require(
                subscription.isConfirmed() || call.isGrpc(),
                "SubscriptionArn Reason: Cannot unsubscribe a subscription that is pending confirmation");
        return new TopicCommand.Unsubscribe(topic, subscription.id());
    }

    CompletableFuture<GetSubscriptionAttributesResponse> get(ApiCall call, GetSubscriptionAttributesRequest request) {
        return routing.subscription(call, request.getSubscriptionArn())
                .thenCompose(found -> routing.mayReadSecrets(call, found.topic().name())
                        .thenApply(may -> attributes(found)
                                .show(
                                        new SubscriptionView(
                                                call, seal, found.topic().name(), may),
                                        found.status(),
                                        showAddedAttributes || call.isGrpc())))
                .thenApply(shown -> GetSubscriptionAttributesResponse.newBuilder()
                        .putAllAttributes(shown)
                        .build());
    }

    CompletableFuture<SetSubscriptionAttributesResponse> set(ApiCall call, SetSubscriptionAttributesRequest request) {
        String name = request.getAttributeName();
        Optional<String> given =
                request.hasAttributeValue() ? Optional.of(request.getAttributeValue()) : Optional.empty();
        return routing.subscription(call, request.getSubscriptionArn())
                .thenCompose(found -> {
                    SubscriptionVersion before = found.subscription();
                    String value = attributes(found).forChange(call, before.attributes(), name, given);
                    CompletableFuture<?> permitted = name.equals(WrittenPolicies.REDRIVE)
                            ? new SubscriptionTargets(routing).authorizeRedrive(call, found.topic(), before, value)
                            : CompletableFuture.allOf();
                    return permitted.thenCompose(allowed -> routing.change(
                            call,
                            found.topic(),
                            request.getRequestId(),
                            ApiOperation.SET_SUBSCRIPTION_ATTRIBUTES,
                            new TopicCommand.ConfigureSubscription(found.topic().id(), before.id(), name, value)));
                })
                .thenApply(done -> SetSubscriptionAttributesResponse.getDefaultInstance());
    }

    private SubscriptionAttributes attributes(TopicRouting.Found found) {
        return new SubscriptionAttributes(routing.arns(), found.subscription().subscriber());
    }
}
