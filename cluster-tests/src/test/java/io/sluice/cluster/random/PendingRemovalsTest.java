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
        assertThat(removals.mayRemove("n2", ACTIVE)).isTrue();

        removals.requested("n2");

        assertThat(removals.mayRemove("n3", ACTIVE)).isFalse();
        assertThat(removals.toRepeat(ACTIVE)).contains("n2");
    }

    @Test
    void aRemovalIsNotRepeatedWhileAnotherMemberIsSuspended() {
        removals.requested("n2");

        assertThat(removals.toRepeat(List.of("n1", "n2", "n4"))).isEmpty();
    }

    @Test
    void aNodeThatHasLeftAndJoinedAgainCounts() {
        removals.requested("n2");
        removals.confirmed("n2");

        assertThat(removals.mayRemove("n3", ACTIVE)).isTrue();
    }
}
