package io.sluice.client.cli.admin;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * A small certificate authority that writes PEM files for nodes and clients. Its key is in {@code ca.p12}, protected
 * only by file permissions.
 */
public record Authority(Path directory, PrivateKey key, X509Certificate certificate) {
    public static final int USUAL_DAYS = 365;

    private static final String PASSWORD = "sluice";
    private static final String ALIAS = "ca";
    private static final int AUTHORITY_DAYS = 3_650;
    private static final int SERIAL_BITS = 127;
    private static final Duration CLOCK_DIFFERENCE = Duration.ofHours(1);
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "::1");

    /** Opens the authority in a directory; creates it when there is none. */
    public static Authority in(Path directory) throws IOException {
        Path file = Files.createDirectories(directory).resolve("ca.p12");
        try {
            if (!Files.exists(file)) {
                DurableFiles.writeSecret(file, newStore());
            }
            KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
            X509Certificate own = (X509Certificate) store.getCertificate(ALIAS);
            DurableFiles.write(directory.resolve("ca.pem"), pem(own));
            return new Authority(directory, (PrivateKey) store.getKey(ALIAS, PASSWORD.toCharArray()), own);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /** Issues certificates for the nodes from n1 on, and for one client. That has no host, so it makes no peer. */
    public void issue(int nodes, List<String> hosts, String client, int days) throws IOException {
        if (!NAME.matcher(client).matches() || client.equals(ALIAS)) {
            throw new IllegalArgumentException("'" + client + "' is not a valid certificate name");
        }
        GeneralName[] names = Stream.concat(LOOPBACK.stream(), hosts.stream())
                .map(Authority::alternative)
                .toArray(GeneralName[]::new);
        try {
            for (int number = 1; number <= nodes; number++) {
                issueOne("n" + number, days, names, KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth);
            }
            issueOne(client, days, new GeneralName[0], KeyPurposeId.id_kp_clientAuth);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot issue a certificate: " + e.getMessage(), e);
        }
    }

    private void issueOne(String name, int days, GeneralName[] hosts, KeyPurposeId... purposes)
            throws IOException, GeneralSecurityException {
        KeyPair pair = newPair();
        X509v3CertificateBuilder draft = draft(
                        certificate.getSubjectX500Principal(), new X500Principal("CN=" + name), pair, days)
                .addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate.getPublicKey()))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
        if (hosts.length > 0) {
            draft.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(hosts));
        }
        String signed = pem(sign(draft, key));
        DurableFiles.writeSecret(directory.resolve(name + ".key"), pem(new JcaPKCS8Generator(pair.getPrivate(), null)));
        DurableFiles.write(directory.resolve(name + ".pem"), signed);
    }

    private static byte[] newStore() throws IOException, GeneralSecurityException {
        KeyPair pair = newPair();
        X500Principal name = new X500Principal("CN=Sluice authority");
        X509v3CertificateBuilder draft = draft(name, name, pair, AUTHORITY_DAYS)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                ALIAS, pair.getPrivate(), PASSWORD.toCharArray(), new X509Certificate[] {sign(draft, pair.getPrivate())
                });
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.store(out, PASSWORD.toCharArray());
        return out.toByteArray();
    }

    private static KeyPair newPair() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static X509v3CertificateBuilder draft(X500Principal issuer, X500Principal subject, KeyPair pair, int days)
            throws IOException, GeneralSecurityException {
        Instant from = Instant.now().minus(CLOCK_DIFFERENCE);
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(SERIAL_BITS, new SecureRandom()),
                        Date.from(from),
                        Date.from(from.plus(Duration.ofDays(days))),
                        subject,
                        pair.getPublic())
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
    }

    private static X509Certificate sign(X509v3CertificateBuilder draft, PrivateKey key)
            throws GeneralSecurityException {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(draft.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    private static GeneralName alternative(String host) {
        if (IPAddress.isValid(host)) {
            return new GeneralName(GeneralName.iPAddress, host);
        }
        if (!NAME.matcher(host).matches() || host.matches("[0-9.]+")) {
            throw new IllegalArgumentException("'" + host + "' is neither a host name nor an address");
        }
        return new GeneralName(GeneralName.dNSName, host);
    }

    private static String pem(Object content) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter out = new JcaPEMWriter(text)) {
            out.writeObject(content);
        }
        return text.toString();
    }
}
