package io.sluice.node.edge.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EventRetriesTest {
    private long nanos;
    private int calls;
    private final EventRetries retries = new EventRetries(() -> nanos, task -> {
        nanos += EventRetries.PATIENCE.toNanos() / 10;
        task.run();
    });

    @ParameterizedTest
    @CsvSource({"REQUEST_THROTTLED, 11", "SERVICE_UNAVAILABLE, 11", "ACCESS_DENIED, 1", "QUEUE_DOES_NOT_EXIST, 1"})
    void onlyATemporaryFailureIsRepeatedAndNotForEver(ErrorShape error, int expected) {
        CompletableFuture<Void> stored = retries.store(() -> {
            calls++;
            return CompletableFuture.failedFuture(new ApiFailure(error, "no"));
        });

        assertThat(stored).isCompletedExceptionally();
        assertThat(calls).isEqualTo(expected);
    }
}
