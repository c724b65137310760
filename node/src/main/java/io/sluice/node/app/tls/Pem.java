package io.sluice.node.app.tls;

import io.sluice.text.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.jspecify.annotations.Nullable;

/** Reads certificates and private keys in PEM format (RFC 7468). */
final class Pem {
    private static final Set<ASN1ObjectIdentifier> ALGORITHMS = Set.of(
            X9ObjectIdentifiers.id_ecPublicKey, PKCSObjectIdentifiers.rsaEncryption, EdECObjectIdentifiers.id_Ed25519);

    private Pem() {}

    /** All certificates of a file in their order, at least one. */
    static List<X509Certificate> certificates(String name, byte[] file) throws TlsException {
        List<X509Certificate> found = new ArrayList<>();
        try (PEMParser blocks = blocks(file, "CERTIFICATE"::equals)) {
            for (PemObject block = blocks.readPemObject(); block != null; block = blocks.readPemObject()) {
                found.add((X509Certificate) CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(block.getContent())));
            }
        } catch (IOException | CertificateException | DecoderException broken) {
            throw new TlsException(name + " has an unreadable certificate: " + broken.getMessage(), broken);
        }
        if (found.isEmpty()) {
            throw new TlsException(name + " has no certificate in PEM");
        }
        return List.copyOf(found);
    }

    /** The first private key of a file. */
    static PrivateKey key(String name, byte[] file) throws TlsException {
        try (PEMParser blocks = blocks(file, label -> label.endsWith("PRIVATE KEY"))) {
            PrivateKeyInfo key = switch (blocks.readObject()) {
                case PrivateKeyInfo pkcs8 -> pkcs8;
                case PEMKeyPair older -> older.getPrivateKeyInfo(); // as Helm and cert-manager write it
                case null -> throw new TlsException(name + " has no private key in PEM");
                default ->
                    throw new TlsException(name + " holds an encrypted key; it must be PRIVATE KEY:"
                            + " openssl pkcs8 -topk8 -nocrypt -in OLD -out NEW");
            };
            if (!ALGORITHMS.contains(key.getPrivateKeyAlgorithm().getAlgorithm())) {
                throw new TlsException(name + " has an unsupported private key; supported types: EC, RSA, Ed25519");
            }
            return new JcaPEMKeyConverter().getPrivateKey(key);
        } catch (IOException | DecoderException broken) {
            throw new TlsException(name + " has an unreadable private key: " + broken.getMessage(), broken);
        }
    }

    /** Skips the blocks with other labels. A boundary needs no line of its own, because files get joined and pasted. */
    private static PEMParser blocks(byte[] file, Predicate<String> label) throws IOException {
        String text = SavedText.pem(file).replaceAll("-----(BEGIN|END) [A-Z0-9 ]+-----", "\n$0\n");
        return new PEMParser(new StringReader(text)) {
            @Override
            public @Nullable PemObject readPemObject() throws IOException {
                PemObject block;
                do {
                    block = super.readPemObject();
                } while (block != null && !label.test(block.getType()));
                return block;
            }
        };
    }
}
