package io.sluice.node.api.access;

import io.sluice.node.api.access.Policy.Finding;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a request is allowed, by the rules of AWS. An explicit denial always wins. Within an account, either
 * the caller's scope or a policy that names the caller is sufficient. Across accounts both must allow the request, and
 * some actions are never allowed. Pure function.
 */
public final class PolicyEvaluator {
    /** The way out of a policy that denies its own change, which on AWS is open to an account's root user. */
    private static final Action REPLACE_POLICY = Action.ofAdministration("ReplacePolicy");

    private static final Set<String> ON_POLICIES = Set.of(
            "sqs:getqueueurl",
            "sqs:getqueueattributes",
            "sqs:setqueueattributes",
            "sns:gettopicattributes",
            "sns:settopicattributes",
            "kinesis:getresourcepolicy",
            "kinesis:putresourcepolicy",
            "kinesis:deleteresourcepolicy");

    private PolicyEvaluator() {}

    /** The decision about a request. */
    public enum Verdict {
        ALLOWED,
        /** A required permission is missing. */
        NOT_ALLOWED,
        /** The resource's policy explicitly denies the request. */
        DENIED
    }

    /**
     * Decides about a request.
     *
     * @param policy the resource's policy, if it has one
     */
    public static Verdict evaluate(RequestContext call, Optional<Policy> policy) {
        Identity identity = call.caller().identity();
        if (identity.trusted()) {
            return Verdict.ALLOWED;
        }
        Finding finding = policy.map(one -> one.about(call)).orElse(Finding.SILENT);
        if (finding == Finding.DENIED
                || policy.filter(one -> deniesImplied(one, call)).isPresent()) {
            return mayReplacePolicy(call) ? Verdict.ALLOWED : Verdict.DENIED;
        }
        boolean allowed = isOwn(call)
                ? finding == Finding.ALLOWED || isInScope(call)
                : finding != Finding.SILENT && dependsOnPolicy(call);
        return allowed ? Verdict.ALLOWED : Verdict.NOT_ALLOWED;
    }

    /** True if a policy could allow this request on another account's resource; if not, the policy need not be read. */
    public static boolean dependsOnPolicy(RequestContext call) {
        return isInScope(call) && !call.action().isOwnerOnly();
    }

    /** Whether a policy lets a service act for one of its resources, such as SNS for a topic. */
    public static boolean allowsService(RequestContext call, Policy policy) {
        return policy.about(call) == Finding.ALLOWED;
    }

    /** The scope must spell the permission out, so that no key gets it through a wildcard. */
    private static boolean mayReplacePolicy(RequestContext call) {
        return ON_POLICIES.contains(call.action().comparable())
                && isOwn(call)
                && isInScope(call)
                && call.caller().identity().scope().actions().contains(REPLACE_POLICY.comparable());
    }

    private static boolean isOwn(RequestContext call) {
        return call.caller().account().equals(call.owner());
    }

    private static boolean isInScope(RequestContext call) {
        return call.caller().identity().scope().allows(call.action(), call.arn());
    }

    private static boolean deniesImplied(Policy policy, RequestContext call) {
        return ImpliedActions.of(call.action())
                .filter(action -> policy.about(call.as(action)) == Finding.DENIED)
                .isPresent();
    }
}
