package io.sluice.client.cli.admin;

import io.sluice.client.EncryptionClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of encryption at rest. */
@Command(
        name = "encryption",
        mixinStandardHelpOptions = true,
        description = "Lists, activates and retires the keys that encrypt data on disk.",
        subcommands = {
            EncryptionCommands.ListKeys.class,
            EncryptionCommands.Activate.class,
            EncryptionCommands.Retire.class
        })
public final class EncryptionCommands {
    private static final Duration CALL = Duration.ofSeconds(30);

    private EncryptionCommands() {}

    static String summary(List<EncryptionClient.Key> keys) {
        return keys.stream()
                .filter(key -> key.state().equals("active"))
                .findFirst()
                .map(key -> "New messages and records are encrypted on disk with the key " + key.id() + ".")
                .orElse("Data on disk is not encrypted."
                        + (keys.isEmpty() ? "" : " 'sluice encryption activate' begins that."));
    }

    static List<Map<String, Object>> objects(List<EncryptionClient.Key> keys) {
        return keys.stream()
                .map(key -> Fields.of("key_id", key.id(), "state", key.state(), "missing_on", key.missingOn()))
                .toList();
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Shows the keys, the nodes that lack one, and what still needs a former key.")
    static final class ListKeys implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return cluster.call(CALL, (client, out) -> {
                Optional<Map<EncryptionClient.Key, List<String>>> searched = uses(client);
                Map<EncryptionClient.Key, List<String>> found = searched.orElse(Map.of());
                List<EncryptionClient.Key> keys =
                        found.isEmpty() ? client.encryption().keys() : List.copyOf(found.keySet());
                Map<String, List<String>> uses = new LinkedHashMap<>();
                found.forEach((key, neededBy) -> uses.put(key.id(), neededBy));
                List<List<String>> rows = keys.stream()
                        .map(key -> List.of(
                                key.id(),
                                key.state(),
                                String.join(" ", key.missingOn()),
                                String.join("; ", uses.getOrDefault(key.id(), List.of()))))
                        .toList();
                out.print(
                        () -> Fields.of("keys", objects(keys), "needed_by", uses),
                        () -> Output.table(List.of("KEY", "STATE", "MISSING ON", "NEEDED BY"), rows) + "\n\n"
                                + summary(keys));
                return searched.isPresent() ? ExitCode.OK : ExitCode.ERROR;
            });
        }

        private Optional<Map<EncryptionClient.Key, List<String>>> uses(SluiceClient client) {
            try {
                return Optional.of(client.encryption().uses(cluster.err()::println));
            } catch (SluiceException e) {
                cluster.err().println("sluice: cannot tell what needs the former keys: " + e.getMessage());
                return Optional.empty();
            }
        }
    }

    @Command(
            name = "activate",
            mixinStandardHelpOptions = true,
            description = "Encrypts all new data with a key that is in every node's file.")
    static final class Activate implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "KEY", arity = "0..1", description = "Its id (default: the last in the file).")
        private String key = "";

        @Override
        public Integer call() {
            return cluster.run(CALL, (client, out) -> {
                String id = client.encryption().activate(key);
                out.print(() -> Map.of("key_id", id), () -> "all nodes encrypt with " + id);
            });
        }
    }

    @Command(
            name = "retire",
            mixinStandardHelpOptions = true,
            description =
                    "Lets nodes run without a former key, unless stored data needs it. Backups may still need it.")
    static final class Retire implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "KEY", description = "Its id.")
        private String key;

        @Option(names = "--force", description = "Also if stored data needs it, which then becomes unreadable.")
        private boolean force;

        @Override
        public Integer call() {
            return cluster.run(CALL, (client, out) -> {
                client.encryption().retire(key, force, cluster.err()::println);
                out.print(() -> Map.of("key_id", key), () -> "retired");
            });
        }
    }
}
