package io.sluice.node.app.tls;

import io.sluice.node.raft.api.PeerTls;
import io.sluice.node.raft.api.PlaintextWindow;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key pair with which the nodes of a cluster prove themselves to each other, unless they have an authority. All
 * derive the same pair from the secret that they share, and trust only its public key. So there is no certificate to
 * hand out, none that expires, and none that must name a host. Thread-safe.
 */
public final class ClusterKey {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterKey.class);

    private static final String ALGORITHM = "Ed25519";
    private static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");

    /** Several times the pause between two attempts to connect. */
    private static final long MISMATCH_VALID_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final RotatingKeys keys = new RotatingKeys();
    private final X509Certificate certificate;
    private final LongSupplier nanoClock;

    /** When each called member has last shown another key. */
    private final Map<String, Long> mismatchNanos = new ConcurrentHashMap<>();

    /** @param secret 32 bytes */
    public ClusterKey(byte[] secret, LongSupplier nanoClock) throws TlsException {
        this.nanoClock = nanoClock;
        try {
            PrivateKey key = KeyFactory.getInstance(ALGORITHM)
                    .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, secret));
            X500Name name = new X500Name("CN=Sluice node");
            this.certificate = new JcaX509CertificateConverter()
                    .getCertificate(new X509v3CertificateBuilder(
                                    name,
                                    BigInteger.ONE,
                                    Date.from(Instant.EPOCH),
                                    Date.from(NO_EXPIRY),
                                    name,
                                    SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(
                                            new Ed25519PrivateKeyParameters(secret).generatePublicKey()))
                            .build(new JcaContentSignerBuilder(ALGORITHM).build(key)));
            keys.replace(key, List.of(certificate));
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new TlsException("cannot make this node's certificate: " + e.getMessage(), e);
        }
    }

    public PeerTls tls(PlaintextWindow plaintext) {
        return new PeerTls(keys, new SameKey(), plaintext);
    }

    /** Names the members that have lately shown another key. */
    public Optional<String> mismatch() {
        long nowNanos = nanoClock.getAsLong();
        mismatchNanos.values().removeIf(shown -> nowNanos - shown > MISMATCH_VALID_NANOS);
        List<String> members = mismatchNanos.keySet().stream().sorted().toList();
        return members.isEmpty() ? Optional.empty() : Optional.of(mismatchWith(String.join(" and ", members)));
    }

    private static String mismatchWith(String members) {
        return "the node at " + members + " has another secret than this one: give all nodes the same file in"
                + " access.sealingFile, and set tls.peerCaFile on all of them or on none";
    }

    /** The handshake proves that the other side holds the private key of the certificate that it shows. */
    private final class SameKey extends X509ExtendedTrustManager {
        private void check(X509Certificate[] chain) throws CertificateException {
            if (!certificate.getPublicKey().equals(chain[0].getPublicKey())) {
                throw new CertificateException("the certificate does not come from this cluster's sealing file");
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            try {
                check(chain);
            } catch (CertificateException refused) {
                String member = engine.getPeerHost() + ":" + engine.getPeerPort();
                if (mismatchNanos.put(member, nanoClock.getAsLong()) == null) {
                    LOG.error(mismatchWith(member));
                }
                throw refused;
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
