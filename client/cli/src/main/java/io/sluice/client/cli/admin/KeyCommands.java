package io.sluice.client.cli.admin;

import io.sluice.api.v1.AccessKeyInfo;
import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.CreateAccessKeyRequest;
import io.sluice.api.v1.CreateAccessKeyResponse;
import io.sluice.api.v1.DeleteAccessKeyRequest;
import io.sluice.api.v1.ListAccessKeysRequest;
import io.sluice.client.AccessCredentials;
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
import java.util.ArrayList;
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
                var request = CreateAccessKeyRequest.newBuilder()
                        .setAccount(scope.account)
                        .setName(name)
                        .addAllActions(scope.actions)
                        .addAllResources(scope.resources);
                if (!chosen.isEmpty()) {
                    AccessCredentials own =
                            AccessCredentials.parse(BodyText.setting(chosen).strip());
                    request.setKeyId(own.keyId()).setSecret(own.secret());
                }
                CreateAccessKeyResponse made =
                        client.services().call(AdminServiceGrpc.getCreateAccessKeyMethod(), request.build());
                try {
                    print(made.getKey(), made.getSecret(), out);
                } catch (CommandFailure unwritten) {
                    if (chosen.isEmpty()) {
                        deleteUnseen(client, made.getKey().getKeyId());
                    }
                    throw unwritten;
                }
            });
        }

        private void print(AccessKeyInfo key, String secret, Output out) {
            Map<String, Object> object = object(key);
            if (!chosen.isEmpty()) {
                // Its creator has the secret, and this output may go into the log of a job.
                out.print(() -> object, () -> "key     " + key.getKeyId() + "\naccount " + key.getAccount());
                return;
            }
            object.put("secret", secret);
            out.print(
                    () -> object,
                    () -> "key     " + key.getKeyId() + "\nsecret  "
                            + secret + "\naccount "
                            + key.getAccount() + "\n\nTo use it: export SLUICE_CREDENTIALS="
                            + new AccessCredentials(key.getKeyId(), secret).written()
                            + "\nThe secret is not shown again."
                            + (key.getSealed() ? "" : " The cluster stores it unencrypted: see access.sealingFile."));
            out.sync();
        }

        /** Nobody can use a key whose secret was not shown. */
        private void deleteUnseen(SluiceClient client, String keyId) {
            try {
                delete(client, keyId);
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
                List<AccessKeyInfo> keys = list(client);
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
                delete(client, keyId);
                out.print(() -> Map.of("key_id", keyId), () -> "deleted " + keyId + "\n" + WORK_GOES_ON);
            });
        }
    }

    /** Returns the keys of all pages, ordered by id. */
    public static List<AccessKeyInfo> list(SluiceClient client) {
        List<AccessKeyInfo> keys = new ArrayList<>();
        var request = ListAccessKeysRequest.newBuilder();
        do {
            var page = client.services().call(AdminServiceGrpc.getListAccessKeysMethod(), request.build());
            keys.addAll(page.getKeysList());
            request.setNextToken(page.getNextToken());
        } while (!request.getNextToken().isEmpty());
        return keys;
    }

    private static void delete(SluiceClient client, String keyId) {
        var request = DeleteAccessKeyRequest.newBuilder().setKeyId(keyId).build();
        client.services().call(AdminServiceGrpc.getDeleteAccessKeyMethod(), request);
    }

    private static List<String> row(AccessKeyInfo key) {
        return List.of(
                key.getKeyId(),
                key.getAccount(),
                key.getName(),
                String.join(",", key.getActionsList()),
                String.join(",", key.getResourcesList()),
                timeInTable(key.getCreatedTimestamp()),
                timeInTable(key.getLastUsedTimestamp()));
    }

    static String timeInTable(long millis) {
        return millis == 0
                ? "never"
                : Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    static String timeInJson(long millis) {
        return millis == 0 ? "" : Instant.ofEpochMilli(millis).toString();
    }

    private static Map<String, Object> object(AccessKeyInfo key) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("key_id", key.getKeyId());
        object.put("account", key.getAccount());
        object.put("name", key.getName());
        object.put("actions", key.getActionsList());
        object.put("resources", key.getResourcesList());
        object.put("created", timeInJson(key.getCreatedTimestamp()));
        object.put("last_used", timeInJson(key.getLastUsedTimestamp()));
        object.put("sealed", key.getSealed());
        return object;
    }
}
