package io.sluice.cluster.clients;

import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.CreateAccessKeyRequest;
import io.sluice.api.v1.DeleteAccessKeyRequest;
import io.sluice.client.AccessCredentials;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A cluster that takes calls with access keys only, and its keys, made with the root key as an operator makes them. */
public final class AccessKeys {
    /** May do sluice:* and is in no catalog. */
    public static final AccessCredentials ROOT =
            new AccessCredentials("root", "a-secret-of-this-test-which-nobody-else-has");

    private static final Path ROOT_KEY = Path.of("target", "access-keys-test.key");

    private AccessKeys() {}

    /** The file of the root key, which is written. */
    public static Path rootKey() {
        try {
            Files.createDirectories(ROOT_KEY.toAbsolutePath().getParent());
            return Files.writeString(ROOT_KEY, ROOT.keyId() + ":" + ROOT.secret() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Our own client with these credentials. */
    public static SluiceClient client(Cluster cluster, AccessCredentials credentials) {
        return SluiceClient.builder(
                        cluster.endpoints().stream().map(Endpoint::address).toArray(String[]::new))
                .credentials(credentials)
                .build();
    }

    /** A new key of an account for these actions on all its queues. */
    public static AccessCredentials create(Cluster cluster, String account, List<String> actions) {
        try (SluiceClient root = client(cluster, ROOT)) {
            return create(root, account, "shop", actions);
        }
    }

    public static AccessCredentials create(SluiceClient root, String account, String name, List<String> actions) {
        var request = CreateAccessKeyRequest.newBuilder()
                .setAccount(account)
                .setName(name)
                .addAllActions(actions)
                .addResources("*")
                .build();
        var made = root.services().call(AdminServiceGrpc.getCreateAccessKeyMethod(), request);
        return new AccessCredentials(made.getKey().getKeyId(), made.getSecret());
    }

    public static void delete(SluiceClient root, AccessCredentials key) {
        var request = DeleteAccessKeyRequest.newBuilder().setKeyId(key.keyId()).build();
        root.services().call(AdminServiceGrpc.getDeleteAccessKeyMethod(), request);
    }
}
