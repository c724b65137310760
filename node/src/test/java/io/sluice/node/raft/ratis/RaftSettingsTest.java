package io.sluice.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.NodeId;
import io.sluice.node.raft.TestCluster;
import io.sluice.node.raft.api.RaftConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServerConfigKeys.LeaderElection;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RaftSettingsTest {
    @ParameterizedTest
    @CsvSource({"200, 1000", "900, 1000", "4000, 4000", "120000, 120000"})
    void aLeaderStepsDownOnlyAfterAPauseAboveTheLongestElectionTimeout(long electionMaxMillis, long stepDownMillis) {
        NodeId node = new NodeId("n1");
        RaftConfig defaults = RaftConfig.of(node, "cluster", new TreeMap<>(Map.of(node, "127.0.0.1:1")), Path.of("."));
        RaftConfig config = TestCluster.withElectionTimeout(
                defaults, Duration.ofMillis(electionMaxMillis / 2), Duration.ofMillis(electionMaxMillis));

        assertThat(LeaderElection.leaderStepDownWaitTime(RaftSettings.of(config))
                        .toLong(TimeUnit.MILLISECONDS))
                .isEqualTo(stepDownMillis);
    }
}
