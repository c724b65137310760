package io.sluice.node.edge.keys;

import io.sluice.node.api.access.Identity;
import io.sluice.node.edge.oidc.VerifiedToken;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * An access key cached on this node. The secret stays inside: callers can only compare a secret with it or have a text
 * signed. Thread-safe.
 */
public final class CachedKey {
    /** Maximum number of cached signing keys: enough for two days around midnight for each service. */
    private static final int DERIVED_MAX = 16;

    private static final String HMAC = "HmacSHA256";

    private final Identity identity;
    private final byte[] secret;
    private final Predicate<VerifiedToken> trust;
    private final AtomicBoolean used = new AtomicBoolean();
    private final Map<String, SecretKeySpec> derived = new ConcurrentHashMap<>();

    CachedKey(Identity identity, byte[] secret) {
        this(identity, secret, token -> false);
    }

    /** @param trust the tokens that may assume it, if it is a role */
    CachedKey(Identity identity, byte[] secret, Predicate<VerifiedToken> trust) {
        this.trust = trust;
        this.identity = identity;
        this.secret = secret.clone();
    }

    /** The user that the key authenticates. */
    public Identity identity() {
        return identity;
    }

    boolean trusts(VerifiedToken token) {
        return trust.test(token);
    }

    /** This role in a session of the holder of a token. */
    Identity inSession(String session, String subject) {
        return new Identity(identity.account(), identity.name(), subject, identity.scope(), false, session);
    }

    /** A MAC of a text, under the secret itself. */
    byte[] mac(String text) {
        return hmac(key(secret), text);
    }

    /** Compares a secret with the key's, in constant time. */
    boolean is(byte[] given) {
        return MessageDigest.isEqual(secret, given);
    }

    /** Signs a text by AWS Signature Version 4, with the signing key for this day, region and service. */
    public byte[] sign(String day, String region, String service, String text) {
        String scope = day + "/" + region + "/" + service;
        SecretKeySpec key = derived.get(scope);
        if (key == null) {
            byte[] prefixed = Arrays.copyOf("AWS4".getBytes(StandardCharsets.US_ASCII), 4 + secret.length);
            System.arraycopy(secret, 0, prefixed, 4, secret.length);
            byte[] ofRegion = hmac(key(hmac(key(prefixed), day)), region);
            key = key(hmac(key(hmac(key(ofRegion), service)), "aws4_request"));
            if (derived.size() >= DERIVED_MAX) {
                derived.clear();
            }
            derived.put(scope, key);
        }
        return hmac(key, text);
    }

    private static SecretKeySpec key(byte[] bytes) {
        return new SecretKeySpec(bytes, HMAC);
    }

    private static byte[] hmac(SecretKeySpec key, String text) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has HMAC-SHA-256", e);
        }
    }

    /** Marks the key as used. */
    void use() {
        // Usually already set: skipping the write avoids invalidating the cache line of other cores.
        if (!used.get()) {
            used.set(true);
        }
    }

    /** Returns whether the key was used since the last call, and clears the mark. */
    boolean takeUsed() {
        return used.get() && used.getAndSet(false);
    }
}
