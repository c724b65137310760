package io.sluice.node.edge.keys;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Finds the key with which an AWS request must be signed: an access key, or that of a role's session. */
public record SigningKeys(KeyRing keys, Clock clock) {
    /** An SDK may sign just before the expiry, and the node that has issued the session has a clock of its own. */
    private static final Duration LATE_MAX = Duration.ofSeconds(30);

    /**
     * Empty if there is no such key or session. Fails with {@link ApiFailure} if the session has expired.
     *
     * @param sessionToken empty for an access key
     */
    public CompletableFuture<Optional<CachedKey>> find(String keyId, String sessionToken) {
        if (sessionToken.isEmpty()) {
            return keys.find(keyId);
        }
        return RoleSession.claimedBy(sessionToken)
                .filter(session -> session.keyId().equals(keyId))
                .map(session -> keys.findRole(session.role())
                        .thenApply(role -> role.flatMap(found -> open(session, sessionToken, found))))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    private Optional<CachedKey> open(RoleSession session, String sessionToken, CachedKey role) {
        if (!MessageDigest.isEqual(bytes(session.token(role)), bytes(sessionToken))) {
            return Optional.empty();
        }
        if (clock.instant().minus(LATE_MAX).isAfter(session.expiry())) {
            throw new ApiFailure(ErrorShape.EXPIRED_TOKEN, "The security token included in the request is expired");
        }
        return Optional.of(
                new CachedKey(role.inSession(session.name(), session.subject()), bytes(session.secret(role))));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
