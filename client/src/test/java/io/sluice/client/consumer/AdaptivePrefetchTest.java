package io.sluice.client.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class AdaptivePrefetchTest {
    private final AdaptivePrefetch prefetch = new AdaptivePrefetch(4, 40, 0);

    @Test
    void slowHandlersGetOneMessageEach() {
        assertThat(prefetch.credit(0, 0, 0, 0)).isEqualTo(4);
        assertThat(prefetch.credit(3, 3, 0, 1)).isZero();
        assertThat(prefetch.credit(4, 4, 0, 0)).isZero();
    }

    @Test
    void fastHandlersGetMoreUpToTheBoundUntilTheySlowDown() {
        IntStream.range(0, 1_000).forEach(message -> prefetch.succeeded());
        assertThat(prefetch.credit(4, 4, 0, 0)).isEqualTo(36);

        prefetch.tick(TimeUnit.SECONDS.toNanos(5));
        assertThat(prefetch.credit(4, 4, 0, 0)).isZero();
    }

    @Test
    void idleHandlersGetMessagesWhileTheHeldOnesWaitForTheirMessageGroup() {
        assertThat(prefetch.credit(10, 10, 9, 0)).isEqualTo(3);
        assertThat(prefetch.credit(40, 40, 39, 0)).isZero();
    }

    @Test
    void unconfirmedAcknowledgementsAreBounded() {
        assertThat(prefetch.credit(79, 0, 0, 0)).isEqualTo(1);
        assertThat(prefetch.credit(80, 0, 0, 0)).isZero();
    }
}
