package io.sluice.node.edge.stream;

import io.sluice.api.v1.DescribeAccountSettingsResponse;
import io.sluice.api.v1.MinimumThroughputBillingCommitmentOutput;
import io.sluice.api.v1.UpdateAccountSettingsRequest;
import io.sluice.api.v1.UpdateAccountSettingsResponse;
import io.sluice.api.v1.UpdateStreamWarmThroughputResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.edge.stream.shard.StreamRouting;
import java.util.concurrent.CompletableFuture;

/** Nothing is billed here, so every account is one without a billing commitment. */
record BillingOperations(StreamRouting routing) {
    private static final String DISABLED = "DISABLED";
    private static final MinimumThroughputBillingCommitmentOutput NONE =
            MinimumThroughputBillingCommitmentOutput.newBuilder()
                    .setStatus(DISABLED)
                    .build();

    CompletableFuture<DescribeAccountSettingsResponse> describe(ApiCall call) {
        return routing.permitAccount(call)
                .thenApply(allowed -> DescribeAccountSettingsResponse.newBuilder()
                        .setMinimumThroughputBillingCommitment(NONE)
                        .build());
    }

    CompletableFuture<UpdateAccountSettingsResponse> update(ApiCall call, UpdateAccountSettingsRequest request) {
        StreamErrors.require(
                request.getMinimumThroughputBillingCommitment().getStatus().equals(DISABLED),
                "Sluice bills nothing, so the commitment can only be DISABLED.");
        return routing.permitAccount(call)
                .thenApply(allowed -> UpdateAccountSettingsResponse.newBuilder()
                        .setMinimumThroughputBillingCommitment(NONE)
                        .build());
    }

    CompletableFuture<UpdateStreamWarmThroughputResponse> warm(ApiCall call) {
        return ApiFailure.future(new ApiError(
                ErrorShape.VALIDATION,
                "Account " + call.account() + " is not enabled for minimum throughput billing commitment"));
    }
}
