package io.sluice.client;

import io.grpc.MethodDescriptor;
import io.sluice.api.v1.ConfirmSubscriptionRequest;
import io.sluice.api.v1.CreateTopicRequest;
import io.sluice.api.v1.DeleteTopicRequest;
import io.sluice.api.v1.GetSubscriptionAttributesRequest;
import io.sluice.api.v1.GetTopicAttributesRequest;
import io.sluice.api.v1.ListDeliveryAttemptsRequest;
import io.sluice.api.v1.ListDeliveryAttemptsResponse;
import io.sluice.api.v1.ListSubscriptionsByTopicRequest;
import io.sluice.api.v1.ListSubscriptionsByTopicResponse;
import io.sluice.api.v1.ListSubscriptionsRequest;
import io.sluice.api.v1.ListSubscriptionsResponse;
import io.sluice.api.v1.ListTopicTagsRequest;
import io.sluice.api.v1.ListTopicsRequest;
import io.sluice.api.v1.ListTopicsResponse;
import io.sluice.api.v1.PublishBatchRequest;
import io.sluice.api.v1.PublishBatchRequestEntry;
import io.sluice.api.v1.PublishBatchResultEntry;
import io.sluice.api.v1.PublishRequest;
import io.sluice.api.v1.RedeliverRequest;
import io.sluice.api.v1.RedeliverResponse;
import io.sluice.api.v1.SetSubscriptionAttributesRequest;
import io.sluice.api.v1.SetTopicAttributesRequest;
import io.sluice.api.v1.SubscribeRequest;
import io.sluice.api.v1.SubscriptionSummary;
import io.sluice.api.v1.TagTopicRequest;
import io.sluice.api.v1.TestFilterPolicyRequest;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.api.v1.TopicSummary;
import io.sluice.api.v1.TopicTag;
import io.sluice.api.v1.UnsubscribeRequest;
import io.sluice.api.v1.UntagTopicRequest;
import io.sluice.client.trace.TraceContext;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Topics and their subscriptions. Topics and queues are given by name or ARN, attributes by their AWS names. Calls fail
 * over to other nodes, take effect once, and throw {@link SluiceException}. Thread-safe.
 */
public final class TopicClient {
    private final PromptCalls calls;
    private final Executor callbacks;

    TopicClient(PromptCalls calls, Executor callbacks) {
        this.calls = calls;
        this.callbacks = callbacks;
    }

    /** Returns the ARN. A name that ends with {@code .fifo} makes a FIFO topic. */
    public String createTopic(String name) {
        return createTopic(name, Map.of(), Map.of());
    }

    /** Returns the ARN, also if the topic exists with these attributes and tags. */
    public String createTopic(String name, Map<String, String> attributes, Map<String, String> tags) {
        var request = CreateTopicRequest.newBuilder()
                .setName(name)
                .putAttributes("FifoTopic", Boolean.toString(name.endsWith(".fifo")))
                .putAllAttributes(attributes)
                .addAllTags(tagList(tags))
                .setRequestId(calls.requestId());
        return call(TopicServiceGrpc.getCreateTopicMethod(), request.build(), name)
                .getTopicArn();
    }

    /** Messages that were published before are still delivered. */
    public void deleteTopic(String topic) {
        var request = DeleteTopicRequest.newBuilder().setTopicArn(topic).setRequestId(calls.requestId());
        call(TopicServiceGrpc.getDeleteTopicMethod(), request.build(), topic);
    }

    /** The ARNs of all topics. */
    public List<String> listTopics() {
        var request = ListTopicsRequest.newBuilder();
        return Pages.all(
                        token -> call(
                                TopicServiceGrpc.getListTopicsMethod(),
                                request.setNextToken(token).build(),
                                ""),
                        ListTopicsResponse::getNextToken)
                .flatMap(page -> page.getTopicsList().stream())
                .map(TopicSummary::getTopicArn)
                .toList();
    }

    public TopicInfo describe(String topic) {
        var request = GetTopicAttributesRequest.newBuilder().setTopicArn(topic);
        var response = call(TopicServiceGrpc.getGetTopicAttributesMethod(), request.build(), topic);
        return new TopicInfo(response.getAttributesMap(), response.getUndeliveredMessages(), response.getStoredBytes());
    }

    /** An empty value restores the default. */
    public void setAttribute(String topic, String name, String value) {
        var request = SetTopicAttributesRequest.newBuilder()
                .setTopicArn(topic)
                .setAttributeName(name)
                .setAttributeValue(value)
                .setRequestId(calls.requestId());
        call(TopicServiceGrpc.getSetTopicAttributesMethod(), request.build(), topic);
    }

    public void tag(String topic, Map<String, String> tags) {
        var request = TagTopicRequest.newBuilder()
                .setResourceArn(topic)
                .addAllTags(tagList(tags))
                .setRequestId(calls.requestId());
        call(TopicServiceGrpc.getTagResourceMethod(), request.build(), topic);
    }

    public void untag(String topic, List<String> keys) {
        var request = UntagTopicRequest.newBuilder()
                .setResourceArn(topic)
                .addAllTagKeys(keys)
                .setRequestId(calls.requestId());
        call(TopicServiceGrpc.getUntagResourceMethod(), request.build(), topic);
    }

    public Map<String, String> tags(String topic) {
        var request = ListTopicTagsRequest.newBuilder().setResourceArn(topic);
        return call(TopicServiceGrpc.getListTagsForResourceMethod(), request.build(), topic).getTagsList().stream()
                .collect(Collectors.toUnmodifiableMap(TopicTag::getKey, TopicTag::getValue));
    }

    /** Subscribes a queue from the next message on, and returns the subscription's ARN. */
    public String subscribe(String topic, String queue, Map<String, String> attributes) {
        return subscribe(topic, "sqs", queue, attributes);
    }

    /**
     * Subscribes an endpoint and returns the subscription's ARN. URLs and email addresses get nothing until they
     * confirm.
     *
     * @param protocol sqs, kinesis, http, https, email, email-json, sms or application
     */
    public String subscribe(String topic, String protocol, String endpoint, Map<String, String> attributes) {
        var request = SubscribeRequest.newBuilder()
                .setTopicArn(topic)
                .setProtocol(protocol)
                .setEndpoint(endpoint)
                .setReturnSubscriptionArn(true)
                .putAllAttributes(attributes)
                .setRequestId(calls.requestId());
        return call(TopicServiceGrpc.getSubscribeMethod(), request.build(), topic)
                .getSubscriptionArn();
    }

    public void unsubscribe(String subscriptionArn) {
        var request = UnsubscribeRequest.newBuilder()
                .setSubscriptionArn(subscriptionArn)
                .setRequestId(calls.requestId());
        call(TopicServiceGrpc.getUnsubscribeMethod(), request.build(), "");
    }

    /** The subscriptions of all topics. */
    public List<SubscriptionInfo> subscriptions() {
        var request = ListSubscriptionsRequest.newBuilder();
        return Pages.all(
                        token -> call(
                                TopicServiceGrpc.getListSubscriptionsMethod(),
                                request.setNextToken(token).build(),
                                ""),
                        ListSubscriptionsResponse::getNextToken)
                .flatMap(page -> page.getSubscriptionsList().stream())
                .map(TopicClient::info)
                .toList();
    }

    public List<SubscriptionInfo> subscriptions(String topic) {
        var request = ListSubscriptionsByTopicRequest.newBuilder().setTopicArn(topic);
        return Pages.all(
                        token -> call(
                                TopicServiceGrpc.getListSubscriptionsByTopicMethod(),
                                request.setNextToken(token).build(),
                                topic),
                        ListSubscriptionsByTopicResponse::getNextToken)
                .flatMap(page -> page.getSubscriptionsList().stream())
                .map(TopicClient::info)
                .toList();
    }

    public Map<String, String> subscriptionAttributes(String subscriptionArn) {
        var request = GetSubscriptionAttributesRequest.newBuilder().setSubscriptionArn(subscriptionArn);
        return call(TopicServiceGrpc.getGetSubscriptionAttributesMethod(), request.build(), "")
                .getAttributesMap();
    }

    /** Applies from the next message on. An empty value restores the default. */
    public void setSubscriptionAttribute(String subscriptionArn, String name, String value) {
        var request = SetSubscriptionAttributesRequest.newBuilder()
                .setSubscriptionArn(subscriptionArn)
                .setAttributeName(name)
                .setRequestId(calls.requestId());
        if (!value.isEmpty()) {
            request.setAttributeValue(value);
        }
        call(TopicServiceGrpc.getSetSubscriptionAttributesMethod(), request.build(), "");
    }

    /** Returns when the message is on the disks of a majority; its queues get it shortly after. */
    public PublishedMessage publish(String topic, TopicMessage message) {
        return one(topic, message).await();
    }

    public CompletableFuture<PublishedMessage> publishAsync(String topic, TopicMessage message) {
        return one(topic, message).future(callbacks);
    }

    /** Publishes 1 to 100 messages in order. */
    public BatchResult<PublishedMessage> publishBatch(String topic, List<TopicMessage> messages) {
        return batch(topic, messages).await();
    }

    public CompletableFuture<BatchResult<PublishedMessage>> publishBatchAsync(
            String topic, List<TopicMessage> messages) {
        return batch(topic, messages).future(callbacks);
    }

    private Pending<?, PublishedMessage> one(String topic, TopicMessage message) {
        var request = PublishRequest.newBuilder()
                .setTraceHeader(TraceContext.currentHeader())
                .setTopicArn(topic)
                .setMessage(message.body())
                .putAllMessageAttributes(Wire.attributeValues(message.attributes()))
                .setMessageGroupId(message.groupId())
                .setMessageDeduplicationId(message.deduplicationId())
                .setRequestId(calls.requestId());
        if (!message.subject().isEmpty()) {
            request.setSubject(message.subject());
        }
        if (message.key() != null) {
            request.setIdempotencyKey(message.key().key());
            Optional.ofNullable(message.key().window())
                    .map(Wire::seconds)
                    .ifPresent(request::setIdempotencyWindowSeconds);
        }
        return calls.call(
                TopicServiceGrpc.getPublishMethod(),
                request.build(),
                leaderKey(topic),
                response -> new PublishedMessage(
                        response.getMessageId(), response.getSequenceNumber(), response.getReplayed()));
    }

    private Pending<?, BatchResult<PublishedMessage>> batch(String topic, List<TopicMessage> messages) {
        var request = PublishBatchRequest.newBuilder()
                .setTraceHeader(TraceContext.currentHeader())
                .setTopicArn(topic)
                .setRequestId(calls.requestId());
        for (int i = 0; i < messages.size(); i++) {
            TopicMessage message = messages.get(i);
            var entry = PublishBatchRequestEntry.newBuilder()
                    .setId(Integer.toString(i))
                    .setMessage(message.body())
                    .putAllMessageAttributes(Wire.attributeValues(message.attributes()))
                    .setMessageGroupId(message.groupId())
                    .setMessageDeduplicationId(message.deduplicationId());
            if (message.key() != null) {
                entry.setIdempotencyKey(message.key().key());
                Optional.ofNullable(message.key().window())
                        .map(Wire::seconds)
                        .ifPresent(entry::setIdempotencyWindowSeconds);
            }
            request.addPublishBatchRequestEntries(
                    message.subject().isEmpty() ? entry : entry.setSubject(message.subject()));
        }
        return calls.call(TopicServiceGrpc.getPublishBatchMethod(), request.build(), leaderKey(topic), response -> {
            Map<Integer, PublishedMessage> published = new HashMap<>();
            for (PublishBatchResultEntry entry : response.getSuccessfulList()) {
                published.put(
                        Wire.position(entry.getId()),
                        new PublishedMessage(entry.getMessageId(), entry.getSequenceNumber(), entry.getReplayed()));
            }
            return new BatchResult<>(published, Wire.failures(response.getFailedList()));
        });
    }

    /** Confirms a subscription with the token that its endpoint got, and returns its ARN. */
    public String confirm(String topic, String token) {
        return call(
                        TopicServiceGrpc.getConfirmSubscriptionMethod(),
                        ConfirmSubscriptionRequest.newBuilder()
                                .setTopicArn(topic)
                                .setToken(token)
                                .build(),
                        topic)
                .getSubscriptionArn();
    }

    /**
     * Sends an SMS to a phone number, or a push notification to the ARN of a device endpoint. Returns the message's id.
     */
    public String publishDirect(String destination, String text) {
        var request = PublishRequest.newBuilder().setMessage(text).setRequestId(calls.requestId());
        return call(
                        TopicServiceGrpc.getPublishMethod(),
                        (destination.startsWith("arn:")
                                        ? request.setTargetArn(destination)
                                        : request.setPhoneNumber(destination))
                                .build(),
                        "")
                .getMessageId();
    }

    /**
     * The last 1,000 attempts of a subscription, oldest first. {@code sms} and {@code application} name the direct
     * messages.
     */
    public List<DeliveryAttempt> attempts(String subscriptionArn) {
        var request = ListDeliveryAttemptsRequest.newBuilder().setSubscriptionArn(subscriptionArn);
        return Pages.all(
                        token -> call(
                                TopicServiceGrpc.getListDeliveryAttemptsMethod(),
                                request.setNextToken(token).build(),
                                ""),
                        ListDeliveryAttemptsResponse::getNextToken)
                .flatMap(page -> page.getAttemptsList().stream())
                .map(one -> new DeliveryAttempt(
                        one.getMessageId(),
                        one.getAttempt(),
                        Instant.ofEpochMilli(one.getMillis()),
                        Duration.ofMillis(one.getDurationMillis()),
                        one.getOutcome(),
                        one.getStatus(),
                        one.getAnswer()))
                .toList();
    }

    /** Sends again what has failed to reach an outside endpoint since a time; returns how many deliveries that is. */
    public int redeliver(String subscriptionArn, Instant since) {
        var request = RedeliverRequest.newBuilder()
                .setSubscriptionArn(subscriptionArn)
                .setSinceMillis(since.toEpochMilli());
        return Pages.all(
                        token -> call(
                                TopicServiceGrpc.getRedeliverMethod(),
                                request.setNextToken(token)
                                        .setRequestId(calls.requestId())
                                        .build(),
                                ""),
                        RedeliverResponse::getNextToken)
                .mapToInt(RedeliverResponse::getCount)
                .sum();
    }

    /**
     * Replays the archive to a subscription. Without an end, live messages follow; with one, the subscription gets
     * nothing after it.
     */
    public void replay(String subscriptionArn, Instant from, Optional<Instant> until) {
        setSubscriptionAttribute(
                subscriptionArn,
                "ReplayPolicy",
                "{\"PointType\":\"Timestamp\",\"StartingPoint\":\"" + from
                        + until.map(end -> "\",\"EndingPoint\":\"" + end).orElse("") + "\"}");
    }

    /** Whether a message passes a filter policy, by its JSON body or else by its attributes. */
    public boolean testFilter(String policy, boolean onBody, TopicMessage message) {
        var request = TestFilterPolicyRequest.newBuilder()
                .setFilterPolicy(policy)
                .setFilterPolicyScope(onBody ? "MessageBody" : "")
                .setMessage(message.body())
                .putAllMessageAttributes(Wire.attributeValues(message.attributes()));
        return call(TopicServiceGrpc.getTestFilterPolicyMethod(), request.build(), "")
                .getMatches();
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request, String topic) {
        return calls.await(method, request, leaderKey(topic), Function.identity());
    }

    /** Differs from the key of a queue with the same name. */
    private static String leaderKey(String topic) {
        return "topic " + topic;
    }

    private static SubscriptionInfo info(SubscriptionSummary found) {
        return new SubscriptionInfo(
                found.getSubscriptionArn(), found.getTopicArn(), found.getProtocol(), found.getEndpoint());
    }

    private static List<TopicTag> tagList(Map<String, String> tags) {
        return tags.entrySet().stream()
                .map(tag -> TopicTag.newBuilder()
                        .setKey(tag.getKey())
                        .setValue(tag.getValue())
                        .build())
                .toList();
    }
}
