package io.sluice.cluster.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("verify")
final class PendingRemovalsTest {
    private static final List<String> ACTIVE = List.of("n1", "n2", "n3", "n4");

    private final PendingRemovals removals = new PendingRemovals();

    @Test
    void threeMembersRemainAlthoughTheViewDoesNotShowARemovalYet() {
        assertThat(removals.allow("n2", ACTIVE)).isTrue();

        removals.requested("n2");

        assertThat(removals.allow("n3", ACTIVE)).isFalse();
        assertThat(removals.any()).contains("n2");
    }

    @Test
    void aNodeThatHasLeftAndJoinedAgainCounts() {
        removals.requested("n2");
        removals.seen("n2");

        assertThat(removals.allow("n3", ACTIVE)).isTrue();
    }
}
