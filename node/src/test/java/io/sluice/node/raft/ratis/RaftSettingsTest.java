package io.sluice.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.retry.RetryPolicy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RaftSettingsTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 6, 1_024, 1_000_000, Integer.MAX_VALUE})
    void aLeaderRetriesAppendsWithinASecondHoweverLongAFollowerIsAway(int failures) {
        RetryPolicy.Action action =
                RetryPolicy.parse(RaftSettings.APPEND_RETRIES).handleAttemptFailure(() -> failures);

        assertThat(action.shouldRetry()).isTrue();
        assertThat(action.getSleepTime().toLong(TimeUnit.MILLISECONDS)).isBetween(1L, 1_000L);
    }
}
