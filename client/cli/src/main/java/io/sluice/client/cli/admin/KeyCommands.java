package io.sluice.client.cli.admin;

import io.sluice.client.AccessCredentials;
import io.sluice.client.AccessKeyInfo;
import io.sluice.client.NewAccessKey;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.UsageErrors;
import java.io.IOException;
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
        name = "key",
        mixinStandardHelpOptions = true,
        description = "Creates, lists and deletes access keys.",
        subcommands = {KeyCommands.Create.class, KeyCommands.ListAll.class, KeyCommands.Delete.class})
public final class KeyCommands implements Runnable {
    /** Also for roles. */
    static final String WORK_GOES_ON =
            "the work that it set up goes on: `queue pipe list`, `stream pipe list`, `firehose list` and `schedule list` show each creator";

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing subcommand: create, list or delete");
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Creates a key and prints its secret, which is shown only once.")
    static final class Create implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "NAME", description = "User name of the key: 1 to 64 letters, digits and +=,.@_-")
        private String name;

        @Mixin
        private ScopeOptions scope;

        @Option(
                names = "--credentials",
                paramLabel = "ID:SECRET",
                description = "Its id and secret, or @FILE (default: random ones).")
        private String chosen = "";

        @Override
        public Integer call() throws IOException {
            return cluster.run((client, out) -> {
                NewAccessKey made = chosen.isEmpty()
                        ? client.keys().create(scope.account, name, scope.actions, scope.resources)
                        : client.keys()
                                .create(
                                        scope.account,
                                        name,
                                        scope.actions,
                                        scope.resources,
                                        AccessCredentials.parse(
                                                BodyText.setting(chosen).strip()));
                try {
                    print(made, out);
                } catch (CommandFailure unwritten) {
                    if (chosen.isEmpty()) {
                        deleteUnseen(client, made.key().keyId());
                    }
                    throw unwritten;
                }
            });
        }

        private void print(NewAccessKey made, Output out) {
            Map<String, Object> object = object(made.key());
            if (!chosen.isEmpty()) {
                // Its creator has the secret, and this output may go into the log of a job.
                out.print(
                        () -> object,
                        () -> "key     " + made.key().keyId() + "\naccount "
                                + made.key().account());
                return;
            }
            object.put("secret", made.credentials().secret());
            out.print(
                    () -> object,
                    () -> "key     " + made.key().keyId() + "\nsecret  "
                            + made.credentials().secret() + "\naccount "
                            + made.key().account() + "\n\nTo use it: export SLUICE_CREDENTIALS="
                            + made.credentials().written() + "\nThe secret is not shown again."
                            + (made.key().sealed()
                                    ? ""
                                    : " The cluster stores it unencrypted: see access.sealingFile."));
            out.sync();
        }

        /** Nobody can use a key whose secret was not shown. */
        private void deleteUnseen(SluiceClient client, String keyId) {
            try {
                client.keys().delete(keyId);
                cluster.err().println("sluice: the new key is deleted again, because its secret was not shown");
            } catch (SluiceException e) {
                cluster.err().println("sluice: the secret was not shown; delete the key: sluice key delete " + keyId);
            }
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the keys, without their secrets.")
    static final class ListAll implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<AccessKeyInfo> keys = client.keys().list();
                out.print(
                        () -> Map.of(
                                "keys", keys.stream().map(KeyCommands::object).toList()),
                        () -> Output.table(
                                List.of("KEY", "ACCOUNT", "NAME", "ALLOWS", "ON", "CREATED", "LAST USED"),
                                keys.stream().map(KeyCommands::row).toList()));
            });
        }
    }

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            description = "Deletes a key; all nodes reject it a moment later.")
    static final class Delete implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "KEY", description = "ID of the key.")
        private String keyId;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.keys().delete(keyId);
                out.print(() -> Map.of("key_id", keyId), () -> "deleted " + keyId + "\n" + WORK_GOES_ON);
            });
        }
    }

    private static List<String> row(AccessKeyInfo key) {
        return List.of(
                key.keyId(),
                key.account(),
                key.name(),
                String.join(",", key.actions()),
                String.join(",", key.resources()),
                seconds(key.created()),
                key.lastUsed().map(KeyCommands::seconds).orElse("never"));
    }

    private static String seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static Map<String, Object> object(AccessKeyInfo key) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("key_id", key.keyId());
        object.put("account", key.account());
        object.put("name", key.name());
        object.put("actions", key.actions());
        object.put("resources", key.resources());
        object.put("created", key.created().toString());
        object.put("last_used", key.lastUsed().map(Instant::toString).orElse(""));
        object.put("sealed", key.sealed());
        return object;
    }
}
