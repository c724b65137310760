package io.sluice.node.cluster.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class OutboundBudgetTest {
    private final OutboundBudget budget = new OutboundBudget(512, 16 << 20);

    @Test
    void eachShareLeavesAsMuchAsItTakes() {
        assertThat(takeAll(budget.newShare(), 0)).isEqualTo(192);
        assertThat(takeAll(budget.newShare(), 0)).isEqualTo(96);
    }

    @Test
    void slowRequestsLeaveAQuarterOfTheConnections() {
        for (int share = 0; share < 20; share++) {
            takeAll(budget.newShare(), 0);
        }

        assertThat(budget.freeConnections()).isEqualTo(128);
        assertThat(budget.newShare().tryBegin(0, false)).isPresent();
    }

    @Test
    void endpointsThatDoNotReadLeaveBytesForTheFirstRequestOfAnother() {
        for (int share = 0; share < 8; share++) {
            takeAll(budget.newShare(), 1 << 20);
        }

        assertThat(budget.newShare().tryBegin(1 << 20, true)).isPresent();
    }

    private static int takeAll(OutboundBudget.Share share, int bytes) {
        int taken = 0;
        while (share.tryBegin(bytes, true).isPresent()) {
            taken++;
        }
        return taken;
    }
}
