package io.sluice.node.edge.keys;

import io.sluice.api.v1.CreateAccessKeyRequest;
import io.sluice.api.v1.CreateRoleRequest;
import io.sluice.api.v1.CreateRoleResponse;
import io.sluice.api.v1.DeleteRoleRequest;
import io.sluice.api.v1.DeleteRoleResponse;
import io.sluice.api.v1.ListRolesRequest;
import io.sluice.api.v1.ListRolesResponse;
import io.sluice.api.v1.RoleInfo;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.AccessKey;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Creates, lists and deletes roles. Never blocks.
 *
 * @param issuers the names in {@code access.issuers}
 */
public record RoleOperations(
        Router router,
        CallIds ids,
        SecretSeal seal,
        AccessKeyOperations keys,
        List<String> issuers,
        SecureRandom random) {
    public CompletableFuture<CreateRoleResponse> create(ApiCall call, CreateRoleRequest request) {
        String account = request.getAccount().isEmpty() ? call.account() : request.getAccount();

        RoleName role = new RoleName(account, request.getName());
        return checked(account, request)
                .then(good -> ids.of(call, request.getRequestId(), ApiOperation.CREATE_ROLE))
                .compose(id -> execute(
                        call, id.only(), new CatalogCommand.PutKey(keys.encrypted(newRole(role, request))), role))
                .thenApply(reply -> CreateRoleResponse.newBuilder()
                        .setRole(show(((CatalogReply.Keys) reply).keys().get(0)))
                        .build());
    }

    private Validated<String> checked(String account, CreateRoleRequest request) {
        if (!issuers.contains(request.getIssuer())) {
            return AccessKeyOperations.bad("issuer", "Must be a name in access.issuers, which has " + issuers + ".");
        }
        if (!AccessKeyOperations.arePatterns(request.getSubjectsList())) {
            return AccessKeyOperations.bad("subjects", "Must be 1 to 50 patterns of 1 to 512 visible characters.");
        }
        return AccessKeyOperations.checked(
                account,
                CreateAccessKeyRequest.newBuilder()
                        .setName(request.getName())
                        .addAllActions(request.getActionsList())
                        .addAllResources(request.getResourcesList())
                        .build());
    }

    private AccessKey newRole(RoleName role, CreateRoleRequest request) {
        byte[] secret = NewKeys.secret(random).getBytes(StandardCharsets.US_ASCII);
        return new AccessKey(
                role.id(),
                role.account(),
                role.name(),
                seal.seal(role.id(), role.account(), secret),
                seal.sealing(),
                request.getActionsList(),
                request.getResourcesList(),
                0,
                0,
                request.getIssuer(),
                request.getSubjectsList());
    }

    public CompletableFuture<ListRolesResponse> list(ApiCall call, ListRolesRequest request) {
        return call.await(router.query(TabletId.CATALOG, CatalogQuery.ListKeys.ROLES, call.deadlineNanos()))
                .thenApply(reply -> ListRolesResponse.newBuilder()
                        .addAllRoles(((CatalogReply.Keys) reply)
                                .keys().stream().map(RoleOperations::show).toList())
                        .build());
    }

    public CompletableFuture<DeleteRoleResponse> delete(ApiCall call, DeleteRoleRequest request) {
        String given = request.getName();
        RoleName role = RoleName.ofArn(given.startsWith("arn:") ? given : new RoleName(call.account(), given).arn())
                .orElseThrow(() -> new ApiFailure(
                        ErrorShape.INVALID_PARAMETER_VALUE,
                        "Value for parameter name is invalid. Reason: Must be the name or the ARN of a role."));
        return ids.of(call, request.getRequestId(), ApiOperation.DELETE_ROLE)
                .compose(id -> execute(call, id.only(), new CatalogCommand.DropKey(role.id()), role))
                .thenApply(reply -> DeleteRoleResponse.getDefaultInstance());
    }

    private CompletableFuture<Reply> execute(ApiCall call, RequestId id, Command command, RoleName role) {
        return keys.execute(call, id, command, rejected -> error(rejected, role));
    }

    private static ApiError error(Reply.Rejected rejected, RoleName role) {
        if (rejected.code() == RejectionCode.ACCESS_KEY_EXISTS) {
            return new ApiError(ErrorShape.RESOURCE_IN_USE, "The role " + role.arn() + " exists already.");
        }
        return rejected.code() == RejectionCode.ACCESS_KEY_MISSING
                ? new ApiError(ErrorShape.RESOURCE_NOT_FOUND, "There is no role " + role.arn() + ".")
                : new ApiError(ErrorShape.OVER_LIMIT, "No further role can be made: " + rejected.detail());
    }

    private static RoleInfo show(AccessKey role) {
        return RoleInfo.newBuilder()
                .setArn(new RoleName(role.account(), role.name()).arn())
                .setIssuer(role.issuer())
                .addAllSubjects(role.subjects())
                .addAllActions(role.actions())
                .addAllResources(role.resources())
                .setCreatedTimestamp(role.createdMillis())
                .setLastUsedTimestamp(role.usedMillis())
                .build();
    }
}
