package io.sluice.node.edge.topic;

import io.sluice.api.v1.ListSubscriptionsByTopicRequest;
import io.sluice.api.v1.ListSubscriptionsByTopicResponse;
import io.sluice.api.v1.ListSubscriptionsRequest;
import io.sluice.api.v1.ListSubscriptionsResponse;
import io.sluice.api.v1.SubscriptionSummary;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.Query;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.topic.settings.SubscriptionView;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.SubscriptionVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists subscriptions. A page token holds the last topic and the id of its last listed subscription. */
final class SubscriptionListings {
    private static final Pattern POSITION = Pattern.compile("([\\w.-]+) ([0-9]{1,18})");

    private final TopicRouting routing;
    private final SecretSeal seal;

    private record Position(String topic, long after) {
        static Position of(String token) {
            if (token.isEmpty()) {
                return new Position("", 0);
            }
            Matcher parts = POSITION.matcher(TopicRouting.position(token));
            TopicErrors.require(parts.matches(), "NextToken");
            return new Position(parts.group(1), Long.parseLong(parts.group(2)));
        }
    }

    SubscriptionListings(TopicRouting routing, SecretSeal seal) {
        this.seal = seal;
        this.routing = routing;
    }

    CompletableFuture<ListSubscriptionsByTopicResponse> byTopic(ApiCall call, ListSubscriptionsByTopicRequest request) {
        Page page = new Page(call, Position.of(request.getNextToken()));
        return routing.locate(call, request.getTopicArn())
                .thenCompose(page::add)
                .thenApply(done -> ListSubscriptionsByTopicResponse.newBuilder()
                        .addAllSubscriptions(page.found)
                        .setNextToken(page.token(false))
                        .build());
    }

    CompletableFuture<ListSubscriptionsResponse> all(ApiCall call, ListSubscriptionsRequest request) {
        String position = TopicRouting.position(request.getNextToken());
        if (position.startsWith(ForeignSubscriptions.PREFIX)) {
            return routing.account(call, "*")
                    .thenCompose(allowed -> new Page(call, Position.of("")).endWithForeign(position));
        }
        Position start = Position.of(request.getNextToken());
        Page page = new Page(call, start);
        return routing.names(call, ResourceKind.TOPIC, start.topic(), TopicRouting.PAGE_MAX)
                .thenCompose(names -> {
                    List<ResourceName> topics = new ArrayList<>(names.names());
                    if (!start.topic().isEmpty()) {
                        topics.add(0, new ResourceName(ResourceKind.TOPIC, call.account(), start.topic()));
                    }
                    return Futures.inOrder(topics, page::addIfRoom)
                            .thenCompose(done -> page.full || names.more()
                                    ? CompletableFuture.completedFuture(page.response(page.token(true)))
                                    : page.endWithForeign(""));
                });
    }

    private final class Page {
        private final ApiCall call;
        private final List<SubscriptionSummary> found = new ArrayList<>();
        private Position last;
        private boolean full;

        Page(ApiCall call, Position start) {
            this.call = call;
            this.last = start;
        }

        CompletableFuture<Void> addIfRoom(ResourceName name) {
            if (full) {
                return CompletableFuture.allOf();
            }
            moveTo(name);
            return routing.findListed(call, name)
                    .thenCompose(topic -> topic.map(this::add).orElseGet(CompletableFuture::allOf));
        }

        CompletableFuture<Void> add(LocatedResource topic) {
            moveTo(topic.name());
            Query query =
                    new TopicQuery.ListSubscriptions(topic.id(), last.after(), TopicRouting.PAGE_MAX - found.size());
            return routing.query(call, topic.tablet(), query).thenAcceptBoth(view(topic), (reply, view) -> {
                if (reply instanceof TopicReply.Subscriptions listed) {
                    listed.subscriptions().forEach(subscription -> append(topic, subscription, view));
                    full = listed.more();
                }
            });
        }

        /** Subscriptions to the topics of other accounts come last. */
        CompletableFuture<ListSubscriptionsResponse> endWithForeign(String after) {
            return new ForeignSubscriptions(routing, call)
                    .list(after, TopicRouting.PAGE_MAX - found.size())
                    .thenCompose(foreign -> Futures.inOrder(
                                    foreign.subscriptions(),
                                    one -> view(one.topic())
                                            .thenAccept(view -> append(one.topic(), one.subscription(), view)))
                            .thenApply(done -> response(foreign.nextToken())));
        }

        ListSubscriptionsResponse response(String token) {
            return ListSubscriptionsResponse.newBuilder()
                    .addAllSubscriptions(found)
                    .setNextToken(token)
                    .build();
        }

        String token(boolean moreTopics) {
            return full || moreTopics ? PageTokens.of(last.topic() + " " + last.after()) : "";
        }

        private void moveTo(ResourceName topic) {
            if (!last.topic().equals(topic.name())) {
                last = new Position(topic.name(), 0);
            }
        }

        private CompletableFuture<SubscriptionView> view(LocatedResource topic) {
            return routing.mayReadSecrets(call, topic.name())
                    .thenApply(may -> new SubscriptionView(call, seal, topic.name(), may));
        }

        private void append(LocatedResource topic, SubscriptionVersion subscription, SubscriptionView view) {
            last = new Position(last.topic(), subscription.id());
            found.add(SubscriptionSummary.newBuilder()
                    .setSubscriptionArn(
                            subscription.isConfirmed() || call.isGrpc()
                                    ? TopicArns.ofSubscription(routing.arns().of(topic.name()), subscription)
                                    : "PendingConfirmation")
                    .setTopicArn(routing.arns().of(topic.name()))
                    .setOwner(subscription.subscriber().owner())
                    .setProtocol(subscription.subscriber().protocol())
                    .setEndpoint(view.endpoint(subscription))
                    .build());
        }
    }
}
