package io.sluice.node.edge.resource;

import com.google.protobuf.Message;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.edge.call.UnaryCalls;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Adds the cluster's region to the refusal of a request that has an ARN of another: AWS's texts do not tell. */
record RegionHint<Q, R>(UnaryCalls.Operation<Q, R> operation, String region) implements UnaryCalls.Operation<Q, R> {
    private static final Set<ErrorShape> NOT_ABOUT_ARNS =
            Set.of(ErrorShape.ACCESS_DENIED, ErrorShape.REQUEST_THROTTLED);

    @Override
    public CompletableFuture<R> run(ApiCall call, Q request) {
        if (call.caller().identity().trusted()) {
            return operation.run(call, request);
        }
        return CompletableFuture.completedFuture(request)
                .thenCompose(given -> operation.run(call, given))
                .exceptionallyCompose(thrown -> CompletableFuture.failedFuture(explained(thrown, (Message) request)));
    }

    private Throwable explained(Throwable thrown, Message request) {
        return Failures.cause(thrown) instanceof ApiFailure failure
                        && failure.error().senderFault()
                        && !NOT_ABOUT_ARNS.contains(failure.error().shape())
                        && namesOtherRegion(request)
                ? new ApiFailure(
                        failure.error().shape(),
                        failure.error().text() + " (An ARN has another region than this cluster, whose edge.region is "
                                + region + ".)")
                : thrown;
    }

    private boolean namesOtherRegion(Message request) {
        return request.getAllFields().entrySet().stream()
                .filter(field ->
                        field.getKey().getName().matches("\\w*arn|endpoint|table_name|attributes|attribute_value"))
                .flatMap(
                        field -> Arn.REGION.matcher(field.getValue().toString()).results())
                .anyMatch(found -> !found.group().equals(region));
    }
}
