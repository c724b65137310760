package io.sluice.node.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StalledReplicasTest {
    private static final Map<TabletId, Long> STALLED = Map.of(new TabletId(1), 7L);

    @Test
    void aTabletThatStallsOnAllNodesLeavesThemReadyWithANotice() {
        StalledReplicas stalled = StalledReplicas.of(STALLED, List.of(applied(7), applied(6)));

        assertThat(stalled.obstacle()).isEmpty();
        assertThat(stalled.notice().orElseThrow()).endsWith("[t1]");
    }

    @Test
    void aReplicaThatStallsBehindAnotherMakesItsNodeUnready() {
        StalledReplicas stalled = StalledReplicas.of(STALLED, List.of(applied(7), applied(8)));

        assertThat(stalled.obstacle().orElseThrow()).endsWith("[t1]");
        assertThat(stalled.notice()).isEmpty();
    }

    /** Another tablet of that node is far ahead. */
    private static StatusResponse applied(long index) {
        return StatusResponse.newBuilder()
                .addReplicas(ReplicaReport.newBuilder().setTablet(1).setAppliedIndex(index))
                .addReplicas(ReplicaReport.newBuilder().setTablet(2).setAppliedIndex(1_000))
                .build();
    }
}
