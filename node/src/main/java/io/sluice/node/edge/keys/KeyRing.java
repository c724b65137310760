package io.sluice.node.edge.keys;

import com.google.common.hash.Hashing;
import io.sluice.node.api.access.Identity;
import io.sluice.node.api.access.Scope;
import io.sluice.node.api.access.Wildcards;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.Names;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.edge.oidc.VerifiedToken;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.AccessKey;
import io.sluice.node.raft.api.ProposeFailure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks up access keys for this node's callers. Keys are read from the node's own replica of the catalog, and again
 * after each change of the catalog, so a deleted key is refused as soon as this node has applied the deletion. A key
 * that is missing in the replica may be new, so the catalog's leader is asked, for a bounded number of ids at a time; a
 * negative answer is cached for one second. Thread-safe.
 */
public final class KeyRing {
    /** Maximum number of cached ids, including unknown ones. */
    static final int KEPT_MAX = 20_000;

    /** Maximum number of concurrent queries to the catalog's leader about unknown ids. */
    static final int QUESTIONS_MAX = 64;

    /** Maximum number of key uses that one command records. */
    private static final int USES_PER_COMMAND = 1_000;

    /** Length of a key id in characters. */
    static final int ID_CHARS = 20;

    private static final String OTHER_SEALING_FILE =
            "This key or role was sealed under another sealing file than this node"
                    + " has. With the root key, `sluice status` tells what to do.";

    private static final int ID_CHARS_MAX = 128;

    private static final long MISSING_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long QUESTION_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final Logger LOG = LoggerFactory.getLogger(KeyRing.class);

    private final Function<String, Optional<AccessKey>> own;
    private final Supplier<List<AccessKey>> ownRoles;
    private final LongSupplier changes;
    private final Router router;
    private final SecretSeal seal;
    private final Optional<CachedKey> root;
    private final Map<String, String> issuers;
    private final Map<String, Kept> kept = new ConcurrentHashMap<>();
    private final Semaphore questions = new Semaphore(QUESTIONS_MAX);
    private volatile KeptRoles keptRoles = new KeptRoles(List.of(), -1);

    private record KeptRoles(List<AccessKey> roles, long changes) {}

    /**
     * A cached answer. It is valid while the catalog's change counter equals {@code changes}; one without a key also
     * expires at {@code untilNanos}.
     */
    private record Kept(Optional<CachedKey> key, long changes, long untilNanos) {
        boolean holds() {
            return key.isPresent() || untilNanos - System.nanoTime() > 0;
        }
    }

    /**
     * Looks up keys in this catalog.
     *
     * @param root the root key, which is not in the catalog and creates the first access key
     * @param issuers what identifies each issuer that this node trusts, by name; the roles of others do not count
     */
    public KeyRing(
            CatalogCache catalog,
            Router router,
            SecretSeal seal,
            Optional<CachedKey> root,
            Map<String, String> issuers) {
        this(catalog::accessKey, catalog::roles, catalog::changes, router, seal, root, issuers);
    }

    KeyRing(
            Function<String, Optional<AccessKey>> own,
            Supplier<List<AccessKey>> ownRoles,
            LongSupplier changes,
            Router router,
            SecretSeal seal,
            Optional<CachedKey> root,
            Map<String, String> issuers) {
        this.own = own;
        this.ownRoles = ownRoles;
        this.changes = changes;
        this.router = router;
        this.seal = seal;
        this.root = root;
        this.issuers = Map.copyOf(issuers);
    }

    /**
     * Finds the key with this id; completes at once if this node knows it. Fails if the catalog's leader cannot answer.
     */
    public CompletableFuture<Optional<CachedKey>> find(String id) {
        if (root.isPresent() && root.get().identity().credential().equals(id)) {
            return CompletableFuture.completedFuture(root);
        }
        return isId(id) ? findStored(id) : CompletableFuture.completedFuture(Optional.empty());
    }

    /** Like {@link #find}. No id that a caller presents leads to a role. */
    CompletableFuture<Optional<CachedKey>> findRole(RoleName role) {
        return findStored(role.id());
    }

    /** The roles that a token may assume. If this node knows none, it asks the catalog's leader: one may be new. */
    CompletableFuture<List<RoleName>> rolesOf(VerifiedToken token) {
        long now = changes.getAsLong();
        KeptRoles known = keptRoles;
        if (known.changes() != now) {
            known = new KeptRoles(ownRoles.get(), now);
            keptRoles = known;
        }
        List<RoleName> found = trusting(known.roles(), token);
        return found.isEmpty()
                ? ask(CatalogQuery.ListKeys.ROLES).thenApply(roles -> trusting(roles, token))
                : CompletableFuture.completedFuture(found);
    }

    private static List<RoleName> trusting(List<AccessKey> roles, VerifiedToken token) {
        return roles.stream()
                .filter(role -> trusts(role, token))
                .map(role -> new RoleName(role.account(), role.name()))
                .toList();
    }

    private static boolean trusts(AccessKey role, VerifiedToken token) {
        return role.issuer().equals(token.issuer().name())
                && role.subjects().stream().anyMatch(pattern -> Wildcards.match(pattern, token.subject()));
    }

    private CompletableFuture<Optional<CachedKey>> findStored(String id) {
        // Read the change counter before the key, so that a change in between makes the cached entry stale.
        long now = changes.getAsLong();
        Kept known = kept.get(id);
        if (known != null && known.changes() == now && known.holds()) {
            known.key().ifPresent(CachedKey::use);
            return CompletableFuture.completedFuture(known.key());
        }
        Optional<AccessKey> stored = own.apply(id);
        return stored.isPresent()
                ? keep(id, stored, now)
                : ask(new CatalogQuery.FindKey(id))
                        .thenCompose(found -> keep(id, found.stream().findFirst(), now));
    }

    private CompletableFuture<List<AccessKey>> ask(CatalogQuery query) {
        if (!questions.tryAcquire()) {
            return CompletableFuture.failedFuture(
                    ProposeFailure.overloaded("too many unknown access keys are asked for"));
        }
        return router.query(TabletId.CATALOG, query, System.nanoTime() + QUESTION_NANOS)
                .whenComplete((reply, thrown) -> questions.release())
                .thenApply(reply -> ((CatalogReply.Keys) reply).keys());
    }

    private CompletableFuture<Optional<CachedKey>> keep(String id, Optional<AccessKey> stored, long now) {
        if (kept.size() >= KEPT_MAX) {
            kept.clear();
        }
        Optional<AccessKey> valid = stored.filter(found -> !found.isRole() || issuers.containsKey(found.issuer()));
        Optional<CachedKey> key = valid.flatMap(this::open);
        if (key.isEmpty()
                && valid.filter(found -> found.sealing() == AccessKey.Sealing.AES_GCM)
                        .isPresent()) {
            return ApiFailure.future(new ApiError(ErrorShape.UNRECOGNIZED_CLIENT, OTHER_SEALING_FILE));
        }
        kept.put(id, new Kept(key, now, System.nanoTime() + MISSING_NANOS));
        key.ifPresent(CachedKey::use);
        return CompletableFuture.completedFuture(key);
    }

    private Optional<CachedKey> open(AccessKey stored) {
        Optional<byte[]> secret = seal.open(stored);
        // SealingCheck reports the others.
        if (secret.isEmpty() && stored.sealing() != AccessKey.Sealing.AES_GCM) {
            LOG.error("cannot decrypt an access key: it needs its encryption key id={}", stored.id());
        }
        Scope scope = new Scope(stored.actions(), stored.resources());
        return secret.map(bytes -> new CachedKey(
                new Identity(stored.account(), stored.name(), stored.id(), scope, false),
                stored.isRole() ? boundToIssuer(bytes, stored) : bytes,
                token -> trusts(stored, token)));
    }

    /** Sessions are derived from this, so they end when another issuer gets the name. */
    private byte[] boundToIssuer(byte[] secret, AccessKey role) {
        return Hashing.hmacSha256(secret)
                .hashString(issuers.getOrDefault(role.issuer(), ""), StandardCharsets.UTF_8)
                .asBytes();
    }

    static boolean isId(String id) {
        return Names.isName(id, ID_CHARS_MAX);
    }

    /** Records in the catalog which keys were used since the last call. Blocks until the catalog has answered. */
    public void noteUses() {
        List<String> used = new ArrayList<>();
        kept.forEach((id, known) -> {
            if (used.size() < USES_PER_COMMAND
                    && known.key().filter(CachedKey::takeUsed).isPresent()) {
                used.add(id);
            }
        });
        if (!used.isEmpty()) {
            var unused = router.execute(
                            TabletId.CATALOG,
                            RequestId.NONE,
                            new CatalogCommand.NoteKeyUses(used),
                            System.nanoTime() + QUESTION_NANOS,
                            OptionalLong.empty())
                    .join();
        }
    }
}
