package io.sluice.node.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LeaderStallTest {
    private final LeaderStall stall = new LeaderStall();

    @Test
    void aLeaderThatCommitsNothingStepsDownLaterEachTimeUntilSomethingCommits() {
        assertThat(Stream.generate(() -> checksUntilStepDown(-1)).limit(5)).containsExactly(5, 10, 20, 40, 40);
        assertThat(checksUntilStepDown(7)).isEqualTo(5);
    }

    @Test
    void idleLeadersBusyLeadersAndFollowersAreLeftAlone() {
        assertThat(IntStream.range(0, 100)).noneMatch(check -> stall.check(true, 3, 3));
        assertThat(IntStream.range(0, 100)).noneMatch(check -> stall.check(true, check + 1L, check));
        assertThat(IntStream.range(0, 100)).noneMatch(check -> stall.check(false, 200, 100));
    }

    private int checksUntilStepDown(long committed) {
        return IntStream.range(0, 100)
                .filter(check -> stall.check(true, committed + 1, committed))
                .findFirst()
                .orElseThrow();
    }
}
