package io.sluice.node.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.fitness.Finding.Severity;
import io.sluice.node.cluster.peer.Probes;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.StatusRequest;
import io.sluice.peer.v1.StatusResponse;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ReportTest {
    private static final NodeId N3 = new NodeId("n3");
    private static final List<NodeId> MEMBERS = List.of(new NodeId("n1"), new NodeId("n2"), N3);

    @ParameterizedTest
    @EnumSource
    void aBriefStatusTellsAsMuchAsAWholeOne(Severity severity) {
        StatusResponse.Builder status = StatusResponse.newBuilder()
                .setDiskLow(true)
                .setSyncMicros(5_000_000)
                .addReached("n1");
        status.getFitnessBuilder().setImpairment(Report.impairmentOf(severity)).addFailedProbes("n3");
        status.addReplicasBuilder().setTablet(1).setReady(true);
        status.addReplicasBuilder().setTablet(2);
        Report expected = new Report(severity, Set.of(N3), Set.of(new TabletId(1)), true, true);

        assertThat(Report.of(status.build(), MEMBERS)).isEqualTo(expected);
        assertThat(Report.of(Probes.brief(status.build(), StatusRequest.getDefaultInstance()), MEMBERS))
                .isEqualTo(expected);
    }

    @Test
    void anEarlierReleaseTellsOfItsDiskAndOfWhomItReaches() {
        StatusResponse status = StatusResponse.newBuilder()
                .setSlowDisk("a sync took 400 ms")
                .addAllReached(List.of("n1", "n2"))
                .build();

        assertThat(Report.of(status, MEMBERS))
                .isEqualTo(new Report(Severity.SLOW_DISK, Set.of(N3), Set.of(), false, false));
    }
}
