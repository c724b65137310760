package io.sluice.node.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.peer.v1.StatusResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FormatDutyTest {
    private static final NodeId ONE = new NodeId("n1");
    private static final NodeId TWO = new NodeId("n2");
    private static final List<NodeId> MEMBERS = List.of(ONE, TWO);

    @Test
    void aFormatIsUnderstoodOnceEveryMemberSaysSo() {
        assertThat(FormatDuty.understoodByAll(MEMBERS, Map.of(ONE, says(Format.NEWEST), TWO, says(Format.NEWEST))))
                .isEqualTo(Format.NEWEST);
        // This node itself is the older one when a later release is a member already.
        assertThat(FormatDuty.understoodByAll(MEMBERS, Map.of(ONE, says(Format.NEWEST), TWO, says(Format.NEWEST + 1))))
                .isEqualTo(Format.NEWEST);
    }

    @Test
    void aMemberThatSaysNothingOfFormatsKnowsTheFirstOnly() {
        assertThat(FormatDuty.understoodByAll(MEMBERS, Map.of(ONE, says(Format.NEWEST), TWO, says(0))))
                .isEqualTo(Format.FIRST);
    }

    @Test
    void aMemberThatDoesNotAnswerMayRunTheLastRelease() {
        assertThat(FormatDuty.understoodByAll(MEMBERS, Map.of(ONE, says(Format.NEWEST))))
                .isEqualTo(Format.LOWEST_SERVED);
    }

    private static StatusResponse says(int format) {
        return StatusResponse.newBuilder().setFormat(format).build();
    }
}
