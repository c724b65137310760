package io.sluice.node.worker.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.worker.handler.RequestFormat.ItemKey;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RefusedItemsTest {
    private final RefusedItems refused = new RefusedItems();

    @Test
    void aRefusedItemIsSentAloneUntilItIsTaken() {
        assertThat(refused.refused("c", 0)).isPresent();

        assertThat(Stream.of("abcd", "cd", "de").map(this::sendable)).containsExactly(2, 1, 2);
        refused.taken("c");
        assertThat(sendable("abcd")).isEqualTo(4);
    }

    @Test
    void afterFifteenMinutesARefusalIsTheItemsFault() {
        assertThat(IntStream.of(0, 5, 10, 14, 15, 16)
                        .mapToObj(minute -> refused.refused("a", TimeUnit.MINUTES.toNanos(minute))
                                .isPresent()))
                .containsExactly(true, true, true, true, false, false);
        assertThat(refused.refused("b", TimeUnit.MINUTES.toNanos(16))).contains(Duration.ZERO);
    }

    @Test
    void aLongTimeWithoutACallCountsAsFiveMinutes() {
        assertThat(IntStream.of(0, 60, 120, 180)
                        .mapToObj(minute -> refused.refused("a", TimeUnit.MINUTES.toNanos(minute))
                                .isPresent()))
                .containsExactly(true, true, true, false);
    }

    private int sendable(String ids) {
        return refused.sendable(
                Stream.of(ids.split("")).map(id -> new ItemKey(id, "")).toList());
    }
}
