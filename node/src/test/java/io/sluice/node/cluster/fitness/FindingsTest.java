package io.sluice.node.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.fitness.Finding.Severity;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FindingsTest {
    private static final Optional<Finding> NOT_CALLED =
            Optional.of(new Finding(Severity.CANNOT_SERVE, "probes from all fail"));

    private final Findings findings = new Findings(0);

    @Test
    void probesThatFailedBeforeANodeListenedDoNotCountAgainstIt() {
        // The checks begin when the node listens. A probe that began just before fails 2 s later, and so may the next.
        see(1_400, 5_900, NOT_CALLED);

        assertThat(findings.worst()).isEmpty();
    }

    @Test
    void aNodeThatStartsWithAClosedPortBecomesUnfit() {
        see(1_400, 6_900, NOT_CALLED);

        assertThat(findings.worst()).isEqualTo(NOT_CALLED);
    }

    private void see(long fromMillis, long untilMillis, Optional<Finding> ofNetwork) {
        for (long nowMillis = fromMillis; nowMillis <= untilMillis; nowMillis += FitnessRule.CHECK_MILLIS) {
            findings.update(nowMillis, ofNetwork, Optional.empty());
        }
    }
}
