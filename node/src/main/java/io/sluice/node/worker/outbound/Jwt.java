package io.sluice.node.worker.outbound;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;

/** Signs the JSON Web Tokens with which FCM and APNs are called. */
enum Jwt {
    RS256("RSA", "SHA256withRSA"),
    ES256("EC", "SHA256withECDSAinP1363Format");

    private final String keyType;
    private final String algorithm;

    Jwt(String keyType, String algorithm) {
        this.keyType = keyType;
        this.algorithm = algorithm;
    }

    /** Empty if the key is not a fitting one in PKCS #8 and PEM. */
    Optional<String> sign(String pem, String keyId, ObjectNode claims) {
        String content =
                encode(JsonNodeFactory.instance
                                .objectNode()
                                .put("alg", name())
                                .put("typ", "JWT")
                                .put("kid", keyId)) + "." + encode(claims);
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(KeyFactory.getInstance(keyType)
                    .generatePrivate(new PKCS8EncodedKeySpec(
                            Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", "")))));
            signature.update(content.getBytes(StandardCharsets.US_ASCII));
            return Optional.of(
                    content + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(signature.sign()));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String encode(ObjectNode json) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(json.toString().getBytes(StandardCharsets.UTF_8));
    }
}
