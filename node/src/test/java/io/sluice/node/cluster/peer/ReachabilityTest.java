package io.sluice.node.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.catalog.NodeAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ReachabilityTest {
    private final AtomicLong nanos = new AtomicLong(5);
    private final Reachability reachability = new Reachability(members("n1", "n2", "n3"), nanos::get);

    private static Members members(String... ids) {
        return new Members(
                new NodeId("n1"),
                Stream.of(ids)
                        .map(id -> new NodeAddress(new NodeId(id), "127.0.0.1", 1, 2, 3))
                        .toList());
    }

    private void pass(long millis) {
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Test
    void isCutOffWhenNoMajorityAnswers() {
        pass(Reachability.SILENT_MILLIS - 1);
        assertThat(reachability.cutOff()).isFalse();
        reachability.answered(new NodeId("n3"));

        pass(1);

        assertThat(reachability.reached()).containsExactly(new NodeId("n1"), new NodeId("n3"));
        assertThat(reachability.cutOff()).isFalse();

        pass(Reachability.SILENT_MILLIS);

        assertThat(reachability.cutOff()).isTrue();
        reachability.answered(new NodeId("n2"));
        assertThat(reachability.cutOff()).isFalse();
    }

    @Test
    void aPauseExplainsSilenceUntilTheOthersHadTimeToAnswer() {
        askFor(Reachability.SILENT_MILLIS);
        assertThat(reachability.wasPaused()).isFalse();

        pass(4_000);
        assertThat(reachability.wasPaused()).isTrue();

        askFor(Reachability.SILENT_MILLIS - StatusRounds.ROUND_MILLIS);
        assertThat(reachability.wasPaused()).isTrue();

        askFor(StatusRounds.ROUND_MILLIS);
        assertThat(reachability.wasPaused()).isFalse();
        assertThat(reachability.cutOff()).isTrue();
    }

    private void askFor(long millis) {
        StatusRounds.passWithoutAnswers(reachability, nanos, millis);
    }

    @Test
    void aSingleNodeIsNeverCutOff() {
        Reachability alone = new Reachability(members("n1"), nanos::get);

        pass(10 * Reachability.SILENT_MILLIS);

        assertThat(alone.cutOff()).isFalse();
    }
}
