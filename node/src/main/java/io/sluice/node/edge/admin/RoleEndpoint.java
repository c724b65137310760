package io.sluice.node.edge.admin;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.RoleServiceGrpc;
import io.sluice.node.edge.keys.RoleOperations;

/** Implements {@code RoleService}. Does not block. */
public record RoleEndpoint(RoleOperations roles, AdminBinder binder) implements BindableService {
    @Override
    public ServerServiceDefinition bindService() {
        ServerServiceDefinition.Builder service =
                ServerServiceDefinition.builder(RoleServiceGrpc.getServiceDescriptor());
        binder.unary(service, RoleServiceGrpc.getCreateRoleMethod(), roles::create);
        binder.unary(service, RoleServiceGrpc.getListRolesMethod(), roles::list);
        binder.unary(service, RoleServiceGrpc.getDeleteRoleMethod(), roles::delete);
        return service.build();
    }
}
