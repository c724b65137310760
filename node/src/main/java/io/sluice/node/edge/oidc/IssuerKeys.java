package io.sluice.node.edge.oidc;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.io.IOException;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The public keys of one issuer. The last ones stay while it cannot be reached. Thread-safe. */
public final class IssuerKeys {
    /** How often {@link #refreshIfDue} should run. */
    public static final long CHECK_MILLIS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);

    /** How long a key that the issuer has withdrawn is still accepted. */
    private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Anybody can present a token with an unknown key id, and must not make us flood the issuer. */
    private static final long UNKNOWN_KEY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final String name;
    private final KeySource source;
    private final Executor readers;
    private final LongSupplier clockNanos;
    private volatile JWKSet keys = new JWKSet();
    private volatile Optional<String> failure = Optional.empty();
    private CompletableFuture<?> reading = CompletableFuture.allOf();
    private long refreshDueNanos;
    private long unknownKeyDueNanos;

    /** @param readers runs the source, one read at a time */
    public IssuerKeys(String name, KeySource source, Executor readers, LongSupplier clockNanos) {
        this.name = name;
        this.source = source;
        this.readers = readers;
        this.clockNanos = clockNanos;
        this.refreshDueNanos = clockNanos.getAsLong();
        this.unknownKeyDueNanos = refreshDueNanos;
    }

    /** The same object until the keys change. */
    JWKSet current() {
        return keys;
    }

    /** Why the last read has failed. */
    Optional<String> failure() {
        return failure;
    }

    /** Returns at once. After a failure each call reads again. */
    public synchronized void refreshIfDue() {
        long nowNanos = clockNanos.getAsLong();
        if (reading.isDone() && (failure.isPresent() || nowNanos - refreshDueNanos >= 0)) {
            refreshDueNanos = nowNanos + REFRESH_NANOS;
            reading = CompletableFuture.runAsync(this::read, readers);
        }
    }

    /** For a token whose key is unknown: completes, and never fails, when the keys are as new as they may get. */
    synchronized CompletableFuture<?> refreshForUnknownKey() {
        long nowNanos = clockNanos.getAsLong();
        if (reading.isDone() && nowNanos - unknownKeyDueNanos >= 0) {
            unknownKeyDueNanos = nowNanos + UNKNOWN_KEY_NANOS;
            reading = CompletableFuture.runAsync(this::read, readers);
        }
        return reading.handle((read, thrown) -> true)
                .completeOnTimeout(false, KeySource.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void read() {
        try {
            JWKSet read = parse(source.read());
            if (!read.equals(keys)) {
                keys = read;
                LOG.info("the issuer {} has {} keys", name, read.size());
            }
            failure = Optional.empty();
        } catch (IOException | ParseException | RuntimeException e) {
            String text = "cannot read the keys of the issuer " + name + ": " + e;
            if (failure.isEmpty()) {
                LOG.warn(text);
            }
            failure = Optional.of(text);
        }
    }

    /** A key that cannot be parsed is left out (RFC 7517, section 5), or a withdrawn key would stay valid. */
    private JWKSet parse(String text) throws ParseException {
        List<Object> listed = JSONObjectUtils.getJSONArray(JSONObjectUtils.parse(text), "keys");
        if (listed == null) {
            throw new ParseException("it has no member \"keys\"; keysUrl is the jwks_uri of the discovery document", 0);
        }
        List<JWK> usable = new ArrayList<>();
        for (Object key : listed) {
            try {
                usable.addAll(JWKSet.parse(Collections.singletonMap("keys", Collections.singletonList(key)))
                        .getKeys());
            } catch (ParseException | RuntimeException e) {
                LOG.debug("the issuer {} has a key that cannot be used: {}", name, e.toString());
            }
        }
        return new JWKSet(usable).toPublicJWKSet();
    }
}
