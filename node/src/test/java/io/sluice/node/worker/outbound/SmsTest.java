package io.sluice.node.worker.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.api.topic.Sms;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SmsTest {
    @ParameterizedTest
    @CsvSource({
        "Shop, true",
        "24-7a, true",
        "+15550100, false",
        "15550100, false",
        "1-555-0100, false",
        "TwelveLetter, false"
    })
    void aSenderIdHasALetter(String text, boolean allowed) {
        assertThat(Sms.isSenderId(text)).isEqualTo(allowed);
    }

    @Test
    void aFailedLoginDoesNotTellThePassword() throws IOException {
        try (ServerSocket centre = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SmppClient client = new SmppClient(
                        new ProviderConfig.Login(
                                URI.create("smpp://operator@127.0.0.1:" + centre.getLocalPort()), "a-long-secret"),
                        Duration.ofSeconds(5),
                        false)) {
            Answer answer = client.send(new Sms("1", "+15550100", "Shop", "hello"));

            assertThat(answer.verdict()).isEqualTo(Answer.Verdict.TEMPORARY);
            assertThat(answer.text()).doesNotContain("a-long-secret");
        }
    }
}
