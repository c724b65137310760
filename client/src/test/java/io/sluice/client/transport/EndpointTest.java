package io.sluice.client.transport;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class EndpointTest {
    private static final String ADDRESS = "127.0.0.1:1";

    /** It makes no call, and so never connects. */
    @AutoClose("shutdownNow")
    private final ManagedChannel channel =
            Grpc.newChannelBuilder(ADDRESS, InsecureChannelCredentials.create()).build();

    @Test
    void aNodeIsLeftAfterThreeSecondsOfRefusalsUntilItAnswers() {
        Endpoint endpoint = new Endpoint(Address.parse(ADDRESS), channel);
        assertThat(endpoint.onlyRefuses(SECONDS.toNanos(10))).isFalse();
        assertThat(endpoint.onlyRefuses(SECONDS.toNanos(12))).isFalse();
        assertThat(endpoint.onlyRefuses(SECONDS.toNanos(13))).isTrue();
        assertThat(endpoint.onlyRefuses(SECONDS.toNanos(14))).isTrue();

        endpoint.answered();

        assertThat(endpoint.onlyRefuses(SECONDS.toNanos(15))).isFalse();
    }
}
