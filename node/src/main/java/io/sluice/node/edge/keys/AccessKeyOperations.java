package io.sluice.node.edge.keys;

import io.sluice.api.v1.AccessKeyInfo;
import io.sluice.api.v1.CreateAccessKeyRequest;
import io.sluice.api.v1.CreateAccessKeyResponse;
import io.sluice.api.v1.DeleteAccessKeyRequest;
import io.sluice.api.v1.DeleteAccessKeyResponse;
import io.sluice.api.v1.ListAccessKeysRequest;
import io.sluice.api.v1.ListAccessKeysResponse;
import io.sluice.node.api.access.Scope;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.call.RequestIdErrors;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.AccessKey;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Creates, lists and deletes access keys. Never blocks. */
public final class AccessKeyOperations {
    private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9+=,.@_-]{1,64}");
    private static final Pattern PATTERN = Pattern.compile("[!-~]{1," + Scope.PATTERN_CHARS_MAX + "}");
    /** Id of a key; may be empty, as in the request for a first page. */
    private static final Pattern ID = Pattern.compile("[\\w-]{0,128}");

    private static final int PAGE_MAX = 1_000;

    private final Router router;
    private final CallIds ids;
    private final SecretSeal seal;
    private final SecureRandom random;

    public AccessKeyOperations(Router router, CallIds ids, SecretSeal seal, SecureRandom random) {
        this.router = router;
        this.ids = ids;
        this.seal = seal;
        this.random = random;
    }

    /**
     * Creates a key. The secret is read from the reply, so a retry returns the secret that the first attempt stored.
     */
    public CompletableFuture<CreateAccessKeyResponse> create(ApiCall call, CreateAccessKeyRequest request) {
        String account = request.getAccount().isEmpty() ? call.account() : request.getAccount();

        return checked(account, request)
                .then(good -> ids.of(call, request.getRequestId(), ApiOperation.CREATE_ACCESS_KEY))
                .compose(id -> execute(call, id.only(), new CatalogCommand.PutKey(encrypted(made(account, request)))))
                .thenApply(reply -> created(((CatalogReply.Keys) reply).keys().get(0)));
    }

    public static Validated<String> checked(String account, CreateAccessKeyRequest request) {
        boolean chosen = !request.getKeyId().isEmpty() || !request.getSecret().isEmpty();
        if (chosen && !KeyRing.isId(request.getKeyId())) {
            return bad("key_id", "Must be 1 to 128 letters, digits, hyphens and underscores.");
        }
        if (chosen && !request.getSecret().matches("[!-~]{1,128}")) {
            return bad("secret", "Must be 1 to 128 visible ASCII characters.");
        }
        if (!ACCOUNT.matcher(account).matches()) {
            return bad("account", "Must be 12 digits.");
        }
        if (!NAME.matcher(request.getName()).matches()) {
            return bad("name", "Must be 1 to 64 letters, digits and +=,.@_- characters.");
        }
        if (!arePatterns(request.getActionsList())) {
            return bad("actions", "Must be 1 to 50 patterns of 1 to 512 visible characters.");
        }
        return arePatterns(request.getResourcesList())
                ? Validated.good(account)
                : bad("resources", "Must be 1 to 50 patterns of 1 to 512 visible characters.");
    }

    static boolean arePatterns(List<String> patterns) {
        return !patterns.isEmpty()
                && patterns.size() <= Scope.PATTERNS_MAX
                && patterns.stream().allMatch(one -> PATTERN.matcher(one).matches());
    }

    static <T> Validated<T> bad(String parameter, String reason) {
        return Validated.bad(new ApiError(
                ErrorShape.INVALID_PARAMETER_VALUE,
                "Value for parameter " + parameter + " is invalid. Reason: " + reason));
    }

    private AccessKey made(String account, CreateAccessKeyRequest request) {
        boolean chosen = !request.getKeyId().isEmpty();
        String id = chosen ? request.getKeyId() : NewKeys.id(random);
        byte[] secret = (chosen ? request.getSecret() : NewKeys.secret(random)).getBytes(StandardCharsets.US_ASCII);
        return new AccessKey(
                id,
                account,
                request.getName(),
                seal.seal(id, account, secret),
                seal.sealing(),
                request.getActionsList(),
                request.getResourcesList(),
                0,
                0);
    }

    AccessKey encrypted(AccessKey key) {
        return seal.encrypted(key).map(key::withEncrypted).orElse(key);
    }

    /** Brings all secrets that are not sealed under the active key of encryption at rest. This method blocks. */
    public void encryptSecrets(long deadlineNanos) {
        String after = "";
        CatalogReply.Keys page;
        do {
            page = (CatalogReply.Keys)
                    router.query(TabletId.CATALOG, new CatalogQuery.ListKeys(after, PAGE_MAX), deadlineNanos)
                            .join();
            List<Command> changes = new ArrayList<>();
            for (AccessKey key : page.keys()) {
                AccessKey changed = encrypted(key);
                if (!changed.equals(key)) {
                    changes.add(new CatalogCommand.EncryptSecret(key.id(), key.createdMillis(), changed.secret()));
                }
                after = key.id();
            }
            Futures.each(
                            changes,
                            change -> router.execute(
                                    TabletId.CATALOG, RequestId.NONE, change, deadlineNanos, OptionalLong.empty()))
                    .join();
        } while (page.more());
    }

    private CreateAccessKeyResponse created(AccessKey key) {
        byte[] secret = seal.open(key)
                .orElseThrow(() -> new IllegalStateException("nodes have different files at access.sealingFile"));
        return CreateAccessKeyResponse.newBuilder()
                .setKey(show(key))
                .setSecret(new String(secret, StandardCharsets.US_ASCII))
                .build();
    }

    public CompletableFuture<ListAccessKeysResponse> list(ApiCall call, ListAccessKeysRequest request) {
        int most = request.hasMaxResults() ? request.getMaxResults() : PAGE_MAX;
        if (most < 1 || most > PAGE_MAX) {
            return AccessKeyOperations.<ListAccessKeysResponse>bad(
                            "max_results", "Must be between 1 and " + PAGE_MAX + ".")
                    .compose(CompletableFuture::completedFuture);
        }
        if (!ID.matcher(request.getNextToken()).matches()) {
            return AccessKeyOperations.<ListAccessKeysResponse>bad("next_token", "It is none.")
                    .compose(CompletableFuture::completedFuture);
        }
        Query query = new CatalogQuery.ListKeys(request.getNextToken(), most);
        return call.await(router.query(TabletId.CATALOG, query, call.deadlineNanos()))
                .thenApply(reply -> {
                    CatalogReply.Keys page = (CatalogReply.Keys) reply;
                    ListAccessKeysResponse.Builder response = ListAccessKeysResponse.newBuilder();
                    page.keys().stream().filter(key -> !key.isRole()).forEach(key -> response.addKeys(show(key)));
                    if (page.more() && response.getKeysCount() == page.keys().size()) {
                        response.setNextToken(
                                page.keys().get(page.keys().size() - 1).id());
                    }
                    return response.build();
                });
    }

    private static AccessKeyInfo show(AccessKey key) {
        return AccessKeyInfo.newBuilder()
                .setKeyId(key.id())
                .setAccount(key.account())
                .setName(key.name())
                .addAllActions(key.actions())
                .addAllResources(key.resources())
                .setCreatedTimestamp(key.createdMillis())
                .setLastUsedTimestamp(key.usedMillis())
                .setSealed(key.sealing() != AccessKey.Sealing.CLEAR)
                .build();
    }

    public CompletableFuture<DeleteAccessKeyResponse> delete(ApiCall call, DeleteAccessKeyRequest request) {
        if (request.getKeyId().isEmpty() || !ID.matcher(request.getKeyId()).matches()) {
            return AccessKeyOperations.<DeleteAccessKeyResponse>bad("key_id", "It is none.")
                    .compose(CompletableFuture::completedFuture);
        }
        return execute(call, RequestId.NONE, new CatalogCommand.DropKey(request.getKeyId()))
                .thenApply(reply -> DeleteAccessKeyResponse.getDefaultInstance());
    }

    private CompletableFuture<Reply> execute(ApiCall call, RequestId id, Command command) {
        return execute(call, id, command, AccessKeyOperations::error);
    }

    CompletableFuture<Reply> execute(
            ApiCall call, RequestId id, Command command, Function<Reply.Rejected, ApiError> errors) {
        return call.await(router.execute(TabletId.CATALOG, id, command, call.deadlineNanos(), OptionalLong.empty()))
                .thenApply(RequestIdErrors::check)
                .thenApply(reply -> {
                    if (reply instanceof Reply.Rejected rejected) {
                        throw new ApiFailure(errors.apply(rejected));
                    }
                    return reply;
                });
    }

    private static ApiError error(Reply.Rejected rejected) {
        if (rejected.code() == RejectionCode.ACCESS_KEY_EXISTS) {
            return new ApiError(ErrorShape.RESOURCE_IN_USE, "The access key " + rejected.detail() + " exists already.");
        }
        return rejected.code() == RejectionCode.ACCESS_KEY_MISSING
                ? new ApiError(ErrorShape.RESOURCE_NOT_FOUND, "There is no access key " + rejected.detail() + ".")
                : new ApiError(ErrorShape.OVER_LIMIT, "No further access key can be made: " + rejected.detail());
    }
}
