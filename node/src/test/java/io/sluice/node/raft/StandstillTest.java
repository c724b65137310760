package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that applies nothing though it could is noticed, and its process ends so that it is started again. */
class StandstillTest {
    private final Standstill standstill = new Standstill();

    @Test
    void countsLooksThatFindWorkAndNoProgress() {
        standstill.check(10, 20, OptionalLong.of(20), false);
        assertThat(standstill.checks()).as("it has just come there").isZero();

        standstill.check(10, 20, OptionalLong.of(20), false);
        standstill.check(10, 21, OptionalLong.of(21), false);
        assertThat(standstill.checks()).isEqualTo(2);

        standstill.check(11, 21, OptionalLong.of(21), false);
        assertThat(standstill.checks()).isZero();
    }

    @Test
    void aReplicaWithNothingToApplyOrACheckpointOnItsWayDoesNotStandStill() {
        for (int i = 0; i < 5; i++) {
            standstill.check(10, 10, OptionalLong.of(10), false);
            assertThat(standstill.checks()).isZero();
        }
        for (int i = 0; i < 5; i++) {
            standstill.check(10, 20, OptionalLong.of(20), true);
            assertThat(standstill.checks()).isZero();
        }
    }

    @Test
    void aReplicaThatWaitsForItsEntriesIsNotStuck() {
        for (int i = 0; i < 5; i++) {
            standstill.check(10, 10, OptionalLong.of(20), false);
        }
        assertThat(standstill.checks()).isEqualTo(4);
        assertThat(standstill.stuckChecks()).isZero();

        standstill.check(10, 11, OptionalLong.of(20), false);
        assertThat(standstill.stuckChecks()).isOne();
    }

    @Test
    void theNodeOfAReplicaThatStandsStillEnds(@TempDir Path folder) throws Exception {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS.withStandstillMax(Duration.ofSeconds(2)))) {
            NodeId follower = cluster.followers().get(0);

            cluster.applying.holdUp(follower);
            cluster.proposeAnywhere(10, 10);

            await().atMost(20, TimeUnit.SECONDS).until(() -> !cluster.fatal.isEmpty());
            assertThat(cluster.fatal.get(0)).hasMessageContaining(TABLET + " has applied nothing for 2 s");
        }
    }
}
