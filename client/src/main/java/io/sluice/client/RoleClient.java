package io.sluice.client;

import io.sluice.api.v1.CreateRoleRequest;
import io.sluice.api.v1.DeleteRoleRequest;
import io.sluice.api.v1.ListRolesRequest;
import io.sluice.api.v1.RoleInfo;
import io.sluice.api.v1.RoleServiceGrpc;
import io.sluice.client.transport.Transport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Creates, lists and deletes the roles that the holders of OIDC tokens assume. Thread-safe. */
public final class RoleClient {
    private final PromptCalls calls;
    private final Transport transport;

    /**
     * Who may assume a role, and what it allows. Each list has 1 to 50 patterns with the wildcards * and ?.
     *
     * @param issuer a name in the nodes' setting {@code access.issuers}
     * @param subjects the claims {@code sub} of its tokens
     */
    public record Grant(String issuer, List<String> subjects, List<String> actions, List<String> resources) {
        public Grant {
            subjects = List.copyOf(subjects);
            actions = List.copyOf(actions);
            resources = List.copyOf(resources);
        }
    }

    /**
     * A role.
     *
     * @param lastUsed accurate to a few minutes; empty when never used
     */
    public record Role(String arn, Grant grant, Instant created, Optional<Instant> lastUsed) {}

    RoleClient(PromptCalls calls, Transport transport) {
        this.calls = calls;
        this.transport = transport;
    }

    /**
     * Creates a role.
     *
     * @param account twelve digits; empty for the caller's own account
     */
    public Role create(String account, String name, Grant grant) {
        CreateRoleRequest request = CreateRoleRequest.newBuilder()
                .setAccount(account)
                .setName(name)
                .setIssuer(grant.issuer())
                .addAllSubjects(grant.subjects())
                .addAllActions(grant.actions())
                .addAllResources(grant.resources())
                .setRequestId(transport.nextRequestId())
                .build();
        return read(calls.work(RoleServiceGrpc.getCreateRoleMethod(), request, Duration.ZERO)
                .getRole());
    }

    public List<Role> list() {
        return calls
                .work(RoleServiceGrpc.getListRolesMethod(), ListRolesRequest.getDefaultInstance(), Duration.ZERO)
                .getRolesList()
                .stream()
                .map(RoleClient::read)
                .toList();
    }

    /** Deletes a role, by its ARN or by its name in the caller's account. Its sessions end within moments. */
    public void delete(String name) {
        DeleteRoleRequest request = DeleteRoleRequest.newBuilder()
                .setName(name)
                .setRequestId(transport.nextRequestId())
                .build();
        calls.work(RoleServiceGrpc.getDeleteRoleMethod(), request, Duration.ZERO);
    }

    private static Role read(RoleInfo role) {
        return new Role(
                role.getArn(),
                new Grant(role.getIssuer(), role.getSubjectsList(), role.getActionsList(), role.getResourcesList()),
                Instant.ofEpochMilli(role.getCreatedTimestamp()),
                Optional.of(role.getLastUsedTimestamp())
                        .filter(millis -> millis != 0)
                        .map(Instant::ofEpochMilli));
    }
}
