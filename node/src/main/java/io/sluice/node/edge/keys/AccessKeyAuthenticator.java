package io.sluice.node.edge.keys;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.edge.call.Authenticator;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Authenticates gRPC calls by an access key in their metadata: {@code authorization: Bearer ID:SECRET}. Thread-safe.
 */
public final class AccessKeyAuthenticator implements Authenticator {

    private static final String SCHEME = "Bearer ";

    private final KeyRing keys;

    public AccessKeyAuthenticator(KeyRing keys) {
        this.keys = keys;
    }

    /** The error for a call without credentials. */
    public static ApiError missing() {
        return new ApiError(ErrorShape.MISSING_AUTHENTICATION_TOKEN, "Missing Authentication Token");
    }

    /** The error for an unknown key id or a wrong secret. */
    public static ApiError unknown() {
        return new ApiError(ErrorShape.UNRECOGNIZED_CLIENT, "The security token included in the request is invalid.");
    }

    @Override
    public CompletableFuture<Caller> of(Metadata headers, Attributes connection) {
        if (!headers.containsKey(AUTHORIZATION)) {
            return ApiFailure.future(missing());
        }
        String brought = bearer(headers);
        int colon = brought.indexOf(':');
        if (colon < 0) {
            return ApiFailure.future(unknown());
        }
        byte[] secret = brought.substring(colon + 1).getBytes(StandardCharsets.UTF_8);
        CompletableFuture<Optional<CachedKey>> found = keys.find(brought.substring(0, colon));
        return found.thenApply(key -> Authenticator.caller(
                key.filter(known -> known.is(secret))
                        .orElseThrow(() -> new ApiFailure(unknown()))
                        .identity(),
                connection));
    }

    /** What follows the scheme in the header {@code authorization}; empty for another scheme. */
    static String bearer(Metadata headers) {
        String header = Objects.requireNonNullElse(headers.get(AUTHORIZATION), "");
        return header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()) ? header.substring(SCHEME.length()) : "";
    }
}
