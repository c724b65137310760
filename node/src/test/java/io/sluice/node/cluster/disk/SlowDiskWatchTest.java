package io.sluice.node.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.NodeId;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.raft.TestCluster;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlowDiskWatchTest {
    private static final long HANGING_MICROS = 3_000_000;
    private static final StatusResponse FAST =
            StatusResponse.newBuilder().setSyncMicros(1_000).build();
    private static final StatusResponse EARLIER_RELEASE = StatusResponse.getDefaultInstance();

    @Test
    void aLeaderWhoseDiskHangsStepsDownAndTellsEachReleaseInItsOwnWords(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(TestCluster.LIMITS);
                SlowDiskWatch watch = new SlowDiskWatch(folder, Duration.ofMinutes(5), () -> 0)) {
            NodeId leader = cluster.leader();
            RaftHost host = cluster.host(leader);

            watch.check(HANGING_MICROS, SlowDiskRule.HANGING_CHECKS, List.of(FAST, FAST), host);

            await().until(() -> cluster.heard.contains(leader + " lost"));
            assertThat(watch.notice().orElseThrow()).contains("a sync hung for 3000 ms, against 1.0 ms");
            assertThat(status(watch).getSlowDisk()).isNotEmpty();
            assertThat(status(watch).getWarmingUp()).isFalse();

            watch.check(1_000, 0, List.of(FAST, EARLIER_RELEASE), host);
            assertThat(status(watch).getWarmingUp()).isTrue();
        }
    }

    @Test
    void theProbeLeavesNoFileBehind(@TempDir Path folder) {
        ProbeFile probe = new ProbeFile(folder.resolve("probe"));

        probe.sync();
        probe.close();

        assertThat(folder).isEmptyDirectory();
    }

    private static StatusResponse status(SlowDiskWatch watch) {
        StatusResponse.Builder status = StatusResponse.newBuilder();
        watch.addTo(status);
        return status.build();
    }
}
