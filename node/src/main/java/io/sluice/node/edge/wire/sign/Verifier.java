package io.sluice.node.edge.wire.sign;

import io.sluice.node.api.access.Identity;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.edge.keys.CachedKey;
import io.sluice.node.edge.keys.KeyRing;
import io.sluice.node.edge.keys.SigningKeys;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Authenticates requests by AWS's Signature Version 4, in headers or in the query. Nothing else of a request is decoded
 * before that. Thread-safe.
 */
public final class Verifier {
    private final SigningKeys keys;
    private final Settings settings;

    /**
     * Requirements for signatures.
     *
     * @param region region of this node
     * @param skewMax maximum difference between the time of a signature and the clock
     */
    public record Settings(String region, Duration skewMax, Clock clock) {}

    public Verifier(KeyRing keys, Settings settings) {
        this.keys = new SigningKeys(keys, settings.clock());
        this.settings = settings;
    }

    /** The service in a request's credential scope; not verified. */
    public static Optional<String> service(UnverifiedRequest request) {
        return SignedRequest.of(request).match(signed -> Optional.of(signed.service()), error -> Optional.empty());
    }

    /** The account of the key that a request names; fails with {@link ApiFailure} if it names no known key. */
    public CompletableFuture<String> claimedAccount(UnverifiedRequest request) {
        return SignedRequest.of(request)
                .compose(signed -> keys.find(signed.keyId(), signed.token()))
                .thenApply(key -> key.orElseThrow(() -> new ApiFailure(SignatureErrors.unknownKey()))
                        .identity()
                        .account());
    }

    /**
     * Returns the signer of a request; fails with {@link ApiFailure} if the signature is invalid or the key unknown.
     *
     * @param service the requested service, as in credential scopes
     */
    public CompletableFuture<Identity> signer(UnverifiedRequest request, String service) {
        return SignedRequest.of(request).compose(signed -> signer(request, signed, service));
    }

    /**
     * Returns the signer of a request that a proxy may have forwarded to another host.
     *
     * @param clientHost host that the client signed, as reported by the proxy; empty if it is the host of the request
     */
    public CompletableFuture<Identity> signer(UnverifiedRequest request, Optional<String> clientHost, String service) {
        CompletableFuture<Identity> signer = signer(request, service);
        // Try the request's own host first: some proxies keep it, and report the client's host without its port.
        return clientHost
                .filter(host -> !host.equals(request.headers().authority()))
                .map(host -> signer.exceptionallyCompose(thrown -> signer(request.to(host), service)))
                .orElse(signer);
    }

    private CompletableFuture<Identity> signer(UnverifiedRequest request, SignedRequest signed, String service) {
        CompletableFuture<Optional<CachedKey>> found = keys.find(signed.keyId(), signed.token());
        return found.thenApply(key -> {
            CachedKey known = key.orElseThrow(() -> new ApiFailure(SignatureErrors.unknownKey()));
            Optional<ApiError> problem = problem(request, signed, known, service);
            if (problem.isPresent()) {
                throw new ApiFailure(problem.get());
            }
            return known.identity();
        });
    }

    private Optional<ApiError> problem(UnverifiedRequest request, SignedRequest signed, CachedKey key, String service) {
        Instant now = settings.clock().instant();
        return SignatureTimes.problem(signed, now, settings.skewMax())
                .or(() -> scopeProblem(signed, service))
                .or(() -> CanonicalRequest.problem(request, signed))
                .or(() -> mismatch(request, signed, key));
    }

    private Optional<ApiError> scopeProblem(SignedRequest signed, String service) {
        if (!signed.region().equals(settings.region())) {
            return Optional.of(SignatureErrors.invalid("Credential should be scoped to a valid region, not '"
                    + signed.region() + "'. This cluster's edge.region is " + settings.region() + "."));
        }
        return signed.service().equals(service)
                ? Optional.empty()
                : Optional.of(
                        SignatureErrors.invalid("Credential should be scoped to correct service: '" + service + "'."));
    }

    private static Optional<ApiError> mismatch(UnverifiedRequest request, SignedRequest signed, CachedKey key) {
        String digest = hex(sha256(request.body().array()));
        String told = request.headers().get("x-amz-content-sha256");
        // If the client sent a digest, it must match the body. This also rejects UNSIGNED-PAYLOAD, which only S3
        // allows.
        if (told != null && !told.equals(digest)) {
            return Optional.of(SignatureErrors.mismatch());
        }
        String canonical = CanonicalRequest.of(request, signed, digest);
        String toSign = SignedRequest.ALGORITHM + "\n" + signed.time() + "\n" + signed.scope() + "\n"
                + hex(sha256(canonical.getBytes(StandardCharsets.UTF_8)));
        byte[] made = key.sign(signed.day(), signed.region(), signed.service(), toSign);
        byte[] given = signed.signature().getBytes(StandardCharsets.UTF_8);
        return MessageDigest.isEqual(hex(made).getBytes(StandardCharsets.US_ASCII), given)
                ? Optional.empty()
                : Optional.of(SignatureErrors.mismatch());
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
