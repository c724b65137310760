package io.sluice.node.edge.topic;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.util.Base64;
import java.util.HexFormat;
import java.util.stream.Stream;

/** Wraps an RSA key in a minimal X.509 certificate that never expires (RFC 5280), for which the JDK has no API. */
final class SelfSignedCertificate {
    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int UTF8_STRING = 0x0c;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int SET = 0x31;
    private static final String SHA256_WITH_RSA = "300d06092a864886f70d01010b0500";
    private static final String COMMON_NAME = "0603550403";
    private static final int PEM_COLUMNS = 64;

    private SelfSignedCertificate() {}

    static String pem(KeyPair pair, String commonName) throws GeneralSecurityException {
        byte[] algorithm = HexFormat.of().parseHex(SHA256_WITH_RSA);
        byte[] name = der(
                SEQUENCE, der(SET, der(SEQUENCE, HexFormat.of().parseHex(COMMON_NAME), text(UTF8_STRING, commonName))));
        byte[] validity = der(SEQUENCE, text(UTC_TIME, "200101000000Z"), text(GENERALIZED_TIME, "99991231235959Z"));
        byte[] key = pair.getPublic().getEncoded();
        byte[] signed = der(SEQUENCE, der(INTEGER, new byte[] {1}), algorithm, name, validity, name, key);
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(pair.getPrivate());
        signature.update(signed);
        byte[] certificate = der(SEQUENCE, signed, algorithm, der(BIT_STRING, new byte[] {0}, signature.sign()));
        return "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder(PEM_COLUMNS, new byte[] {'\n'}).encodeToString(certificate)
                + "\n-----END CERTIFICATE-----\n";
    }

    private static byte[] text(int tag, String text) {
        return der(tag, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Tag, length below 65,536, and content. */
    private static byte[] der(int tag, byte[]... content) {
        int length = Stream.of(content).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> Byte.SIZE);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Stream.of(content).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
