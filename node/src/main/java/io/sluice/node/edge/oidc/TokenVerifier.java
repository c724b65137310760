package io.sluice.node.edge.oidc;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Verifies OIDC tokens. It uses only the configured keys, never a key or URL that a token names, and its errors quote
 * nothing of a token. Never blocks. Thread-safe.
 */
public final class TokenVerifier {
    /** As on AWS. */
    public static final int TOKEN_CHARS_MAX = 20_000;

    private static final int SUBJECT_CHARS_MAX = 512;
    private static final int CACHED_CHARS_MAX = 4 << 20;
    private static final Set<JWSAlgorithm> ALGORITHMS = Set.of(JWSAlgorithm.RS256, JWSAlgorithm.ES256);

    /** An issuer's clock may be ahead of ours. */
    private static final Duration EARLY_MAX = Duration.ofMinutes(1);

    private final List<Issuer> issuers;
    private final Clock clock;

    /** Our clients present their token with each call. */
    private final Cache<String, Cached> verified = CacheBuilder.newBuilder()
            .maximumWeight(CACHED_CHARS_MAX)
            .<String, Cached>weigher((token, cached) -> token.length())
            .build();

    private record Cached(VerifiedToken token, JWKSet keys) {}

    public TokenVerifier(List<Issuer> issuers, Clock clock) {
        this.issuers = List.copyOf(issuers);
        this.clock = clock;
    }

    /** The claim {@code iss} of a token that the operator has given; not verified. */
    public static Optional<String> claimedIssuer(String token) {
        try {
            return Optional.ofNullable(SignedJWT.parse(token).getJWTClaimsSet().getIssuer());
        } catch (ParseException e) {
            return Optional.empty();
        }
    }

    public List<Issuer> issuers() {
        return issuers;
    }

    /** Fails with {@link ApiFailure}. Completes at once unless the issuer must be asked for its keys. */
    public CompletableFuture<VerifiedToken> verify(String token) {
        try {
            Cached known = verified.getIfPresent(token);
            return known != null
                            && known.keys().equals(known.token().issuer().keys().current())
                    ? CompletableFuture.completedFuture(unexpired(known.token()))
                    : verifyNew(token);
        } catch (ApiFailure refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    private CompletableFuture<VerifiedToken> verifyNew(String token) {
        if (token.length() > TOKEN_CHARS_MAX) {
            throw invalid("it has more than " + TOKEN_CHARS_MAX + " characters");
        }
        SignedJWT jwt;
        JWTClaimsSet claims;
        try {
            jwt = SignedJWT.parse(token);
            claims = jwt.getJWTClaimsSet();
        } catch (ParseException | RuntimeException e) {
            throw invalid("it is no signed JWT");
        }
        if (!ALGORITHMS.contains(jwt.getHeader().getAlgorithm())) {
            throw invalid("its algorithm is neither RS256 nor ES256");
        }
        Issuer issuer = issuerOf(claims);
        CompletableFuture<?> keysRead = candidates(jwt, issuer.keys().current()).isEmpty()
                ? issuer.keys().refreshForUnknownKey()
                : CompletableFuture.allOf();
        return keysRead.thenApply(read -> {
            JWKSet keys = issuer.keys().current();
            requireSignature(jwt, issuer, keys);
            VerifiedToken genuine = unexpired(read(claims, issuer));
            verified.put(token, new Cached(genuine, keys));
            return genuine;
        });
    }

    private Issuer issuerOf(JWTClaimsSet claims) {
        List<Issuer> named = issuers.stream()
                .filter(issuer -> issuer.url().equals(claims.getIssuer()))
                .toList();
        if (named.isEmpty()) {
            throw invalid("its issuer is not in access.issuers");
        }
        return named.stream()
                .filter(issuer -> claims.getAudience().contains(issuer.audience()))
                .findFirst()
                .orElseThrow(() -> invalid("its audience is not " + named.get(0).audience()));
    }

    /** By algorithm and key id alone: a header may also have a thumbprint that the published key lacks. */
    private static List<JWK> candidates(SignedJWT jwt, JWKSet keys) {
        JWSHeader wanted = new JWSHeader.Builder(jwt.getHeader().getAlgorithm())
                .keyID(jwt.getHeader().getKeyID())
                .build();
        return new JWKSelector(JWKMatcher.forJWSHeader(wanted)).select(keys);
    }

    private static void requireSignature(SignedJWT jwt, Issuer issuer, JWKSet keys) {
        List<JWK> candidates = candidates(jwt, keys);
        if (candidates.isEmpty() && (keys.isEmpty() || issuer.keys().failure().isPresent())) {
            throw new ApiFailure(
                    ErrorShape.SERVICE_UNAVAILABLE,
                    "This node cannot read the keys of the issuer " + issuer.name() + ".");
        }
        if (candidates.stream().noneMatch(key -> isSignedBy(jwt, key))) {
            throw invalid("it is not signed by a key of its issuer");
        }
    }

    private static boolean isSignedBy(SignedJWT jwt, JWK key) {
        try {
            return jwt.verify(key instanceof RSAKey rsa ? new RSASSAVerifier(rsa) : new ECDSAVerifier(key.toECKey()));
        } catch (JOSEException e) {
            return false;
        }
    }

    private VerifiedToken read(JWTClaimsSet claims, Issuer issuer) {
        String subject = Objects.requireNonNullElse(claims.getSubject(), "");
        if (subject.isEmpty() || subject.length() > SUBJECT_CHARS_MAX) {
            throw invalid("its subject must have 1 to " + SUBJECT_CHARS_MAX + " characters");
        }
        if (claims.getExpirationTime() == null) {
            throw invalid("it has no expiry");
        }
        if (claims.getNotBeforeTime() != null
                && claims.getNotBeforeTime().toInstant().isAfter(clock.instant().plus(EARLY_MAX))) {
            throw invalid("it is not valid yet");
        }
        return new VerifiedToken(issuer, subject, claims.getExpirationTime().toInstant());
    }

    private VerifiedToken unexpired(VerifiedToken token) {
        if (!clock.instant().isBefore(token.expiry())) {
            throw new ApiFailure(ErrorShape.EXPIRED_TOKEN, "The web identity token expired at " + token.expiry() + ".");
        }
        return token;
    }

    private static ApiFailure invalid(String reason) {
        return new ApiFailure(ErrorShape.INVALID_IDENTITY_TOKEN, "The web identity token is invalid: " + reason + ".");
    }
}
