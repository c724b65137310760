package io.sluice.node.worker.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ShardRetriesTest {
    private final ShardRetries retries = new ShardRetries();

    @Test
    void thePauseDoublesUpToHalfAMinuteAndStartsAgainForALaterRecord() {
        List<Long> pauses = new ArrayList<>();
        for (int attempt = 0; attempt < 7; attempt++) {
            retries.failed(5);
            pauses.add(retries.pauseMillis() / 1_000);
        }
        assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L);

        retries.failed(6);

        assertThat(retries.attempts()).isEqualTo(1);
    }

    @Test
    void aShardStaysBlockedSinceItsFirstFailure() {
        retries.block("down", 1);

        retries.block("answered 500", 2);

        assertThat(retries.blocked()).contains(new PipeHealth.Blocked(1, "answered 500"));
    }
}
