package io.sluice.node.raft.propose;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LingerTest {
    private final Linger linger = new Linger();

    @Test
    void aSingleCallerNeverWaits() {
        assertThat(linger.leftNanos(1, 10, -5)).isZero();
        linger.committed(1, 1_000, 0);
        assertThat(linger.leftNanos(1, 10, 1)).isZero();
    }

    @Test
    void anEntryWaitsUntilAllCallersAreBackOrItIsLarge() {
        linger.committed(8, 1_000, 0);
        assertThat(linger.leftNanos(7, Linger.BYTES_MAX - 1, 400)).isEqualTo(600);
        assertThat(linger.leftNanos(8, 10, 400)).isZero();
        assertThat(linger.leftNanos(7, Linger.BYTES_MAX, 400)).isZero();
        assertThat(linger.leftNanos(1, 10, 1_001)).isZero();
    }

    @Test
    void aSlowCommitDoesNotMakeTheWaitLong() {
        linger.committed(8, 100 * Linger.NANOS_MAX, 0);
        assertThat(linger.leftNanos(1, 10, 0)).isEqualTo(Linger.NANOS_MAX);
    }
}
