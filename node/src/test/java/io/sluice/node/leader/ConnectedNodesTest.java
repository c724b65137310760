package io.sluice.node.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.NodeId;
import io.sluice.peer.v1.StatusResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which nodes may be given a lead, by what they reach. */
final class ConnectedNodesTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");

    private static StatusResponse reaches(String... nodes) {
        return StatusResponse.newBuilder().addAllReached(List.of(nodes)).build();
    }

    @Test
    void aNodeThatMissesALiveOneIsNotConnected() {
        assertThat(CatalogDuties.connected(
                        Map.of(N1, reaches("n1", "n2", "n3"), N2, reaches("n1", "n2"), N3, reaches("n1", "n2", "n3"))))
                .containsExactly(N1, N3);
    }

    @Test
    void aDeadNodeIsMissedByNobody() {
        assertThat(CatalogDuties.connected(Map.of(N1, reaches("n1", "n2"), N2, reaches("n1", "n2"))))
                .containsExactly(N1, N2);
    }

    @Test
    void aFailedProbeCountsAgainstBothEndsUntilOneIsUnfit() {
        StatusResponse.Builder caller = reaches("n1", "n2").toBuilder();
        caller.getFitnessBuilder().addFailedProbes("n2");
        StatusResponse.Builder callee = reaches("n1", "n2").toBuilder();
        assertThat(CatalogDuties.connected(Map.of(N1, caller.build(), N2, callee.build())))
                .isEmpty();

        callee.getFitnessBuilder().addFailedProbes("n1").setReason("probes to n1 fail");

        assertThat(CatalogDuties.connected(Map.of(N1, caller.build(), N2, callee.build())))
                .contains(N1);
    }

    @Test
    void aNodeOfAReleaseThatDoesNotSayIsConnected() {
        assertThat(CatalogDuties.connected(Map.of(N1, reaches("n1", "n2"), N2, StatusResponse.getDefaultInstance())))
                .containsExactly(N1, N2);
    }
}
