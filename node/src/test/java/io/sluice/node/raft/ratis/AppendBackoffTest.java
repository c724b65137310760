package io.sluice.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.server.leader.FollowerInfo;
import org.junit.jupiter.api.Test;

final class AppendBackoffTest {
    private final FailureCount failures = new FailureCount();
    private final AppendBackoff backoff = new AppendBackoff(failures);

    @Test
    void theFailuresOfAnOutageAreForgottenWhenTheFollowerAnswers() {
        fail(20, AppendBackoff.OUTAGE_MILLIS);
        assertThat(failures.count).isEqualTo(20);

        backoff.observe(0);

        assertThat(failures.count).isZero();
    }

    @Test
    void aFollowerThatKeepsRejectingGetsLongerPauses() {
        fail(20, AppendBackoff.OUTAGE_MILLIS);

        fail(10, 0);

        assertThat(failures.count).isEqualTo(10);
    }

    private void fail(int appends, long silentMillis) {
        for (int append = 0; append < appends; append++) {
            backoff.observe(silentMillis);
            failures.updateErrorCount(true);
        }
    }

    private static final class FailureCount implements FollowerInfo.ErrorState {
        private int count;

        @Override
        public int updateErrorCount(boolean isError) {
            count = isError ? count + 1 : 0;
            return count;
        }

        @Override
        public int getErrorCountToDelay() {
            return count;
        }
    }
}
