package io.sluice.cluster.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The randomized test keeps a majority of each set of voters that the catalog can have, and of no other. */
@Tag("verify")
final class ClusterViewTest {
    private static final List<String> ACTIVE = List.of("n1", "n2", "n3");

    @Test
    void withoutAChangeTheActiveMembersVote() {
        assertThat(ClusterView.votersBetween(ACTIVE, ACTIVE)).containsExactly(ACTIVE);
    }

    @Test
    void eachOfTwoChangingMembersMayVoteWithoutTheOther() {
        List<String> all = List.of("n1", "n2", "n3", "n4", "n5");

        assertThat(ClusterView.votersBetween(ACTIVE, all))
                .containsExactlyInAnyOrder(
                        all, List.of("n1", "n2", "n3", "n4"), List.of("n1", "n2", "n3", "n5"), ACTIVE);
    }
}
