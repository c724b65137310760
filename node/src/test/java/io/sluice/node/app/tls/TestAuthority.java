package io.sluice.node.app.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Issues certificates, and writes them as PEM. */
public final class TestAuthority {
    private static final int KEY_BITS = 256;

    private final Path directory;
    private final KeyPair own = newPair();
    private long serial;

    /** A new authority in an empty directory. */
    public TestAuthority(Path directory) throws Exception {
        this.directory = Files.createDirectories(directory);
        issue(
                "ca",
                own,
                Extension.create(Extension.basicConstraints, true, new BasicConstraints(true)),
                Extension.create(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)));
    }

    /** A pair for a node on localhost and on {@code dns:NAME} or {@code ip:ADDRESS}. */
    public void node(String name, String host) throws Exception {
        GeneralName[] hosts = {
            new GeneralName(GeneralName.dNSName, "localhost"),
            new GeneralName(host.startsWith("ip:") ? GeneralName.iPAddress : GeneralName.dNSName, host.split(":", 2)[1])
        };
        issue(
                name,
                newPair(),
                Extension.create(Extension.subjectAlternativeName, false, new GeneralNames(hosts)),
                purposes(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth));
    }

    /** A pair for a client. */
    public void client(String name) throws Exception {
        issue(name, newPair(), purposes(KeyPurposeId.id_kp_clientAuth));
    }

    /** Where {@code name.pem}, {@code name.key} and {@code ca.pem} are. */
    public Path file(String name) {
        return directory.resolve(name);
    }

    private static Extension purposes(KeyPurposeId... purposes) throws IOException {
        return Extension.create(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
    }

    private static KeyPair newPair() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(KEY_BITS);
        return generator.generateKeyPair();
    }

    private void issue(String name, KeyPair pair, Extension... extensions) throws Exception {
        Instant from = Instant.now().minus(Duration.ofHours(1));
        var draft = new JcaX509v3CertificateBuilder(
                new X500Name("CN=ca"),
                BigInteger.valueOf(++serial),
                Date.from(from),
                Date.from(from.plus(Duration.ofDays(90))),
                new X500Name("CN=" + name),
                pair.getPublic());
        for (Extension extension : extensions) {
            draft.addExtension(extension);
        }
        write(name + ".key", new JcaPKCS8Generator(pair.getPrivate(), null));
        write(name + ".pem", draft.build(new JcaContentSignerBuilder("SHA256withECDSA").build(own.getPrivate())));
    }

    private void write(String name, Object content) throws IOException {
        try (JcaPEMWriter out = new JcaPEMWriter(Files.newBufferedWriter(file(name)))) {
            out.writeObject(content);
        }
    }
}
