package io.sluice.client;

import io.grpc.MethodDescriptor;
import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.CreateAccessKeyRequest;
import io.sluice.api.v1.DeleteAccessKeyRequest;
import io.sluice.api.v1.ListAccessKeysRequest;
import io.sluice.client.transport.CallSpec;
import io.sluice.client.transport.Transport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Creates, lists and deletes access keys. Calls block until they are answered and throw {@link SluiceException} on
 * failure. Thread-safe.
 */
public final class AccessKeyClient {
    private final Transport transport;
    private final ClientConfig config;

    AccessKeyClient(Transport transport, ClientConfig config) {
        this.transport = transport;
        this.config = config;
    }

    /**
     * Creates an access key.
     *
     * @param account the AWS account of its users, twelve digits; empty for the caller's own account
     * @param name user name, 1 to 64 characters
     * @param actions allowed actions, 1 to 50 patterns such as {@code sqs:SendMessage} or {@code sqs:*}
     * @param resources ARNs that the actions are allowed on, 1 to 50 patterns
     */
    public NewAccessKey create(String account, String name, List<String> actions, List<String> resources) {
        return create(request(account, name, actions, resources));
    }

    /** Creates a key with an id and a secret of your own, for programs that already have them. */
    public NewAccessKey create(
            String account, String name, List<String> actions, List<String> resources, AccessCredentials chosen) {
        return create(request(account, name, actions, resources)
                .setKeyId(chosen.keyId())
                .setSecret(chosen.secret()));
    }

    static CreateAccessKeyRequest.Builder request(
            String account, String name, List<String> actions, List<String> resources) {
        return CreateAccessKeyRequest.newBuilder()
                .setAccount(account)
                .setName(name)
                .addAllActions(actions)
                .addAllResources(resources);
    }

    private NewAccessKey create(CreateAccessKeyRequest.Builder given) {
        CreateAccessKeyRequest request =
                given.setRequestId(transport.nextRequestId()).build();
        return call(
                AdminServiceGrpc.getCreateAccessKeyMethod(),
                request,
                answer -> new NewAccessKey(
                        read(answer.getKey()),
                        new AccessCredentials(answer.getKey().getKeyId(), answer.getSecret())));
    }

    /** Returns all keys, ordered by id. */
    public List<AccessKeyInfo> list() {
        List<AccessKeyInfo> keys = new ArrayList<>();
        String next = "";
        do {
            var page = call(
                    AdminServiceGrpc.getListAccessKeysMethod(),
                    ListAccessKeysRequest.newBuilder().setNextToken(next).build(),
                    Function.identity());
            page.getKeysList().forEach(key -> keys.add(read(key)));
            next = page.getNextToken();
        } while (!next.isEmpty());
        return keys;
    }

    /** Deletes a key. All nodes reject it within moments. */
    public void delete(String keyId) {
        call(
                AdminServiceGrpc.getDeleteAccessKeyMethod(),
                DeleteAccessKeyRequest.newBuilder().setKeyId(keyId).build(),
                Done::of);
    }

    private static AccessKeyInfo read(io.sluice.api.v1.AccessKeyInfo key) {
        return new AccessKeyInfo(
                key.getKeyId(),
                key.getAccount(),
                key.getName(),
                key.getActionsList(),
                key.getResourcesList(),
                Instant.ofEpochMilli(key.getCreatedTimestamp()),
                key.getLastUsedTimestamp() == 0
                        ? Optional.empty()
                        : Optional.of(Instant.ofEpochMilli(key.getLastUsedTimestamp())),
                key.getSealed());
    }

    private <Q, R, T> T call(MethodDescriptor<Q, R> method, Q request, Function<R, T> read) {
        return new Pending<>(
                        transport.call(method, request, new CallSpec("", config.callTimeout(), Duration.ZERO)), read)
                .await();
    }
}
