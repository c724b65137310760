package io.sluice.node.worker.topic;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.KeyPair;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v1CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Wraps an RSA key in an X.509 certificate that never expires (RFC 5280). Every node makes the same bytes. */
final class SelfSignedCertificate {
    private static final Instant FROM = Instant.parse("2020-01-01T00:00:00Z");
    private static final Instant UNTIL = Instant.parse("9999-12-31T23:59:59Z");

    private SelfSignedCertificate() {}

    static String pem(KeyPair pair, String commonName) {
        X500Name name = new X500Name("CN=" + commonName);
        StringWriter text = new StringWriter();
        try (JcaPEMWriter out = new JcaPEMWriter(text)) {
            out.writeObject(new JcaX509v1CertificateBuilder(
                            name, BigInteger.ONE, Date.from(FROM), Date.from(UNTIL), name, pair.getPublic())
                    .build(new JcaContentSignerBuilder("SHA256withRSA").build(pair.getPrivate())));
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException("cannot make the certificate", e);
        }
        return text.toString();
    }
}
