package io.sluice.node.api.secret;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrlSecretsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://h/a/b                           | https://h/a/b
            https://u:hidden@h:1/p                  | https://u:****@h:1/p
            https://hidden@h                        | https://****@h
            https://hidden:@h/a@b                   | https://****:@h/a@b
            http://h?token=hidden&empty=&n=a=b#part | http://h?token=****&empty=&n=****#part
            http://h/?hidden                        | http://h/?****
            http://h/?aGlkZGVuIHRva2Vu=&aGlkZGVu==  | http://h/?****&****
            http://h/?key==hidden                   | http://h/?****
            somebody@example.com                    | somebody@example.com
            """)
    void everySecretIsMaskedAndMaskingAgainChangesNothing(String url, String masked) {
        assertThat(UrlSecrets.masked(url)).isEqualTo(masked);
        assertThat(UrlSecrets.masked(masked)).isEqualTo(masked);
        assertThat(UrlSecrets.hasMask(url)).isFalse();
        assertThat(UrlSecrets.hasMask(masked)).isEqualTo(!masked.equals(url));
    }
}
