package io.sluice.node.worker.handler;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HandlerUrlTest {
    private static final long SECOND = 1_000_000_000;

    private final HandlerUrl url = new HandlerUrl(URI.create("http://handler"), 4);

    @Test
    void pausesDoubleUpToThirtySecondsWithOneCallAfterEach() {
        List<Long> seconds = new ArrayList<>();
        for (long second = 0; second < 100; second++) {
            if (url.room(second * SECOND) > 0) {
                assertThat(url.room(second * SECOND)).isEqualTo(second == 0 ? 4 : 1);
                seconds.add(second);
                url.begin();
                var unused = url.refused(second * SECOND, 0);
            }
        }

        assertThat(seconds).containsExactly(0L, 1L, 2L, 4L, 8L, 16L, 32L, 62L, 92L);
    }

    @Test
    void retryAfterIsKeptAndOneTakenCallEndsThePause() {
        url.begin();
        var unused = url.refused(0, 7_000);

        assertThat(List.of(url.room(6 * SECOND), url.room(7 * SECOND))).containsExactly(0, 1);
        url.begin();
        assertThat(url.room(8 * SECOND)).isZero();
        url.taken(8 * SECOND);
        assertThat(url.room(8 * SECOND)).isEqualTo(4);
    }

    @Test
    void callsThatBeganEarlierNeitherEndNorShortenAPause() {
        IntStream.range(0, 4).forEach(call -> url.begin());
        var unusedAsked = url.refused(0, 60_000);

        url.taken(SECOND);
        url.failed(2 * SECOND, false);
        var unused = url.refused(3 * SECOND, 0);

        assertThat(List.of(url.room(59 * SECOND), url.room(60 * SECOND))).containsExactly(0, 1);
    }

    @Test
    void theCallAfterAPauseDoesNotWaitForASlowOneFromBefore() {
        url.begin();
        url.begin();
        var unused = url.refused(0, 0);

        assertThat(url.room(SECOND)).isEqualTo(1);
        url.begin();
        assertThat(url.room(SECOND)).isZero();
        url.taken(2 * SECOND);
        assertThat(url.room(2 * SECOND)).isEqualTo(3);
    }
}
