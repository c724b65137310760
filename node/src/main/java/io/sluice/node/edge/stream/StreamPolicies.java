package io.sluice.node.edge.stream;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.api.v1.DeleteResourcePolicyRequest;
import io.sluice.api.v1.DeleteResourcePolicyResponse;
import io.sluice.api.v1.GetResourcePolicyRequest;
import io.sluice.api.v1.GetResourcePolicyResponse;
import io.sluice.api.v1.PutResourcePolicyRequest;
import io.sluice.api.v1.PutResourcePolicyResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.resource.PolicySyntax;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.protection.Protections;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.edge.stream.shard.Targets;
import io.sluice.node.model.stream.StreamSetting;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The resource policies of streams and consumers. */
record StreamPolicies(StreamRouting routing, Targets targets) {
    private static final int POLICY_CHARS_MAX = 20_480;

    CompletableFuture<PutResourcePolicyResponse> put(ApiCall call, PutResourcePolicyRequest request) {
        String policy = request.getPolicy();
        StreamErrors.require(
                policy.length() <= POLICY_CHARS_MAX,
                "Policy validation error: A policy has at most " + POLICY_CHARS_MAX + " characters");
        JsonNode parsed = JsonObjects.parse(policy)
                .orElseThrow(() -> StreamErrors.invalid("Policy validation error: This policy contains invalid Json"));
        StreamErrors.require(PolicySyntax.isValid(parsed), "Policy validation error: Syntax errors in policy");
        Protections.requireEnforced(call, ErrorShape.INVALID_ARGUMENT, policy);
        return set(call, request.getResourceArn(), request.getRequestId(), policy)
                .thenApply(before -> PutResourcePolicyResponse.getDefaultInstance());
    }

    CompletableFuture<GetResourcePolicyResponse> get(ApiCall call, GetResourcePolicyRequest request) {
        return targets.byArn(call, request.getResourceArn())
                .thenApply(found -> GetResourcePolicyResponse.newBuilder()
                        .setPolicy(found.policy().isEmpty() ? "{}" : found.policy())
                        .build());
    }

    CompletableFuture<DeleteResourcePolicyResponse> delete(ApiCall call, DeleteResourcePolicyRequest request) {
        return set(call, request.getResourceArn(), request.getRequestId(), "").thenApply(before -> {
            if (before.isEmpty()) {
                throw new ApiFailure(
                        ErrorShape.RESOURCE_NOT_FOUND,
                        "No resource policy found for resource ARN " + request.getResourceArn() + ".");
            }
            return DeleteResourcePolicyResponse.getDefaultInstance();
        });
    }

    /** Completes with the former policy. */
    private CompletableFuture<String> set(ApiCall call, String arn, String requestId, String policy) {
        String name = StreamSetting.POLICY.name();
        return targets.byArn(call, arn)
                .thenCompose(found -> routing.change(
                        call,
                        found.stream(),
                        requestId,
                        ApiOperation.CONFIGURE_STREAM,
                        new StreamCommand.Configure(
                                found.stream().id(), found.consumer(), new TreeMap<>(Map.of(name, policy)))))
                .thenApply(reply -> ((StreamReply.Configured) reply).before().getOrDefault(name, ""));
    }
}
