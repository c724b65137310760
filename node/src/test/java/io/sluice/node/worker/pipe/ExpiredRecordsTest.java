package io.sluice.node.worker.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.model.Generation;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

final class ExpiredRecordsTest {
    private final LongAdder counted = new LongAdder();
    private final ExpiredRecords expired = new ExpiredRecords(counted::add);

    @Test
    void eachGapIsCountedOnce() {
        expired.goneBefore(4);
        expired.deliveredBefore(10);
        expired.goneBefore(12);
        expired.goneBefore(12);

        assertThat(counted).hasValue(5);
    }

    @Test
    void theNumbersThatAnAbandonedTabletSkipsAreNoRecords() {
        expired.deliveredBefore(10);
        expired.goneBefore(Generation.first(1) + 2);

        assertThat(counted).hasValue(2);
    }
}
