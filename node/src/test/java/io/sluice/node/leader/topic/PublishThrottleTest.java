package io.sluice.node.leader.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PublishThrottleTest {
    private final PublishThrottle throttle = new PublishThrottle(1);
    private final List<Integer> passed = new ArrayList<>();

    @Test
    void publishesPassUntilTheLagIsReached() {
        throttle.published(PublishThrottle.LAG_MAX);
        submit(1);
        throttle.published(PublishThrottle.LAG_MAX + 1);
        submit(2);
        assertThat(passed).containsExactly(1);
    }

    @Test
    void oneMessagePassesForTwoDeliveredAndInOrder() {
        throttle.published(1_000_000);
        submit(1, 2, 3);
        throttle.deliveredBefore(5);
        assertThat(passed).containsExactly(1, 2);
        throttle.open();
        submit(4);
        assertThat(passed).containsExactly(1, 2, 3, 4);
    }

    @Test
    void theLagCountsBeforeTheFirstRoundHasEnded() {
        PublishThrottle fresh = new PublishThrottle(0);
        fresh.published(1_000_000);
        fresh.submit(1, () -> passed.add(1));
        fresh.published(1_000_000 + PublishThrottle.LAG_MAX);
        fresh.submit(1, () -> passed.add(2));

        assertThat(passed).containsExactly(1);
    }

    @Test
    void stalledDeliveriesDoNotBlockAPublish() {
        throttle.published(1_000_000);
        submit(1);
        for (int i = 0; i < PublishThrottle.TICKS_MAX; i++) {
            assertThat(passed).isEmpty();
            throttle.tick();
        }
        assertThat(passed).containsExactly(1);
    }

    private void submit(int... numbers) {
        IntStream.of(numbers).forEach(number -> throttle.submit(1, () -> passed.add(number)));
    }
}
