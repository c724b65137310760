package io.sluice.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.NodeId;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class PeerConnectionsTest {
    private static final NodeId NODE = new NodeId("n2");
    private static final OptionalLong HEARD = OptionalLong.of(100);
    private static final OptionalLong SILENT = OptionalLong.of(PeerConnections.SILENT_MILLIS);

    private static long at(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Test
    void aLeaderReplacesConnectionsOnWhichAReachableNodeIsSilent() {
        try (PeerConnections connections = new PeerConnections()) {
            assertThat(connections.areStuck(NODE, HEARD, at(0))).isFalse();
            assertThat(connections.areStuck(NODE, SILENT, at(500))).isTrue();
            assertThat(connections.areStuck(NODE, SILENT, at(1_000)))
                    .as("the new ones have time to connect")
                    .isFalse();
            assertThat(connections.areStuck(NODE, SILENT, at(3_000))).isTrue();
            assertThat(connections.areStuck(NODE, SILENT, at(5_500)))
                    .as("each time longer")
                    .isFalse();
            assertThat(connections.areStuck(NODE, SILENT, at(7_000))).isTrue();
        }
    }

    @Test
    void anOutageDoesNotDelayTheRecoveryFromTheNextOne() {
        try (PeerConnections connections = new PeerConnections()) {
            long millis = 0;
            for (int outage = 1; outage <= 10; outage++) {
                for (long end = millis + 5_000; millis < end; millis += 500) {
                    assertThat(connections.areStuck(NODE, HEARD, at(millis))).isFalse();
                }
                millis += 4_000;
                assertThat(connections.areStuck(NODE, SILENT, at(millis)))
                        .as("after outage %d", outage)
                        .isTrue();
            }
        }
    }

    @Test
    void aNodeThatIsHeardOnlyForAMomentStillGetsLongerPauses() {
        try (PeerConnections connections = new PeerConnections()) {
            assertThat(connections.areStuck(NODE, SILENT, at(0))).isTrue();
            assertThat(connections.areStuck(NODE, SILENT, at(2_000))).isTrue();
            assertThat(connections.areStuck(NODE, HEARD, at(2_500))).isFalse();
            assertThat(connections.areStuck(NODE, SILENT, at(5_500))).isFalse();
        }
    }

    /** TCP may resume the connection for heartbeats long before the one for entries. */
    @Test
    void aLeaderReplacesConnectionsToANodeThatWasAwayAlthoughHeartbeatsAreAnsweredAgain() {
        try (PeerConnections connections = new PeerConnections()) {
            assertThat(connections.areStuck(NODE, HEARD, at(0))).isFalse();
            assertThat(connections.areStuck(NODE, HEARD, at(13_000))).isTrue();
        }
    }

    @Test
    void aFollowerReplacesConnectionsToANodeThatWasAway() {
        try (PeerConnections connections = new PeerConnections()) {
            assertThat(connections.areStuck(NODE, OptionalLong.empty(), at(0))).isFalse();
            assertThat(connections.areStuck(NODE, OptionalLong.empty(), at(500)))
                    .isFalse();
            assertThat(connections.areStuck(NODE, OptionalLong.empty(), at(10_000)))
                    .isTrue();
            assertThat(connections.areStuck(NODE, OptionalLong.empty(), at(10_500)))
                    .isFalse();
        }
    }
}
