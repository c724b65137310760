package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.client.preset.Recommended;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ClientConfigTest {
    @Test
    void emptyVariablesMeanTheLocalClusterWithoutTls() {
        ClientConfig config = ClientConfig.fromEnvironment(Map.of("SLUICE_ENDPOINTS", "", "SLUICE_TLS_CA", ""));

        assertThat(config.addresses()).containsExactly("127.0.0.1:4565", "127.0.0.1:4575", "127.0.0.1:4585");
        assertThat(config.tls()).isEmpty();
    }

    @Test
    void theVariablesOfTheCommandLineApply() {
        ClientConfig config = ClientConfig.fromEnvironment(Map.of(
                "SLUICE_ENDPOINTS",
                "a:1, b:2,",
                "SLUICE_CREDENTIALS",
                "id:secret",
                "SLUICE_TLS_CA",
                "ca.pem",
                "SLUICE_TLS_CERT",
                "me.pem",
                "SLUICE_TLS_KEY",
                "me.key"));

        assertThat(config.addresses()).containsExactly("a:1", "b:2");
        assertThat(config.credentials()).contains(new AccessCredentials("id", "secret"));
        assertThat(config.tls())
                .contains(ClientTls.trusting(Path.of("ca.pem")).showing(Path.of("me.pem"), Path.of("me.key")));
    }

    @Test
    void givenAddressesHaveTheDefaultsOfThePresetAndItsTls() {
        Map<String, String> environment = Map.of("SLUICE_ENDPOINTS", "a:1", "SLUICE_TLS_CA", "ca.pem");

        ClientConfig config = ClientConfig.of(List.of("a:1"), environment);

        assertThat(config).isEqualTo(Recommended.config(environment));
        assertThat(config.callTimeout()).hasMinutes(1);
        assertThat(config.attemptTimeout()).hasSeconds(5);
    }

    @Test
    void theAuthoritySystemMeansThoseOfTheJvm() {
        assertThat(ClientConfig.fromEnvironment(Map.of("SLUICE_TLS_CA", "system"))
                        .tls())
                .contains(ClientTls.trustingAsTheJvm());
    }

    @Test
    void aKeyWithoutItsCertificateIsRefused() {
        assertThatThrownBy(() -> ClientConfig.fromEnvironment(Map.of("SLUICE_TLS_KEY", "me.key")))
                .hasMessageContaining("given together");
    }
}
