package io.sluice.node.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.peer.v1.StatusResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three nodes time their syncs and compare them, in simulated time. */
class SlowDiskRuleTest {
    private static final int PAUSE_SECONDS = 300;
    private static final int STEP_MILLIS = 10;
    private static final int FAST = 10;
    private static final int HANGING = Integer.MAX_VALUE;

    private final List<SimulatedNode> nodes = List.of(new SimulatedNode(0), new SimulatedNode(1), new SimulatedNode(2));
    private final SimulatedNode first = nodes.get(0);
    private int nowMillis;

    @Test
    void aSlowDiskIsFoundSoonAndBarredUntilItHasBeenFastForThePause() {
        run(5, FAST, FAST, FAST);
        run(SlowDiskRule.SLOW_CHECKS - 1, 400, FAST, FAST);
        assertThat(barred()).isEmpty();

        run(2, 400, FAST, FAST);
        assertThat(first.rule.reason()).contains("a sync took 400 ms, against 10 ms on the other nodes");

        run(PAUSE_SECONDS - 5, FAST, FAST, FAST);
        assertThat(first.rule.reason().orElseThrow()).endsWith("the node may lead again in 6 s");

        run(10, FAST, FAST, FAST);
        assertThat(barred()).isEmpty();
        assertThat(first.changes).isEqualTo(2);
        assertThat(first.hangs).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "90, 10, 10, false",
        "100, 10, 10, true",
        "490, 100, 100, false",
        "500, 100, 100, true",
        "2000, 10, 10, true",
        "400, 400, 10, false",
        "400, 400, 400, false",
        "2000, 2000, 2000, false",
        "6000, 6000, 6000, false"
    })
    void onlyADiskFarSlowerThanAMajorityWithoutItCounts(int own, int second, int third, boolean slow) {
        run(5, FAST, FAST, FAST);
        run(60, own, second, third);
        run(20, FAST, FAST, FAST);

        assertThat(barred()).isEqualTo(slow ? List.of(0) : List.of());
    }

    @Test
    void burstsOfSlowSyncsDoNotCount() {
        run(600, (node, second) -> node == 0 && second % 15 < 6 ? 900 : FAST);

        assertThat(first.changes).isZero();
    }

    @Test
    void aDiskThatHangsNowAndThenStaysBarred() {
        run(5, FAST, FAST, FAST);
        run(SlowDiskRule.HANGING_CHECKS + 1, HANGING, FAST, FAST);
        assertThat(first.hangs).isOne();

        run(3 * PAUSE_SECONDS, (node, second) -> node == 0 && second % 20 < 8 ? HANGING : FAST);

        assertThat(barred()).containsExactly(0);
        assertThat(first.changes).isOne();
    }

    @Test
    void disksThatHangTogetherDoNotCount() {
        run(120, (node, second) -> second % 20 >= 12 ? HANGING : FAST);

        assertThat(nodes).allMatch(node -> node.changes == 0);
    }

    @Test
    void aPauseOfTheProcessIsNoHangingDisk() {
        run(5, FAST, FAST, FAST);
        run(1, HANGING, FAST, FAST);
        nowMillis += 60_000;
        first.check();
        run(20, FAST, FAST, FAST);

        assertThat(first.changes).isZero();
    }

    @Test
    void amongEarlierReleasesOnlyAHangingDiskCounts() {
        nodes.get(1).reports = false;
        nodes.get(2).reports = false;

        run(60, 2_000, FAST, FAST);
        assertThat(barred()).isEmpty();

        run(5, HANGING, FAST, FAST);
        assertThat(first.hangs).isPositive();
        assertThat(barred()).containsExactly(0);
    }

    @Test
    void oneUpgradedPeerIsEnoughToCompareWith() {
        nodes.get(1).reports = false;

        run(20, 400, FAST, FAST);

        assertThat(barred()).containsExactly(0);
    }

    @Test
    void aRecoveredDiskEndsItsPauseWhenAnotherBecomesSlow() {
        run(20, 400, FAST, FAST);
        run(20, FAST, 400, FAST);

        assertThat(barred()).containsExactly(1);
    }

    private void run(int seconds, int... syncMillis) {
        run(seconds, (node, second) -> syncMillis[node]);
    }

    /** Nodes check at different moments of each second, and see statuses that are up to half a second old. */
    private void run(int seconds, IntBinaryOperator syncMillisByNodeAndSecond) {
        for (int millis = 0; millis < seconds * 1_000; millis += STEP_MILLIS) {
            for (SimulatedNode node : nodes) {
                node.step(syncMillisByNodeAndSecond.applyAsInt(node.number, millis / 1_000));
            }
            nowMillis += STEP_MILLIS;
        }
    }

    private List<Integer> barred() {
        return IntStream.range(0, nodes.size())
                .filter(node -> nodes.get(node).rule.reason().isPresent())
                .boxed()
                .toList();
    }

    private final class SimulatedNode {
        private final int number;
        private final Queue<Runnable> running = new ArrayDeque<>();
        private final SyncTimer timer = new SyncTimer(() -> {}, this::begin, () -> nowMillis * 1_000_000L);
        private final SlowDiskRule rule = new SlowDiskRule(Duration.ofSeconds(PAUSE_SECONDS));
        private StatusResponse status = StatusResponse.getDefaultInstance();
        private boolean reports = true;
        private int beganMillis;
        private int changes;
        private int hangs;

        SimulatedNode(int number) {
            this.number = number;
        }

        void step(int syncMillis) {
            if (!running.isEmpty() && nowMillis - beganMillis >= syncMillis) {
                running.remove().run();
            }
            if (nowMillis % 1_000 == 330 * number) {
                check();
            }
            if (nowMillis % 500 == 250 && reports) {
                status = StatusResponse.newBuilder()
                        .setSyncMicros(timer.micros())
                        .setSlowDisk(rule.reason().orElse(""))
                        .build();
            }
        }

        void check() {
            List<StatusResponse> others = new ArrayList<>();
            nodes.stream().filter(node -> node.number != number).forEach(node -> others.add(node.status));
            boolean before = rule.reason().isPresent();
            hangs += rule.check(timer.micros(), timer.beginNext(), others) ? 1 : 0;
            changes += rule.reason().isPresent() == before ? 0 : 1;
        }

        private void begin(Runnable sync) {
            beganMillis = nowMillis;
            running.add(sync);
        }
    }
}
