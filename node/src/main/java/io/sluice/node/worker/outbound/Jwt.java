package io.sluice.node.worker.outbound;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.opts.AllowWeakRSAKey;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;

/** Signs the JSON Web Tokens with which FCM and APNs are called. */
enum Jwt {
    RS256,
    ES256;

    /** Empty if the key is not a fitting one in PKCS #8 and PEM. Its lines may be joined, as in a web form. */
    Optional<String> sign(String pem, String keyId, ObjectNode claims) {
        JWSHeader header = new JWSHeader.Builder(JWSAlgorithm.parse(name()))
                .type(JOSEObjectType.JWT)
                .keyID(keyId)
                .build();
        JWSObject token = new JWSObject(header, new Payload(claims.toString()));
        try {
            token.sign(signer(
                    new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", "")))));
            return Optional.of(token.serialize());
        } catch (GeneralSecurityException | JOSEException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The provider has issued the key, and judges its length. */
    private JWSSigner signer(KeySpec key) throws GeneralSecurityException, JOSEException {
        return switch (this) {
            case RS256 ->
                new RSASSASigner(
                        KeyFactory.getInstance("RSA").generatePrivate(key), Set.of(AllowWeakRSAKey.getInstance()));
            case ES256 ->
                new ECDSASigner((ECPrivateKey) KeyFactory.getInstance("EC").generatePrivate(key));
        };
    }
}
