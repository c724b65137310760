package io.sluice.node.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.NodeId;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class CrashLoopsTest {
    private static final NodeId NODE = new NodeId("n1");

    private final CrashLoops loops = new CrashLoops(Duration.ofSeconds(80));

    @Test
    void aNodeThatKeepsEndingIsDeadUntilItStaysUp() {
        for (long millis = 0; millis <= 90_000; millis += 500) {
            loops.observe(NODE, millis % 30_000, millis);
            assertThat(loops.isLooping(NODE, millis)).isEqualTo(millis >= 80_000);
        }
        loops.observe(NODE, 80_000, 170_000);

        assertThat(loops.isLooping(NODE, 170_000)).isFalse();
    }

    @Test
    void twoStartsAreNoLoop() {
        LongStream.range(0, 140).forEach(second -> loops.observe(NODE, second % 70 * 1_000, second * 1_000));

        assertThat(loops.isLooping(NODE, 140_000)).isFalse();
    }
}
