package io.sluice.client.cli.admin;

import io.sluice.api.v1.ActivateEncryptionKeyRequest;
import io.sluice.api.v1.EncryptionKeyStatus;
import io.sluice.api.v1.EncryptionServiceGrpc;
import io.sluice.api.v1.ListEncryptionKeysRequest;
import io.sluice.api.v1.RetireEncryptionKeyRequest;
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
import java.util.function.Supplier;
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

    static String summary(List<EncryptionKeyStatus> keys) {
        return keys.stream()
                .filter(key -> key.getState().equals("active"))
                .findFirst()
                .map(key -> "New messages and records are encrypted on disk with the key " + key.getKeyId() + ".")
                .orElse("Data on disk is not encrypted."
                        + (keys.isEmpty() ? "" : " 'sluice encryption activate' begins that."));
    }

    static List<Map<String, Object>> objects(List<EncryptionKeyStatus> keys) {
        return keys.stream()
                .map(key -> Fields.of(
                        "key_id", key.getKeyId(), "state", key.getState(), "missing_on", key.getMissingOnList()))
                .toList();
    }

    /** Repeats a call that searches all stored data until the search has ended, and shows its progress. */
    private static <R> R search(Cluster cluster, Supplier<R> call) {
        while (true) {
            try {
                return call.get();
            } catch (SluiceException.Rejected e) {
                if (!e.code().equals("SearchInProgress")) {
                    throw e;
                }
                cluster.err().println(String.valueOf(e.getMessage()).replaceFirst("\\. .*", ""));
            }
        }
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
                Optional<List<EncryptionKeyStatus>> searched = uses(client);
                List<EncryptionKeyStatus> keys = searched.orElseGet(() -> client.services()
                        .call(EncryptionServiceGrpc.getListEncryptionKeysMethod())
                        .getKeysList());
                Map<String, List<String>> uses = new LinkedHashMap<>();
                searched.orElse(List.of()).forEach(key -> uses.put(key.getKeyId(), key.getNeededByList()));
                List<List<String>> rows = keys.stream()
                        .map(key -> List.of(
                                key.getKeyId(),
                                key.getState(),
                                String.join(" ", key.getMissingOnList()),
                                String.join("; ", key.getNeededByList())))
                        .toList();
                out.print(
                        () -> Fields.of("keys", objects(keys), "needed_by", uses),
                        () -> Output.table(List.of("KEY", "STATE", "MISSING ON", "NEEDED BY"), rows) + "\n\n"
                                + summary(keys));
                return searched.isPresent() ? ExitCode.OK : ExitCode.ERROR;
            });
        }

        private Optional<List<EncryptionKeyStatus>> uses(SluiceClient client) {
            var request =
                    ListEncryptionKeysRequest.newBuilder().setFindUses(true).build();
            try {
                return Optional.of(search(
                                cluster,
                                () -> client.services()
                                        .call(EncryptionServiceGrpc.getListEncryptionKeysMethod(), request))
                        .getKeysList());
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
                var request =
                        ActivateEncryptionKeyRequest.newBuilder().setKeyId(key).build();
                String id = client.services()
                        .call(EncryptionServiceGrpc.getActivateEncryptionKeyMethod(), request)
                        .getKeyId();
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
                var request = RetireEncryptionKeyRequest.newBuilder()
                        .setKeyId(key)
                        .setForce(force)
                        .build();
                search(
                        cluster,
                        () -> client.services().call(EncryptionServiceGrpc.getRetireEncryptionKeyMethod(), request));
                out.print(() -> Map.of("key_id", key), () -> "retired");
            });
        }
    }
}
