package io.sluice.node.edge.call;

import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.access.Identity;
import io.sluice.node.api.access.Policy;
import io.sluice.node.api.access.PolicyEvaluator;
import io.sluice.node.api.access.PolicyEvaluator.Verdict;
import io.sluice.node.api.access.RequestContext;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Validated;
import io.sluice.node.model.ResourceKind;
import java.time.Instant;
import java.util.Optional;

/**
 * The only place that decides whether a call is allowed. Every operation of every API asks here before it does
 * anything: queue operations when the queue is looked up, cluster operations when they begin.
 */
public final class Access {
    /** Added for keys that only allow administration, such as the root key, the only key of a new cluster. */
    private static final String ADMINISTRATOR =
            ". This access key is for administration only; create another: sluice key create NAME";

    /** The resource of all cluster operations. */
    private static final String CLUSTER_ARN = "arn:sluice:cluster:::cluster";

    private Access() {}

    /**
     * Authorizes a cluster operation; only the scope of the caller's own key can allow it. Outside the cluster's own
     * account the scope must name it: a tenant's {@code *} ends at the tenant's account.
     */
    public static Validated<Action> ofCluster(Caller caller, Action action, String clusterAccount) {
        RequestContext asked = new RequestContext(caller, action, CLUSTER_ARN, caller.account(), Instant.EPOCH);
        Identity identity = caller.identity();
        boolean mayAdminister = identity.trusted()
                || identity.account().equals(clusterAccount)
                || identity.scope().namedAdministration().allows(action, CLUSTER_ARN);
        return mayAdminister ? decided(asked, Optional.empty()) : Validated.bad(denied(asked, Verdict.NOT_ALLOWED));
    }

    /** Authorizes an operation on a resource that has this policy. */
    public static Validated<Action> ofResource(RequestContext call, Optional<Policy> policy) {
        return decided(call, policy);
    }

    private static Validated<Action> decided(RequestContext call, Optional<Policy> policy) {
        Verdict verdict = PolicyEvaluator.evaluate(call, policy);
        if (verdict == Verdict.ALLOWED) {
            return Validated.good(call.action());
        }
        ApiError error = denied(call, verdict);
        return Validated.bad(policy.flatMap(Policy::problem)
                .filter(any ->
                        verdict == Verdict.DENIED && call.caller().account().equals(call.owner()))
                .map(problem -> new ApiError(
                        error.shape(),
                        error.text() + ". Sluice cannot evaluate " + problem
                                + " in that policy, and denies what depends on it"))
                .orElse(error));
    }

    /**
     * The error for a denied call. The text is the same whether or not the resource exists; other accounts do not learn
     * what its policy says either.
     */
    public static ApiError denied(RequestContext call, Verdict verdict) {
        Caller caller = call.caller();
        boolean told = verdict == Verdict.DENIED && caller.account().equals(call.owner());
        return new ApiError(
                ErrorShape.ACCESS_DENIED,
                "User: " + caller.identity().arn() + " is not authorized to perform: "
                        + call.action().comparable() + " on resource: " + call.arn()
                        + (told ? " with an explicit deny in a resource-based policy" : "")
                        + (caller.identity().scope().administersOnly()
                                ? ADMINISTRATOR + scopeOption(call.action())
                                : ""));
    }

    /** A new key may use queues unless this option says otherwise. */
    private static String scopeOption(Action action) {
        String service = action.name().substring(0, action.name().indexOf(':'));
        return service.equals(ResourceKind.QUEUE.service()) ? "" : " --allow '" + service + ":*'";
    }
}
