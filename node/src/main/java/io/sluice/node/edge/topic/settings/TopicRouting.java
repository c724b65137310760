package io.sluice.node.edge.topic.settings;

import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.api.topic.SubscriptionSecrets;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.api.topic.TopicAttributes;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.resource.PolicyCache;
import io.sluice.node.edge.resource.ResourceRouting;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.SubscriptionVersion;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Finds topics, checks access to them, and calls their tablets. */
public final class TopicRouting extends ResourceRouting {
    public static final int PAGE_MAX = 100;
    public static final PolicyCache.Source POLICIES = new PolicyCache.Source(
            TopicQuery.Describe::new,
            reply -> reply instanceof TopicReply.Described topic
                    ? topic.settings().attribute(TopicAttributes.POLICY)
                    : "");

    /** Begins with neither Get nor List, so that a key for reading does not have it. */
    private static final Action READ_SECRETS = Action.of(ResourceKind.TOPIC, "ReadSecrets");

    private final TopicArns arns;
    private final CallIds ids;
    private final Router router;

    public TopicRouting(ServiceParts parts) {
        super(parts.router(), parts.authorizer(POLICIES));
        this.arns = new TopicArns(parts.region());
        this.ids = parts.ids();
        this.router = parts.router();
    }

    public TopicArns arns() {
        return arns;
    }

    public CallId id(ApiCall call, String requestId, ApiOperation operation, ResourceName topic) {
        return ids.of(call, requestId, operation, topic).orThrow();
    }

    public CompletableFuture<LocatedResource> locate(ApiCall call, String topicArn) {
        return locate(call, arns.topic(call, topicArn, "TopicArn"), TopicErrors::missingTopic);
    }

    public CompletableFuture<LocatedResource> locate(ApiCall call, ResourceName name, Supplier<ApiFailure> missing) {
        return find(call, call.action(), name).thenApply(found -> {
            LocatedResource topic = found.orElseThrow(missing);
            call.concerns(topic.tablet());
            return topic;
        });
    }

    /** Executes the only command of a call; a rejection fails the future. */
    public CompletableFuture<Reply> change(
            ApiCall call, LocatedResource topic, String requestId, ApiOperation operation, TopicCommand command) {
        return execute(call, topic, id(call, requestId, operation, topic.name()).only(), command)
                .thenApply(reply -> TopicErrors.expect(Reply.class, reply));
    }

    public CompletableFuture<TopicReply.Described> describe(ApiCall call, LocatedResource topic) {
        return query(call, topic.tablet(), new TopicQuery.Describe(topic.id()))
                .thenApply(reply -> TopicErrors.expect(TopicReply.Described.class, reply));
    }

    /** The position in a page token; empty for the first page. */
    public static String position(String token) {
        return PageTokens.after(
                        token,
                        2 * TopicArns.NAME_CHARS_MAX,
                        TopicErrors.invalid("NextToken").error())
                .orThrow();
    }

    /** A subscription and its topic. */
    public record Found(LocatedResource topic, TopicReply.SubscriptionStatus status) {
        public SubscriptionVersion subscription() {
            return status.subscription();
        }
    }

    public CompletableFuture<Found> subscription(ApiCall call, String arn) {
        return permitted(call, arns.subscription(arn))
                .thenApply(found -> found.orElseThrow(TopicErrors::missingSubscription));
    }

    /** A subscription belongs to the topic's account, and to the account that made it. */
    public CompletableFuture<Optional<Found>> permitted(ApiCall call, TopicArns.SubscriptionName name) {
        return isForeign(call, name.topic())
                ? authorizeOwner(call, name.topic(), ownSubscription(call, name))
                        .thenApply(Optional::of)
                : subscription(call, name, find(call, call.action(), name.topic()));
    }

    /** Whether the caller may see the signing keys of a topic's web hooks, and the tokens in their URLs. */
    public CompletableFuture<Boolean> mayReadSecrets(ApiCall call, ResourceName topic) {
        if (!call.caller().identity().scope().allows(READ_SECRETS, arns.of(topic))) {
            return CompletableFuture.completedFuture(false);
        }
        return refuseIfDenied(call, READ_SECRETS, topic)
                .thenApply(allowed -> true)
                .exceptionallyCompose(thrown -> Failures.error(thrown).shape() == ErrorShape.ACCESS_DENIED
                        ? CompletableFuture.completedFuture(false)
                        : CompletableFuture.failedFuture(thrown));
    }

    public static boolean isForeign(ApiCall call, ResourceName topic) {
        return !call.caller().identity().trusted() && !call.account().equals(topic.account());
    }

    /** Empty unless the caller's account has made it. Checks no permission. */
    public CompletableFuture<Optional<Found>> ownSubscription(ApiCall call, TopicArns.SubscriptionName name) {
        return subscription(call, name, findListed(call, name.topic()))
                .thenApply(found -> found.filter(
                        one -> one.subscription().subscriber().owner().equals(call.account())));
    }

    /** Checks no permission. */
    public Account account(ApiCall call) {
        return new Account(router, call.account(), call.deadlineNanos());
    }

    /** Empty unless the whole UUID is right, so knowing an ARN proves having been told it. */
    public CompletableFuture<Optional<Found>> subscription(
            ApiCall call, TopicArns.SubscriptionName name, CompletableFuture<Optional<LocatedResource>> lookup) {
        return lookup.thenCompose(topic -> {
            if (topic.isEmpty()) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            return query(
                            call,
                            topic.get().tablet(),
                            new TopicQuery.GetSubscription(topic.get().id(), SubscriptionSecrets.idOf(name.uuid())))
                    .thenApply(reply -> reply instanceof TopicReply.SubscriptionStatus status
                                    && SubscriptionSecrets.uuid(status.subscription())
                                            .equals(name.uuid())
                            ? Optional.of(new Found(topic.get(), status))
                            : Optional.empty());
        });
    }

    /** The caller's own account, if the caller's key allows the action on a resource that has no policy. */
    public CompletableFuture<Account> account(ApiCall call, String resource) {
        return permit(call, new ResourceName(ResourceKind.TOPIC, call.account(), resource))
                .thenApply(allowed -> account(call));
    }
}
