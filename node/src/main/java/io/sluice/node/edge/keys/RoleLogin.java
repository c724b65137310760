package io.sluice.node.edge.keys;

import io.sluice.api.v1.AssumeRoleWithWebIdentityRequest;
import io.sluice.api.v1.AssumeRoleWithWebIdentityResponse;
import io.sluice.api.v1.AssumedRoleUser;
import io.sluice.api.v1.SessionCredentials;
import io.sluice.node.api.access.Identity;
import io.sluice.node.api.access.Scope;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.edge.oidc.TokenVerifier;
import io.sluice.node.edge.oidc.VerifiedToken;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** Lets the holders of OIDC tokens assume roles: for a session of AWS's SDKs, or for one gRPC call. Never blocks. */
public record RoleLogin(TokenVerifier tokens, KeyRing keys, Clock clock, SecureRandom random) {
    /** The session name of calls that bear their token. */
    private static final String BEARER_SESSION = "bearer";

    private static final Pattern SESSION_NAME = Pattern.compile("[\\w+=,.@-]{2,64}");
    private static final int SECONDS_MIN = 900;
    private static final int SECONDS_DEFAULT = 3_600;
    private static final int SECONDS_MAX = 43_200;

    /** @param role the name or ARN of the role; empty if the token fits only one */
    CompletableFuture<Identity> asBearer(String token, String role) {
        return tokens.verify(token)
                .thenCompose(verified -> RoleName.ofArn(role)
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(() -> keys.rolesOf(verified).thenApply(roles -> choose(roles, role, verified)))
                        .thenCompose(chosen -> assume(chosen, verified))
                        .thenApply(assumed -> assumed.inSession(BEARER_SESSION, verified.subject())));
    }

    private static RoleName choose(List<RoleName> roles, String name, VerifiedToken token) {
        List<RoleName> named = roles.stream()
                .filter(role -> name.isEmpty() || role.name().equals(name))
                .toList();
        if (named.size() > 1) {
            throw new ApiFailure(
                    ErrorShape.ACCESS_DENIED,
                    "The token fits several roles; name one in SLUICE_ROLE, or in the header sluice-role: "
                            + named.stream().map(RoleName::arn).toList());
        }
        return named.stream().findFirst().orElseThrow(() -> denied(token));
    }

    CompletableFuture<AssumeRoleWithWebIdentityResponse> openSession(AssumeRoleWithWebIdentityRequest request) {
        RoleName role = check(request);
        return tokens.verify(request.getWebIdentityToken().strip())
                .thenCompose(token -> assume(role, token).thenApply(key -> session(request, role, token, key)));
    }

    private AssumeRoleWithWebIdentityResponse session(
            AssumeRoleWithWebIdentityRequest request, RoleName role, VerifiedToken token, CachedKey key) {
        Instant expiry = expiry(request, clock, token.issuer().sessionMax().toSeconds());
        var session =
                new RoleSession(NewKeys.sessionId(random), role, expiry, request.getRoleSessionName(), token.subject());
        return response(
                        key.inSession(session.name(), token.subject()),
                        session.keyId(),
                        session.secret(key),
                        session.token(key),
                        expiry)
                .setSubjectFromWebIdentityToken(token.subject())
                .setProvider(token.issuer().url())
                .setAudience(token.issuer().audience())
                .build();
    }

    /** In development mode any credentials work, so any token gets some. */
    static AssumeRoleWithWebIdentityResponse developmentSession(AssumeRoleWithWebIdentityRequest request) {
        RoleName role = check(request);
        Identity identity =
                new Identity(role.account(), role.name(), "", Scope.EVERYTHING, true, request.getRoleSessionName());
        String any = "development-session";
        return response(identity, any, any, any, expiry(request, Clock.systemUTC(), SECONDS_MAX))
                .build();
    }

    private static Instant expiry(AssumeRoleWithWebIdentityRequest request, Clock clock, long secondsMax) {
        long seconds = request.hasDurationSeconds() ? request.getDurationSeconds() : SECONDS_DEFAULT;
        return Instant.ofEpochSecond(clock.instant().getEpochSecond() + Math.min(seconds, secondsMax));
    }

    private static AssumeRoleWithWebIdentityResponse.Builder response(
            Identity identity, String keyId, String secret, String sessionToken, Instant expiry) {
        return AssumeRoleWithWebIdentityResponse.newBuilder()
                .setCredentials(SessionCredentials.newBuilder()
                        .setAccessKeyId(keyId)
                        .setSecretAccessKey(secret)
                        .setSessionToken(sessionToken)
                        .setExpiration(expiry.toEpochMilli()))
                .setAssumedRoleUser(AssumedRoleUser.newBuilder()
                        .setAssumedRoleId(identity.userId())
                        .setArn(identity.sessionArn()));
    }

    private static RoleName check(AssumeRoleWithWebIdentityRequest request) {
        require(
                SESSION_NAME.matcher(request.getRoleSessionName()).matches(),
                "RoleSessionName must be 2 to 64 letters, digits and +=,.@_- characters.");
        require(
                !request.hasDurationSeconds()
                        || (request.getDurationSeconds() >= SECONDS_MIN && request.getDurationSeconds() <= SECONDS_MAX),
                "DurationSeconds must be " + SECONDS_MIN + " to " + SECONDS_MAX + ".");
        // To ignore them would grant more than the caller has asked for.
        require(
                request.getPolicy().isEmpty() && request.getPolicyArnsCount() == 0,
                "Sluice does not support Policy and PolicyArns; create a narrower role.");
        require(request.getProviderId().isEmpty(), "Sluice takes only OIDC tokens, which have no ProviderId.");
        return RoleName.ofArn(request.getRoleArn())
                .orElseThrow(
                        () -> new ApiFailure(ErrorShape.VALIDATION, "RoleArn must be arn:aws:iam::ACCOUNT:role/NAME."));
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw new ApiFailure(ErrorShape.VALIDATION, rule);
        }
    }

    private CompletableFuture<CachedKey> assume(RoleName role, VerifiedToken token) {
        return keys.findRole(role)
                .thenApply(found -> found.filter(key -> key.trusts(token)).orElseThrow(() -> denied(token)));
    }

    /** The same whether or not the role exists. */
    private static ApiFailure denied(VerifiedToken token) {
        return new ApiFailure(
                ErrorShape.ACCESS_DENIED,
                "Not authorized to perform sts:AssumeRoleWithWebIdentity: no such role trusts the subject "
                        + token.subject() + " of the issuer " + token.issuer().name());
    }
}
