package io.sluice.node.worker.topic;

import com.google.common.base.Suppliers;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.sluice.node.api.secret.SecretSeal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs envelopes as SNS does. The RSA key is derived from the cluster's secret at its first use, so all nodes have the
 * same key and none stores it.
 */
public final class EnvelopeSigner {
    /** A pattern. Envelopes of earlier releases have the path without a digest. */
    public static final String CERTIFICATE_PATHS = "^/SimpleNotificationService(?:-[0-9a-f]{32})?\\.pem$";

    private static final int EARLIER_SECRET_CHARS = 64;
    private static final int PRIME_BITS = 1024;
    private static final BigInteger EXPONENT = RSAKeyGenParameterSpec.F4;
    private static final String HMAC = "HmacSHA512";

    private final Supplier<Optional<String>> secretHex;
    private Optional<SigningKey> key = Optional.empty();

    /** The certificate is made on demand: loading its library takes seconds, and only validators ask for it. */
    private record SigningKey(RsaSigner signer, Supplier<String> certificate, String path) {}

    public EnvelopeSigner(Supplier<Optional<String>> secretHex) {
        this.secretHex = secretHex;
    }

    /**
     * What the key is derived from. Every backup has the cluster's secret, so that alone must not be enough. A cluster
     * of an earlier release keeps its key, because its subscribers may hold a copy of the certificate.
     */
    public static String seed(String clusterSecretHex, SecretSeal seal) {
        return seal.digest("envelopes\n" + clusterSecretHex)
                .filter(any -> clusterSecretHex.length() > EARLIER_SECRET_CHARS)
                .map(HexFormat.of()::formatHex)
                .orElse(clusterSecretHex);
    }

    /** In PEM; empty until the node has joined its cluster. */
    public Optional<String> certificate() {
        return key().map(known -> known.certificate().get());
    }

    /** Derives the key unless that is done. It takes a second of CPU, for which the first deliveries would wait. */
    public void prepare() {
        var unused = key();
    }

    public synchronized boolean isPrepared() {
        return key.isPresent();
    }

    /** Changes with the key, because validators cache certificates by their URL. */
    String certificatePath() {
        return knownKey().path();
    }

    private SigningKey knownKey() {
        return key().orElseThrow(() -> new IllegalStateException("the catalog is not available yet"));
    }

    ByteString sign(String version, Map<String, String> fields) {
        SigningKey known = knownKey();
        StringBuilder text = new StringBuilder();
        new TreeMap<>(fields)
                .forEach((name, value) ->
                        text.append(name).append('\n').append(value).append('\n'));
        try {
            String algorithm = version.equals("1") ? "SHA1withRSA" : "SHA256withRSA";
            return ByteString.copyFrom(
                    known.signer().sign(algorithm, text.toString().getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign an envelope", e);
        }
    }

    private synchronized Optional<SigningKey> key() {
        if (key.isEmpty()) {
            key = secretHex.get().map(EnvelopeSigner::derive);
        }
        return key;
    }

    private static SigningKey derive(String secretHex) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(HexFormat.of().parseHex(secretHex), HMAC));
            BigInteger p = prime(mac, "p");
            BigInteger q = prime(mac, "q");
            BigInteger modulus = p.multiply(q);
            BigInteger orderP = p.subtract(BigInteger.ONE);
            BigInteger orderQ = q.subtract(BigInteger.ONE);
            BigInteger d = EXPONENT.modInverse(orderP.multiply(orderQ));
            KeyFactory rsa = KeyFactory.getInstance("RSA");
            KeyPair pair = new KeyPair(
                    rsa.generatePublic(new RSAPublicKeySpec(modulus, EXPONENT)),
                    rsa.generatePrivate(new RSAPrivateCrtKeySpec(
                            modulus, EXPONENT, d, p, q, d.mod(orderP), d.mod(orderQ), q.modInverse(p))));
            String digest =
                    Hashing.sha256().hashBytes(modulus.toByteArray()).toString().substring(0, 32);
            return new SigningKey(
                    RsaSigner.fastest(pair.getPrivate()),
                    Suppliers.memoize(() -> SelfSignedCertificate.pem(pair, "Sluice topics")),
                    "/SimpleNotificationService-" + digest + ".pem");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot derive the signing key", e);
        }
    }

    /** The first suitable prime after a pseudorandom number. Changing this invalidates stored signatures. */
    private static BigInteger prime(Mac mac, String label) {
        ByteBuffer seed = ByteBuffer.allocate(PRIME_BITS / Byte.SIZE);
        while (seed.hasRemaining()) {
            seed.put(mac.doFinal(("envelope key " + label + seed.position()).getBytes(StandardCharsets.UTF_8)));
        }
        BigInteger prime =
                new BigInteger(1, seed.array()).setBit(PRIME_BITS - 1).setBit(PRIME_BITS - 2);
        do {
            prime = prime.nextProbablePrime();
        } while (prime.mod(EXPONENT).equals(BigInteger.ONE));
        return prime;
    }
}
