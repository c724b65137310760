package io.sluice.node.edge.keys;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.AssumeRoleWithWebIdentityRequest;
import io.sluice.api.v1.AssumeRoleWithWebIdentityResponse;
import io.sluice.api.v1.GetCallerIdentityRequest;
import io.sluice.api.v1.GetCallerIdentityResponse;
import io.sluice.api.v1.IdentityServiceGrpc;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.access.Identity;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.edge.call.AuditLog;
import io.sluice.node.edge.call.Authenticator;
import io.sluice.node.edge.call.UnaryCalls;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.resource.ServiceParts;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Serves {@code IdentityService}. As on AWS, no policy applies.
 *
 * @param login empty in development mode
 */
public record IdentityEndpoint(ServiceParts parts, Optional<RoleLogin> login) implements ServiceEndpoint {
    @Override
    public ServerServiceDefinition bindService() {
        return ServerServiceDefinition.builder(IdentityServiceGrpc.getServiceDescriptor())
                .addMethod(
                        IdentityServiceGrpc.getGetCallerIdentityMethod(),
                        parts.local(Action.GET_CALLER_IDENTITY, IdentityEndpoint::identify))
                .addMethod(
                        IdentityServiceGrpc.getAssumeRoleWithWebIdentityMethod(),
                        new UnaryCalls<>(
                                this::anybody,
                                AuditLog.Gate.OPEN, // a log-in changes nothing, and senders need it
                                Action.ASSUME_ROLE,
                                request -> parts.times().deadlineNanos(),
                                tablet -> Optional.empty(),
                                this::assumeRole))
                .build();
    }

    /** The token in the request is the credential. */
    private CompletableFuture<Caller> anybody(Metadata headers, Attributes connection) {
        return CompletableFuture.completedFuture(Authenticator.caller(Identity.anonymous(login.isEmpty()), connection));
    }

    private CompletableFuture<AssumeRoleWithWebIdentityResponse> assumeRole(
            ApiCall call, AssumeRoleWithWebIdentityRequest request) {
        return login.isPresent()
                ? login.get().openSession(request)
                : CompletableFuture.completedFuture(RoleLogin.developmentSession(request));
    }

    private static GetCallerIdentityResponse identify(ApiCall call, GetCallerIdentityRequest request) {
        Identity identity = call.caller().identity();
        return GetCallerIdentityResponse.newBuilder()
                .setUserId(identity.credential().isEmpty() ? identity.name() : identity.userId())
                .setAccount(identity.account())
                .setArn(identity.sessionArn())
                .build();
    }
}
