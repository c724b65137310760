package io.sluice.node.edge.resource;

import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Policy;
import io.sluice.node.api.access.PolicyEvaluator;
import io.sluice.node.api.access.PolicyEvaluator.Verdict;
import io.sluice.node.api.access.RequestContext;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.edge.call.Access;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Authorizes operations on resources by the caller's own scope and the resource's policy. A caller without access
 * cannot find out whether the resource exists: the error text is the same. Across accounts, the same queries are also
 * sent to the catalog and to a tablet, so that a slow tablet does not reveal it by the response time, and a refusal is
 * never returned earlier than {@link #REFUSAL_MILLIS} after the call has arrived.
 */
public final class ResourceAuthorizer {
    /** Longer than a node normally needs to find a resource and its policy, or to find that there is none. */
    public static final long REFUSAL_MILLIS = 100;

    /** An id that no resource has. */
    private static final ResourceId NOBODY = new ResourceId(0);

    private final Router router;
    private final String region;
    private final PolicyCache policies;

    /**
     * Policies read for callers of other accounts, including those of missing resources. This cache is separate so that
     * response times do not reveal what the resource's own account has read.
     */
    private final PolicyCache policiesOfOthers;

    private final ScheduledExecutorService timer;
    private final LongSupplier clockMillis;

    public ResourceAuthorizer(
            Router router,
            String region,
            PolicyCache.Source source,
            ScheduledExecutorService timer,
            LongSupplier clockMillis) {
        this.router = router;
        this.region = region;
        this.policies = new PolicyCache(router, source);
        this.policiesOfOthers = new PolicyCache(router, source);
        this.timer = timer;
        this.clockMillis = clockMillis;
    }

    /** Refuses callers whose own scope does not allow the operation. The resource does not have to exist. */
    CompletableFuture<Action> checkScope(ApiCall call, ResourceName name) {
        return Access.ofResource(requestContext(call, call.action(), name), Optional.empty())
                .compose(CompletableFuture::completedFuture);
    }

    /** Returns the resource, if it exists, to callers who may perform this action on it. */
    CompletableFuture<Optional<LocatedResource>> authorize(
            ApiCall call,
            Action action,
            ResourceName name,
            Supplier<CompletableFuture<Optional<LocatedResource>>> find) {
        if (call.caller().identity().trusted()) {
            return find.get();
        }
        long beganNanos = System.nanoTime();
        RequestContext asked = requestContext(call, action, name);
        return call.account().equals(name.account())
                ? find.get().thenCompose(found -> admitOwn(asked, found))
                : admitOther(call, asked, name).exceptionallyCompose(thrown -> late(thrown, beganNanos));
    }

    /**
     * Callers of the resource's own account are told that a resource does not exist if their scope allows the
     * operation.
     */
    private CompletableFuture<Optional<LocatedResource>> admitOwn(
            RequestContext asked, Optional<LocatedResource> found) {
        return found.map(policies::of)
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
                .thenCompose(policy ->
                        Access.ofResource(asked, policy).compose(allowed -> CompletableFuture.completedFuture(found)));
    }

    /**
     * A missing resource is represented by a stand-in without a policy, so access is refused. Before every refusal the
     * catalog's leader is asked, because a resource that this node does not know may be new.
     */
    private CompletableFuture<Optional<LocatedResource>> admitOther(
            ApiCall call, RequestContext asked, ResourceName name) {
        if (!PolicyEvaluator.dependsOnPolicy(asked)) {
            return ApiFailure.future(Access.denied(asked, Verdict.NOT_ALLOWED));
        }
        Optional<LocatedResource> known = router.known(name).map(placed -> LocatedResource.of(name, placed));
        return evaluated(asked, known.orElseGet(() -> new LocatedResource(name, NOBODY, router.decoyTablet(name))))
                .thenCompose(verdict -> verdict.match(
                        allowed -> CompletableFuture.completedFuture(known),
                        refusal -> call.await(router.query(
                                        TabletId.CATALOG, new CatalogQuery.Locate(name), call.deadlineNanos()))
                                .thenCompose(reply -> known.isEmpty() && reply instanceof CatalogReply.Placed placed
                                        ? admitNew(asked, LocatedResource.of(name, placed))
                                        : ApiFailure.future(refusal))));
    }

    private CompletableFuture<Optional<LocatedResource>> admitNew(RequestContext asked, LocatedResource resource) {
        return evaluated(asked, resource)
                .thenCompose(verdict ->
                        verdict.compose(allowed -> CompletableFuture.completedFuture(Optional.of(resource))));
    }

    private CompletableFuture<Validated<Action>> evaluated(RequestContext asked, LocatedResource resource) {
        return policiesOfOthers.of(resource).thenApply(policy -> Access.ofResource(asked, policy));
    }

    private RequestContext requestContext(ApiCall call, Action action, ResourceName name) {
        return new RequestContext(
                call.caller(),
                action,
                Arn.of(region, name),
                name.account(),
                Instant.ofEpochMilli(clockMillis.getAsLong()),
                "",
                call.conditionKeys());
    }

    private <T> CompletableFuture<T> late(Throwable thrown, long beganNanos) {
        CompletableFuture<T> refused = new CompletableFuture<>();
        Throwable cause = Failures.cause(thrown);
        boolean refusal = cause instanceof ApiFailure failure && isRefusal(failure.error());
        long leftNanos = TimeUnit.MILLISECONDS.toNanos(REFUSAL_MILLIS) - (System.nanoTime() - beganNanos);
        if (!refusal || leftNanos <= 0) {
            refused.completeExceptionally(cause);
            return refused;
        }
        try {
            var unused = timer.schedule(() -> refused.completeExceptionally(cause), leftNanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException stopping) {
            refused.completeExceptionally(cause);
        }
        return refused;
    }

    private static boolean isRefusal(ApiError error) {
        return error.shape() == ErrorShape.ACCESS_DENIED;
    }

    /**
     * Authorizes a call for a part of a resource that has its own ARN and policy. Refusals take equally long whether
     * the part exists or not.
     */
    public <T> CompletableFuture<T> authorizePart(
            ApiCall call,
            String account,
            CompletableFuture<T> part,
            Function<T, String> arn,
            Function<T, Optional<Policy>> policy) {
        long beganNanos = System.nanoTime();
        return call.caller().identity().trusted()
                ? part
                : part.thenCompose(found -> Access.ofResource(
                                        new RequestContext(
                                                call.caller(),
                                                call.action(),
                                                arn.apply(found),
                                                account,
                                                Instant.ofEpochMilli(clockMillis.getAsLong()),
                                                "",
                                                call.conditionKeys()),
                                        policy.apply(found))
                                .compose(allowed -> CompletableFuture.completedFuture(found)))
                        .exceptionallyCompose(thrown -> late(thrown, beganNanos));
    }

    /** Refuses a call only if the resource's policy explicitly denies an action that the call amounts to. */
    CompletableFuture<LocatedResource> refuseIfDenied(ApiCall call, Action action, LocatedResource resource) {
        if (call.caller().identity().trusted()) {
            return CompletableFuture.completedFuture(resource);
        }
        RequestContext asked = requestContext(call, action, resource.name());
        return policies.of(resource)
                .thenCompose(policy -> PolicyEvaluator.evaluate(asked, policy) == Verdict.DENIED
                        ? ApiFailure.future(Access.denied(asked, Verdict.DENIED))
                        : CompletableFuture.completedFuture(resource));
    }

    /**
     * Refuses to have a topic write to a target, unless the caller may write there or the target's policy admits the
     * topic. Completes with whether the caller's scope alone would not do. Between accounts nothing is checked, because
     * there each delivery needs the target's policy.
     */
    CompletableFuture<Boolean> authorizeDelivery(
            ApiCall call,
            ResourceName topic,
            ResourceName target,
            Supplier<CompletableFuture<Optional<LocatedResource>>> find) {
        if (call.caller().identity().trusted()
                || !call.account().equals(topic.account())
                || !call.account().equals(target.account())) {
            return CompletableFuture.completedFuture(false);
        }
        Action action = Action.of(target.kind(), target.kind() == ResourceKind.QUEUE ? "SendMessage" : "PutRecord");
        Instant now = Instant.ofEpochMilli(clockMillis.getAsLong());
        RequestContext write = new RequestContext(call.caller(), action, Arn.of(region, target), target.account(), now);
        RequestContext delivery = RequestContext.ofDelivery(
                Arn.of(region, topic), topic.account(), call.account(), target, write.arn(), now);
        return find.get()
                .thenCompose(found -> found.map(policies::current)
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())))
                .thenApply(policy -> {
                    if (policy.filter(one -> PolicyEvaluator.allowsService(delivery, one))
                            .isEmpty()) {
                        var unused = Access.ofResource(write, policy).orThrow();
                    }
                    return PolicyEvaluator.evaluate(write, Optional.empty()) != Verdict.ALLOWED;
                });
    }

    /** Authorizes a call for something that the caller's account owns within another's resource; empty if nothing. */
    <T> CompletableFuture<T> authorizeOwner(ApiCall call, ResourceName name, CompletableFuture<Optional<T>> ownPart) {
        CompletableFuture<T> part = ownPart.thenApply(found -> found.orElseThrow(
                () -> new ApiFailure(Access.denied(requestContext(call, call.action(), name), Verdict.NOT_ALLOWED))));
        return authorizePart(call, call.account(), part, any -> Arn.of(region, name), any -> Optional.empty());
    }
}
