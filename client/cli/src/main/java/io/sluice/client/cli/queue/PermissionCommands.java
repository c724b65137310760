package io.sluice.client.cli.queue;

import io.sluice.client.Permission;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that add and remove statements of a queue's policy. */
final class PermissionCommands {
    private PermissionCommands() {}

    @Command(
            name = "permit",
            mixinStandardHelpOptions = true,
            description = "Adds a statement to a queue's policy that allows accounts to perform actions.")
    static final class Permit implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Parameters(index = "1", paramLabel = "LABEL", description = "Name of the new statement, unique in the policy.")
        private String label;

        @Option(
                names = "--account",
                required = true,
                paramLabel = "ID",
                description = "Account ID of 12 digits; repeatable.")
        private List<String> accounts = new ArrayList<>();

        @Option(
                names = "--action",
                required = true,
                paramLabel = "NAME",
                description = "AWS name of an operation, such as SendMessage, or * for all; repeatable, up to 7.")
        private List<String> actions = new ArrayList<>();

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.queues().addPermission(queue.nameOrUrl(), new Permission(label, accounts, actions));
                out.print(() -> Fields.of("name", queue.name(), "permitted", label), () -> "permitted");
            });
        }
    }

    @Command(
            name = "revoke",
            mixinStandardHelpOptions = true,
            description = "Removes a statement from a queue's policy; removing the last one deletes the policy.")
    static final class Revoke implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private NamedQueue queue;

        @Parameters(index = "1", paramLabel = "LABEL", description = "Name of the statement.")
        private String label;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.queues().removePermission(queue.nameOrUrl(), label);
                out.print(() -> Fields.of("name", queue.name(), "revoked", label), () -> "revoked");
            });
        }
    }
}
