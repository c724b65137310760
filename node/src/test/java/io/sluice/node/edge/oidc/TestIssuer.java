package io.sluice.node.edge.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** An issuer named {@code test}, whose keys, failures and clock a test controls. */
public final class TestIssuer {
    public static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    public static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);

    final AtomicLong nowNanos = new AtomicLong();
    final AtomicInteger reads = new AtomicInteger();
    final IssuerKeys keys = new IssuerKeys("test", this::publish, Runnable::run, nowNanos::get);
    ECKey key = newKey("first");
    List<JWK> published = List.of(key);
    boolean down;

    /** JSON that precedes the published keys. */
    String oddKeys = "";

    public TestIssuer() {
        keys.refreshIfDue();
    }

    static ECKey newKey(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    private String publish() throws IOException {
        reads.incrementAndGet();
        if (down) {
            throw new IOException("connection refused");
        }
        return new JWKSet(published).toString().replace("{\"keys\":[", "{\"keys\":[" + oddKeys);
    }

    public TokenVerifier verifier(Clock clock) {
        return new TokenVerifier(
                List.of(new Issuer("test", "https://issuer.test", "sluice", Duration.ofHours(2), keys)), clock);
    }

    /** Valid for ten minutes from {@link #NOW}. */
    static JWTClaimsSet.Builder claims(String subject) {
        return new JWTClaimsSet.Builder()
                .issuer("https://issuer.test")
                .audience("sluice")
                .subject(subject)
                .claim("exp", NOW.getEpochSecond() + 600);
    }

    public String token(String subject) {
        return sign(claims(subject));
    }

    String sign(JWTClaimsSet.Builder claims) {
        try {
            return sign(claims, new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()), new ECDSASigner(key));
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    static String sign(JWTClaimsSet.Builder claims, JWSHeader.Builder header, JWSSigner signer) throws JOSEException {
        SignedJWT jwt = new SignedJWT(header.build(), claims.build());
        jwt.sign(signer);
        return jwt.serialize();
    }
}
