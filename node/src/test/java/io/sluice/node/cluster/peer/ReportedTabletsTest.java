package io.sluice.node.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import org.junit.jupiter.api.Test;

final class ReportedTabletsTest {
    private static final TabletId TABLET = new TabletId(1);
    private final ReportedTablets tablets = new ReportedTablets();

    @Test
    void aDeposedLeaderIsNotBelieved() {
        report("n2", 6, true);
        report("n1", 5, true);
        assertThat(tablets.leaderOf(TABLET)).contains(new NodeId("n2"));
    }

    @Test
    void theLeaderCorrectsAWrongHint() {
        report("n1", 5, true);
        tablets.redirect(TABLET, new NodeId("n3"));
        assertThat(tablets.leaderOf(TABLET)).contains(new NodeId("n3"));
        report("n1", 5, true);
        assertThat(tablets.leaderOf(TABLET)).contains(new NodeId("n1"));
    }

    @Test
    void aLeaderThatStepsDownIsForgotten() {
        report("n1", 5, true);
        report("n1", 5, false);
        assertThat(tablets.leaderOf(TABLET)).isEmpty();
    }

    private void report(String node, long term, boolean leads) {
        tablets.heard(
                new NodeId(node),
                StatusResponse.newBuilder()
                        .addReplicas(ReplicaReport.newBuilder()
                                .setTablet(1)
                                .setTerm(term)
                                .setReady(leads))
                        .build());
    }
}
