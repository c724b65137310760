package io.sluice.node.model.queue.browse;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReasonMaskTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            TimeoutError: no answer for order 1004           | TimeoutError: no answer for order #
            order a3f1c2de-beef-4a5b-9c1d-0e2f3a4b5c6d fails | order # fails
            No such customer: cus_NffrFeUfNV2Hib.            | No such customer: #.
            connect to 10.0.3.17:5432 took 1.5s              | connect to # took #
            due at 2030-01-31T09:00:00Z                      | due at #
            mail to ann.lee+x@example.org bounced            | mail to # bounced
            S3Exception: Base64Error in v2                   | S3Exception: Base64Error in #
            KeyError: 'address' costs $ and \\              | KeyError: 'address' costs $ and \\
            Bestellung 17 ungültig                           | Bestellung # ungültig
            """)
    void numbersAndIdsAreMasked(String reason, String masked) {
        assertThat(ReasonMask.of(reason)).isEqualTo(masked);
        assertThat(ReasonMask.of(masked)).isEqualTo(masked);
    }
}
