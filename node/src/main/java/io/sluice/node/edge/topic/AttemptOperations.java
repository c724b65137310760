package io.sluice.node.edge.topic;

import io.sluice.api.v1.DeliveryAttemptInfo;
import io.sluice.api.v1.ListDeliveryAttemptsRequest;
import io.sluice.api.v1.ListDeliveryAttemptsResponse;
import io.sluice.api.v1.RedeliverRequest;
import io.sluice.api.v1.RedeliverResponse;
import io.sluice.api.v1.TestFilterPolicyRequest;
import io.sluice.api.v1.TestFilterPolicyResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.filter.Field;
import io.sluice.node.api.filter.FilterPolicy;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.topic.PhoneNumbers;
import io.sluice.node.api.topic.PlatformArn;
import io.sluice.node.api.topic.PublishedAttributes;
import io.sluice.node.api.topic.StoredAnswers;
import io.sluice.node.api.topic.TopicAttributes;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.topic.settings.Account;
import io.sluice.node.edge.topic.settings.SubscriptionAttributes;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** What SNS lacks: listing attempts, sending failed deliveries again, and trying a filter. */
record AttemptOperations(TopicRouting routing, PayloadCipher cipher) {
    private record Source(LocatedResource topic, SubscriptionVersion subscription) {}

    CompletableFuture<ListDeliveryAttemptsResponse> attempts(ApiCall call, ListDeliveryAttemptsRequest request) {
        long after = position(request.getNextToken());
        var response = ListDeliveryAttemptsResponse.newBuilder();
        return withSource(
                        call,
                        request.getSubscriptionArn(),
                        source -> routing.query(
                                        call,
                                        source.topic.tablet(),
                                        new TopicQuery.ListAttempts(source.topic.id(), source.subscription.id(), after))
                                .thenApply(reply -> TopicErrors.expect(TopicReply.Attempts.class, reply))
                                .thenAccept(page -> response.setNextToken(token(page.next()))
                                        .addAllAttempts(page.attempts().stream()
                                                .map(this::shown)
                                                .toList())))
                .thenApply(done -> response.build());
    }

    CompletableFuture<RedeliverResponse> redeliver(ApiCall call, RedeliverRequest request) {
        long after = position(request.getNextToken());
        var response = RedeliverResponse.newBuilder();
        return withSource(call, request.getSubscriptionArn(), source -> {
                    TopicErrors.require(
                            source.subscription.subscriber().isOutside(),
                            "SubscriptionArn Reason: what a queue or stream has missed is in its dead-letter"
                                    + " queue or the archive");
                    return routing.change(
                                    call,
                                    source.topic,
                                    request.getRequestId(),
                                    ApiOperation.REDELIVER,
                                    new TopicCommand.Redeliver(
                                            source.topic.id(),
                                            source.subscription.id(),
                                            request.getSinceMillis(),
                                            after))
                            .thenApply(TopicReply.Redelivered.class::cast)
                            .thenAccept(page -> response.setCount(page.count()).setNextToken(token(page.next())));
                })
                .thenApply(done -> response.build());
    }

    CompletableFuture<TestFilterPolicyResponse> testFilter(ApiCall call, TestFilterPolicyRequest request) {
        TopicErrors.require(request.getSerializedSize() <= 2 * TopicAttributes.SIZE_BYTES_MAX, "Message too long");
        return routing.account(call, "*").thenApply(account -> {
            Map<String, String> checked = new SubscriptionAttributes(
                            routing.arns(), new Subscriber(account.id(), "", Subscriber.QUEUE, "", ""))
                    .forSubscribe(
                            call,
                            Map.of(
                                    SubscriptionVersion.FILTER_POLICY,
                                    request.getFilterPolicy(),
                                    SubscriptionVersion.FILTER_SCOPE,
                                    request.getFilterPolicyScope()));
            String policy = checked.getOrDefault(SubscriptionVersion.FILTER_POLICY, "");
            Optional<Field> message =
                    checked.getOrDefault(SubscriptionVersion.FILTER_SCOPE, "").isEmpty()
                            ? Field.ofAttributes(PublishedAttributes.check(request.getMessageAttributesMap(), ""))
                            : Field.ofBody(request.getMessage());
            return TestFilterPolicyResponse.newBuilder()
                    .setMatches(policy.isEmpty()
                            || message.filter(FilterPolicy.parse(policy)::matches)
                                    .isPresent())
                    .build();
        });
    }

    /** Runs a step on a subscription, or on the account's direct messages of a protocol if it has sent any. */
    private CompletableFuture<?> withSource(ApiCall call, String name, Function<Source, CompletableFuture<?>> step) {
        if (!name.equals(PhoneNumbers.PROTOCOL) && !name.equals(PlatformArn.PROTOCOL)) {
            return routing.subscription(call, name)
                    .thenCompose(found -> step.apply(new Source(found.topic(), found.subscription())));
        }
        return routing.account(call, "*")
                .thenCompose(Account::find)
                .thenCompose(found -> Futures.each(
                        found.stream().toList(),
                        home -> direct(call, home, name).thenCompose(sources -> Futures.each(sources, step))));
    }

    private CompletableFuture<List<Source>> direct(ApiCall call, LocatedResource home, String protocol) {
        return routing.query(call, home.tablet(), new TopicQuery.ListSubscriptions(home.id(), 0, TopicRouting.PAGE_MAX))
                .thenApply(reply -> TopicErrors.expect(TopicReply.Subscriptions.class, reply).subscriptions().stream()
                        .filter(one -> one.subscriber().protocol().equals(protocol))
                        .map(one -> new Source(home, one))
                        .toList());
    }

    private DeliveryAttemptInfo shown(DeliveryAttempt attempt) {
        return DeliveryAttemptInfo.newBuilder()
                .setMessageId(attempt.messageId())
                .setAttempt(attempt.attempt())
                .setMillis(attempt.millis())
                .setDurationMillis(attempt.durationMillis())
                .setOutcome(attempt.outcome().name())
                .setStatus(attempt.status())
                .setAnswer(StoredAnswers.decrypt(attempt.answer(), cipher))
                .build();
    }

    private static long position(String token) {
        TopicErrors.require(token.matches("[0-9]{0,18}"), "NextToken");
        return token.isEmpty() ? 0 : Long.parseLong(token);
    }

    private static String token(long position) {
        return position == 0 ? "" : Long.toString(position);
    }
}
