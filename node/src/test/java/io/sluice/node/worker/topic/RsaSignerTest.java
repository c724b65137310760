package io.sluice.node.worker.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
final class RsaSignerTest {
    @ParameterizedTest
    @ValueSource(strings = {"SHA1withRSA", "SHA256withRSA"})
    void theFastestProviderSignsAsTheJdkDoes(String algorithm) throws GeneralSecurityException {
        KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
        keys.initialize(2048);
        PrivateKey key = keys.generateKeyPair().getPrivate();
        byte[] text = {1, 2, 3};

        assertThat(RsaSigner.fastest(key).sign(algorithm, text))
                .hasSize(256)
                .isEqualTo(RsaSigner.of(KeyFactory.getInstance("RSA"), key).sign(algorithm, text));
    }
}
