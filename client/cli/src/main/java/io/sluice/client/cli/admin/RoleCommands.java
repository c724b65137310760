package io.sluice.client.cli.admin;

import io.sluice.client.RoleClient.Grant;
import io.sluice.client.RoleClient.Role;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.UsageErrors;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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
                Role role = client.roles()
                        .create(scope.account, name, new Grant(issuer, subjects, scope.actions, scope.resources));
                out.print(() -> object(role), role::arn);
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
                List<Role> roles = client.roles().list();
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
                client.roles().delete(role);
                out.print(() -> Map.of("role", role), () -> "deleted " + role + "\n" + KeyCommands.WORK_GOES_ON);
            });
        }
    }

    private static List<String> row(Role role) {
        return List.of(
                role.arn(),
                role.grant().issuer(),
                String.join(",", role.grant().subjects()),
                String.join(",", role.grant().actions()),
                String.join(",", role.grant().resources()),
                role.lastUsed()
                        .map(time -> time.truncatedTo(ChronoUnit.SECONDS).toString())
                        .orElse("never"));
    }

    private static Map<String, Object> object(Role role) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("arn", role.arn());
        object.put("issuer", role.grant().issuer());
        object.put("subjects", role.grant().subjects());
        object.put("actions", role.grant().actions());
        object.put("resources", role.grant().resources());
        object.put("created", role.created().toString());
        object.put("last_used", role.lastUsed().map(Instant::toString).orElse(""));
        return object;
    }
}
