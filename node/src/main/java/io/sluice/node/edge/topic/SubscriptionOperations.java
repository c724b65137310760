package io.sluice.node.edge.topic;

import io.sluice.api.v1.GetSubscriptionAttributesRequest;
import io.sluice.api.v1.GetSubscriptionAttributesResponse;
import io.sluice.api.v1.SetSubscriptionAttributesRequest;
import io.sluice.api.v1.SetSubscriptionAttributesResponse;
import io.sluice.api.v1.SubscribeRequest;
import io.sluice.api.v1.SubscribeResponse;
import io.sluice.api.v1.UnsubscribeRequest;
import io.sluice.api.v1.UnsubscribeResponse;
import io.sluice.node.cluster.Futures;
import io.sluice.node.command.Subscriber;
import io.sluice.node.command.SubscriptionVersion;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.edge.call.ApiFailure;
import io.sluice.node.edge.call.ApiOperation;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.ErrorShape;
import io.sluice.node.edge.resource.LocatedResource;
import io.sluice.node.edge.resource.Names;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** Creates and ends subscriptions, and reads and changes their attributes. */
final class SubscriptionOperations {
    private static final Set<String> PROTOCOLS_OF_AWS =
            Set.of("application", "email", "email-json", "firehose", "http", "https", "lambda", "sms", "sqs");
    private static final Pattern PHONE = Pattern.compile("\\+?[0-9]([-/.]?[0-9]){0,14}");

    private final TopicRouting routing;
    private final TopicArns arns;

    private record Found(LocatedResource topic, SubscriptionVersion subscription, SubscriptionAttributes attributes) {}

    SubscriptionOperations(TopicRouting routing) {
        this.routing = routing;
        this.arns = routing.arns();
    }

    CompletableFuture<SubscribeResponse> subscribe(ApiCall call, SubscribeRequest request) {
        ResourceName queue = queue(call, request.getProtocol(), request.getEndpoint());
        Subscriber subscriber =
                new Subscriber(call.account(), call.caller().identity().arn(), request.getProtocol(), arns.of(queue));
        return routing.locate(call, request.getTopicArn()).thenCompose(topic -> {
            TopicErrors.require(
                    topic.isFifo() || !Names.isFifo(queue.name()),
                    "Invalid parameter: Endpoint Reason: FIFO SQS Queues can not be subscribed"
                            + " to standard SNS topics");
            var attributes =
                    new SubscriptionAttributes(arns, subscriber).forSubscribe(call, request.getAttributesMap());
            TopicCommand command = new TopicCommand.Subscribe(topic.id(), subscriber, attributes);
            return routing.change(call, topic, request.getRequestId(), ApiOperation.SUBSCRIBE, command)
                    .thenApply(reply -> ((TopicReply.Subscribed) reply).subscription())
                    .thenApply(id -> SubscribeResponse.newBuilder()
                            .setSubscriptionArn(arns.ofSubscription(topic.name(), topic.id(), id))
                            .build());
        });
    }

    private ResourceName queue(ApiCall call, String protocol, String endpoint) {
        TopicErrors.require(
                PROTOCOLS_OF_AWS.contains(protocol), "Amazon SNS does not support this protocol string: " + protocol);
        if (protocol.equals("sms") && !PHONE.matcher(endpoint).matches()) {
            throw new ApiFailure(ErrorShape.INVALID_PARAMETER, "Invalid SMS endpoint: " + endpoint);
        }
        TopicErrors.require(protocol.equals("sqs"), "Protocol Reason: Sluice delivers only to sqs, not to " + protocol);
        String arn = arns.complete(call, ResourceKind.QUEUE, endpoint);
        ResourceName queue = TopicArns.queue(arn).orElseThrow(() -> TopicErrors.invalid("SQS endpoint ARN"));
        TopicErrors.require(arn.equals(arns.of(queue)), "SQS endpoint ARN Reason: the region must be " + arns.region());
        return queue;
    }

    /** Succeeds also if the subscription or its topic does not exist. */
    CompletableFuture<UnsubscribeResponse> unsubscribe(ApiCall call, UnsubscribeRequest request) {
        TopicArns.SubscriptionName name = arns.subscription(request.getSubscriptionArn());
        CallId id = routing.id(request.getRequestId(), ApiOperation.UNSUBSCRIBE, name.topic());
        return routing.find(call, call.action(), name.topic())
                .thenCompose(found -> Futures.each(
                        found.stream().toList(),
                        topic -> routing.execute(
                                call, topic, id.only(), new TopicCommand.Unsubscribe(topic.id(), name.idIn(topic)))))
                .thenApply(done -> UnsubscribeResponse.getDefaultInstance());
    }

    CompletableFuture<GetSubscriptionAttributesResponse> get(ApiCall call, GetSubscriptionAttributesRequest request) {
        return find(call, request.getSubscriptionArn())
                .thenApply(found -> GetSubscriptionAttributesResponse.newBuilder()
                        .putAllAttributes(found.attributes().show(found.subscription(), found.topic()))
                        .build());
    }

    CompletableFuture<SetSubscriptionAttributesResponse> set(ApiCall call, SetSubscriptionAttributesRequest request) {
        String name = request.getAttributeName();
        Optional<String> given =
                request.hasAttributeValue() ? Optional.of(request.getAttributeValue()) : Optional.empty();
        return find(call, request.getSubscriptionArn())
                .thenCompose(found -> {
                    SubscriptionVersion before = found.subscription();
                    LocatedResource topic = found.topic();
                    String value = found.attributes().forChange(call, before.attributes(), name, given);
                    return routing.change(
                            call,
                            topic,
                            request.getRequestId(),
                            ApiOperation.SET_SUBSCRIPTION_ATTRIBUTES,
                            new TopicCommand.ConfigureSubscription(topic.id(), before.id(), name, value));
                })
                .thenApply(done -> SetSubscriptionAttributesResponse.getDefaultInstance());
    }

    private CompletableFuture<Found> find(ApiCall call, String arn) {
        TopicArns.SubscriptionName name = arns.subscription(arn);
        return routing.locate(call, name.topic(), TopicErrors::missingSubscription)
                .thenCompose(topic -> read(call, topic, name.idIn(topic)));
    }

    private CompletableFuture<Found> read(ApiCall call, LocatedResource topic, long id) {
        return routing.query(call, topic.tablet(), new TopicQuery.GetSubscription(topic.id(), id))
                .thenApply(reply -> TopicErrors.expect(TopicReply.Subscriptions.class, reply)
                        .subscriptions()
                        .get(0))
                .thenApply(found -> new Found(topic, found, new SubscriptionAttributes(arns, found.subscriber())));
    }
}
