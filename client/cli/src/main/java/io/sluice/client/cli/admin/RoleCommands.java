package io.sluice.client.cli.admin;

import io.sluice.api.v1.CreateRoleRequest;
import io.sluice.api.v1.DeleteRoleRequest;
import io.sluice.api.v1.RoleInfo;
import io.sluice.api.v1.RoleServiceGrpc;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.UsageErrors;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "role",
        mixinStandardHelpOptions = true,
        description = "Creates, lists and deletes the roles that OIDC tokens assume.",
        subcommands = {RoleCommands.Create.class, RoleCommands.ListAll.class, RoleCommands.Delete.class})
public final class RoleCommands implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand: create, list or delete");
    }

    @Command(name = "create", mixinStandardHelpOptions = true, description = "Creates a role and prints its ARN.")
    static final class Create implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "NAME", description = "1 to 64 letters, digits and +=,.@_-")
        private String name;

        @Option(names = "--issuer", required = true, paramLabel = "NAME", description = "A name in access.issuers.")
        private String issuer;

        @Option(
                names = "--subject",
                required = true,
                paramLabel = "PATTERN",
                description = "Whose tokens may assume it, such as 'system:serviceaccount:shop:*'; repeatable.")
        private List<String> subjects;

        @Mixin
        private ScopeOptions scope;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                var request = CreateRoleRequest.newBuilder()
                        .setAccount(scope.account)
                        .setName(name)
                        .setIssuer(issuer)
                        .addAllSubjects(subjects)
                        .addAllActions(scope.actions)
                        .addAllResources(scope.resources)
                        .build();
                RoleInfo role = client.services()
                        .call(RoleServiceGrpc.getCreateRoleMethod(), request)
                        .getRole();
                out.print(() -> object(role), role::getArn);
            });
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the roles.")
    static final class ListAll implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<RoleInfo> roles = client.services()
                        .call(RoleServiceGrpc.getListRolesMethod())
                        .getRolesList();
                out.print(
                        () -> Map.of(
                                "roles",
                                roles.stream().map(RoleCommands::object).toList()),
                        () -> Output.table(
                                List.of("ROLE", "ISSUER", "SUBJECTS", "ALLOWS", "ON", "LAST USED"),
                                roles.stream().map(RoleCommands::row).toList()));
            });
        }
    }

    @Command(name = "delete", mixinStandardHelpOptions = true, description = "Deletes a role, and ends its sessions.")
    static final class Delete implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "ROLE", description = "Its ARN, or its name in your account.")
        private String role;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                var request = DeleteRoleRequest.newBuilder().setName(role).build();
                client.services().call(RoleServiceGrpc.getDeleteRoleMethod(), request);
                out.print(() -> Map.of("role", role), () -> "deleted " + role + "\n" + KeyCommands.WORK_GOES_ON);
            });
        }
    }

    private static List<String> row(RoleInfo role) {
        return List.of(
                role.getArn(),
                role.getIssuer(),
                String.join(",", role.getSubjectsList()),
                String.join(",", role.getActionsList()),
                String.join(",", role.getResourcesList()),
                KeyCommands.timeInTable(role.getLastUsedTimestamp()));
    }

    private static Map<String, Object> object(RoleInfo role) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("arn", role.getArn());
        object.put("issuer", role.getIssuer());
        object.put("subjects", role.getSubjectsList());
        object.put("actions", role.getActionsList());
        object.put("resources", role.getResourcesList());
        object.put("created", KeyCommands.timeInJson(role.getCreatedTimestamp()));
        object.put("last_used", KeyCommands.timeInJson(role.getLastUsedTimestamp()));
        return object;
    }
}
