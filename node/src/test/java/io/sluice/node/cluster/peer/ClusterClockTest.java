package io.sluice.node.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.sluice.node.model.NodeId;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterClockTest {
    private static final long START = 1_700_000_000_000L;
    private static final long HOUR = 3_600_000;
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");

    /** The true time since the start. */
    private long nowMillis;

    private final SetClock own = new SetClock();
    private final ClusterClock clock = start(3);

    /** The true time, and what somebody has set it off by. */
    private final class SetClock extends Clock {
        private long wrongMillis;

        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(START + nowMillis + wrongMillis);
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }

    @Test
    void aFirstResponseThatIsDelayedInOneDirectionDoesNotMoveTheTime() {
        nowMillis = 800;
        clock.heard(N2, START, 0);

        assertThat(errorMillis(clock)).isZero();
    }

    private ClusterClock start(int members) {
        return new ClusterClock(N1, () -> members, own, () -> nowMillis);
    }

    /** A round: this node reads its own clock, and another answers with what its clock says. */
    private void round(NodeId other, long wrongMillis) {
        clock.readOwn();
        clock.heard(other, START + nowMillis + wrongMillis, nowMillis);
    }

    private long errorMillis(ClusterClock of) {
        return of.millis() - START - nowMillis;
    }

    @Test
    void aSingleNodeFollowsItsClock() {
        ClusterClock alone = start(1);
        own.wrongMillis = -HOUR;

        alone.readOwn();

        assertThat(errorMillis(alone)).isEqualTo(-HOUR);
        assertThat(alone.differenceMillis()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {HOUR, -HOUR})
    void noSingleClockMovesTheTime(long jumpMillis) {
        round(N2, 3);
        round(N3, -3);

        own.wrongMillis = jumpMillis;
        round(N2, 3);
        round(N3, -3);
        assertThat(errorMillis(clock)).isCloseTo(0, within(3L));
        assertThat(clock.differenceMillis()).isCloseTo(jumpMillis, within(3L));

        own.wrongMillis = 0;
        round(N2, jumpMillis);
        round(N3, -3);
        assertThat(errorMillis(clock)).isCloseTo(0, within(3L));
    }

    @ParameterizedTest
    @ValueSource(longs = {HOUR, -HOUR})
    void whileOneMemberIsAwayTheTimeDecidesBetweenTheOthers(long jumpMillis) {
        round(N2, 0);
        nowMillis += 2 * ClusterClock.FRESH_MILLIS;

        round(N2, jumpMillis);
        assertThat(errorMillis(clock)).isZero();

        nowMillis += 2 * ClusterClock.FRESH_MILLIS;
        clock.readOwn();
        own.wrongMillis = jumpMillis;
        clock.readOwn();
        assertThat(errorMillis(clock)).as("without a majority it goes on").isZero();
    }

    @Test
    void aNodeThatStartsWithAClockAheadDoesNotTrustItOnceAnotherAnswers() {
        own.wrongMillis = HOUR;
        ClusterClock started = start(3);
        assertThat(started.agreed()).isFalse();

        started.heard(N2, START + nowMillis, nowMillis);

        assertThat(started.agreed()).isTrue();
        assertThat(errorMillis(started)).isZero();
    }

    @Test
    void whenAMajorityIsCorrectedSoIsTheTime() {
        own.wrongMillis = HOUR;
        round(N2, HOUR);
        round(N3, HOUR);
        assertThat(errorMillis(clock)).isEqualTo(HOUR);

        own.wrongMillis = 0;
        round(N2, 0);

        assertThat(errorMillis(clock)).isZero();
    }

    /** Members answer late or not at all, their clocks differ by a little, and one after another is set anyhow. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void staysTrueWhileMostClocksAre(long seed) {
        Random random = new Random(seed);
        for (int broken = 0; broken < 300; broken++) {
            long[] wrong = random.longs(3, -10, 11).toArray();
            for (int other = 1; other <= 2; other++) {
                answer(other, wrong, 1);
            }
            for (int i = 0; i < 50; i++) {
                if (random.nextInt(5) == 0) {
                    wrong[broken % 3] = random.nextLong(-HOUR, HOUR);
                }
                answer(1 + random.nextInt(2), wrong, random.nextInt(20) == 0 ? random.nextInt(900) : 2);

                // What a late answer may leave open is half of its way.
                assertThat(errorMillis(clock)).isBetween(-450L, 450L);
            }
        }
    }

    private void answer(int other, long[] wrong, long wayMillis) {
        own.wrongMillis = wrong[0];
        clock.readOwn();
        long askedMillis = nowMillis;
        nowMillis += wayMillis;
        long saysMillis = START + nowMillis + wrong[other];
        nowMillis += wayMillis;
        clock.heard(other == 1 ? N2 : N3, saysMillis, askedMillis);
    }
}
