package io.sluice.node.edge.resource;

import io.sluice.node.edge.access.Policy;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.edge.call.ApiFailure;
import io.sluice.node.edge.call.ErrorShape;

/**
 * Keeps settings from promising a protection that does not exist. With access keys, such a request is refused with what
 * to do. Development mode takes it, so that tests run unchanged.
 */
public final class Protections {
    private Protections() {}

    /**
     * Refuses a policy with a part that Sluice cannot evaluate.
     *
     * @param policy well-formed, as the caller wrote it; empty for none
     */
    public static void requireEnforced(ApiCall call, ErrorShape shape, String policy) {
        if (!call.caller().identity().trusted() && !policy.isEmpty()) {
            Policy.problemOf(policy).ifPresent(problem -> {
                throw new ApiFailure(
                        shape,
                        "Sluice cannot evaluate " + problem + ", so it could not enforce this policy. Remove or"
                                + " rewrite that part.");
            });
        }
    }
}
