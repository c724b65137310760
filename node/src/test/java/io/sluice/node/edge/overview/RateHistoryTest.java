package io.sluice.node.edge.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.GetHistoryResponse;
import io.sluice.node.model.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rates from samples of counters. */
final class RateHistoryTest {
    private static final ResourceId BUSY = new ResourceId(1);
    private static final ResourceId RESTING = new ResourceId(2);

    private final RateHistory history = new RateHistory();

    @Test
    void ratesAreDifferencesAndRestingQueuesCountForTheDepth() {
        sample(0, 1_000, 1_000);
        sample(10, 1_100, 1_050);
        sample(20, 1_100, 1_100);

        GetHistoryResponse sum = history.sum(List.of(BUSY, RESTING));
        assertThat(sum.getInPerSecondList()).containsExactly(10f, 0f);
        assertThat(sum.getOutPerSecondList()).containsExactly(5f, 5f);
        assertThat(sum.getDepthList()).containsExactly(57f, 7f);
        assertThat(history.sum(List.of(RESTING)).getInPerSecondList()).containsOnly(0f);
    }

    @Test
    void catchingUpIsNoRate() {
        sample(0, 0, 0);
        history.interrupt();
        sample(10, 1_000_000, 0);

        assertThat(history.rates(BUSY)).isEqualTo(RateHistory.Rates.ZERO);
    }

    @Test
    void onlyTheLastHourIsKept() {
        IntStream.rangeClosed(0, RateHistory.POINTS + 1).forEach(point -> sample(10 * point, point, 0));

        assertThat(history.sum(List.of(BUSY)).getMillisList())
                .hasSize(RateHistory.POINTS)
                .isSorted()
                .startsWith(20_000L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aSumTellsWhenBusyResourcesAreLeftOut(int beyond) {
        List<ResourceId> all = LongStream.rangeClosed(1, RateHistory.SERIES_MAX + beyond)
                .mapToObj(ResourceId::new)
                .toList();
        history.add(0, Map.of());
        history.add(1_000, all.stream().collect(Collectors.toMap(id -> id, id -> new RateHistory.Counters(1, 0, 1))));

        assertThat(history.sum(all).getIncomplete()).isEqualTo(beyond > 0);
        assertThat(all).allMatch(id -> history.rates(id).in() == 1);
    }

    private void sample(int seconds, long added, long removed) {
        history.add(
                1000L * seconds,
                Map.of(
                        BUSY,
                        new RateHistory.Counters(added, removed, added - removed),
                        RESTING,
                        new RateHistory.Counters(7, 0, 7)));
    }
}
