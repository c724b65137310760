package io.sluice.node.app.tls;

import io.sluice.node.edge.file.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.encoders.DecoderException;

/** Reads certificates and private keys in PEM format (RFC 7468). */
final class Pem {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\\s]*)-----END \\1-----");
    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "Ed25519");

    private Pem() {}

    /** All certificates of a file in their order, at least one. */
    static List<X509Certificate> certificates(String name, byte[] file) throws TlsException {
        List<X509Certificate> found = new ArrayList<>();
        Matcher blocks = BLOCK.matcher(text(file));
        while (blocks.find()) {
            if (blocks.group(1).equals("CERTIFICATE")) {
                found.add(certificate(name, decode(name, blocks.group(2))));
            }
        }
        if (found.isEmpty()) {
            throw new TlsException(name + " has no certificate in PEM");
        }
        return List.copyOf(found);
    }

    /** Only UTF-16 needs decoding: PEM blocks are ASCII, and any other text in the file is ignored. */
    private static String text(byte[] file) {
        Charset charset = SavedText.charset(file);
        return new String(file, charset.equals(StandardCharsets.UTF_8) ? StandardCharsets.ISO_8859_1 : charset);
    }

    /** The first private key of a file. */
    static PrivateKey key(String name, byte[] file) throws TlsException {
        Matcher blocks = BLOCK.matcher(text(file));
        while (blocks.find()) {
            String label = blocks.group(1);
            if (label.equals("PRIVATE KEY")) {
                return key(name, new PKCS8EncodedKeySpec(decode(name, blocks.group(2))));
            }
            if (label.equals("RSA PRIVATE KEY") || label.equals("EC PRIVATE KEY")) {
                return key(name, toPkcs8(name, blocks.group()));
            }
            if (label.endsWith("PRIVATE KEY")) {
                throw new TlsException(name + " holds a key as " + label
                        + "; it must be PRIVATE KEY: openssl pkcs8 -topk8 -nocrypt -in OLD -out NEW");
            }
        }
        throw new TlsException(name + " has no private key in PEM");
    }

    /** Helm and cert-manager write these older forms. */
    private static PKCS8EncodedKeySpec toPkcs8(String name, String block) throws TlsException {
        try (PEMParser parser = new PEMParser(new StringReader(block))) {
            return new PKCS8EncodedKeySpec(
                    ((PEMKeyPair) parser.readObject()).getPrivateKeyInfo().getEncoded());
        } catch (IOException | DecoderException broken) {
            throw new TlsException(name + " has an unreadable private key", broken);
        }
    }

    private static PrivateKey key(String name, PKCS8EncodedKeySpec spec) throws TlsException {
        for (String algorithm : ALGORITHMS) {
            Optional<PrivateKey> key = keyOf(algorithm, spec);
            if (key.isPresent()) {
                return key.get();
            }
        }
        throw new TlsException(
                name + " has an unsupported private key; supported types: " + String.join(", ", ALGORITHMS));
    }

    /** Empty if the key belongs to another algorithm, which the PEM label does not tell. */
    private static Optional<PrivateKey> keyOf(String algorithm, PKCS8EncodedKeySpec spec) throws TlsException {
        try {
            return Optional.of(KeyFactory.getInstance(algorithm).generatePrivate(spec));
        } catch (InvalidKeySpecException other) {
            return Optional.empty();
        } catch (GeneralSecurityException missing) {
            throw new TlsException("this JVM does not support private keys of type " + algorithm, missing);
        }
    }

    private static X509Certificate certificate(String name, byte[] encoded) throws TlsException {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
        } catch (CertificateException broken) {
            throw new TlsException(name + " has an unreadable certificate: " + broken.getMessage(), broken);
        }
    }

    private static byte[] decode(String name, String text) throws TlsException {
        try {
            return Base64.getMimeDecoder().decode(text);
        } catch (IllegalArgumentException broken) {
            throw new TlsException(name + " is not PEM: " + broken.getMessage(), broken);
        }
    }
}
