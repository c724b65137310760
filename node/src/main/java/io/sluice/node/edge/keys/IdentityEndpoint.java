package io.sluice.node.edge.keys;

import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.GetCallerIdentityRequest;
import io.sluice.api.v1.GetCallerIdentityResponse;
import io.sluice.api.v1.IdentityServiceGrpc;
import io.sluice.node.edge.access.Action;
import io.sluice.node.edge.access.Identity;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.resource.ServiceParts;

/** Serves {@code IdentityService} to every authenticated caller: as on AWS, no policy applies. */
public record IdentityEndpoint(ServiceParts parts) implements ServiceEndpoint {
    @Override
    public ServerServiceDefinition bindService() {
        return ServerServiceDefinition.builder(IdentityServiceGrpc.getServiceDescriptor())
                .addMethod(
                        IdentityServiceGrpc.getGetCallerIdentityMethod(),
                        parts.local(Action.GET_CALLER_IDENTITY, IdentityEndpoint::identify))
                .build();
    }

    private static GetCallerIdentityResponse identify(ApiCall call, GetCallerIdentityRequest request) {
        Identity identity = call.caller().identity();
        return GetCallerIdentityResponse.newBuilder()
                .setUserId(identity.credential().isEmpty() ? identity.name() : identity.credential())
                .setAccount(identity.account())
                .setArn(identity.arn())
                .build();
    }
}
