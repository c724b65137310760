package io.sluice.node.app.routes;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.Failures;
import io.sluice.node.edge.call.Access;
import io.sluice.node.edge.call.AuditLog;
import io.sluice.node.edge.call.Authenticator;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Lets only keys with {@code sluice:GetMetrics} read the metrics, which name the resources of all accounts. */
public final class MetricsAccess {
    private static final Action GET_METRICS = Action.ofAdministration("GetMetrics");

    private volatile Function<Metadata, CompletableFuture<Action>> check =
            headers -> CompletableFuture.failedFuture(ProposeFailure.unknown("the node is starting"));

    public void use(Authenticator callers, String clusterAccount) {
        check = headers -> callers.of(headers, Attributes.EMPTY)
                .thenApply(caller ->
                        Access.ofCluster(caller, GET_METRICS, clusterAccount).orThrow());
    }

    /** Completes with OK, or with the status of the refusal. */
    public CompletableFuture<HttpStatus> decide(ServiceRequestContext context) {
        String authorization = context.request().headers().get(HttpHeaderNames.AUTHORIZATION, "");
        Metadata headers = new Metadata();
        headers.put(Authenticator.AUTHORIZATION, authorization);
        return check.apply(headers).thenApply(allowed -> HttpStatus.OK).exceptionally(thrown -> {
            ApiError error = Failures.error(thrown);
            if (!error.senderFault()) {
                return HttpStatus.SERVICE_UNAVAILABLE;
            }
            AuditLog.refused(
                    authorization,
                    Optional.ofNullable(context.remoteAddress().getAddress()),
                    GET_METRICS.name(),
                    error.shape().name());
            return HttpStatus.FORBIDDEN;
        });
    }
}
