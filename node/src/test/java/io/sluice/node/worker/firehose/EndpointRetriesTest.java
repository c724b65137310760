package io.sluice.node.worker.firehose;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.Lease;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class EndpointRetriesTest {
    private static final Duration RETRY_FOR = Duration.ofNanos(100);
    private static final Lease FIRST = lease("first", 1);
    private static final Lease SECOND = lease("second", 1);

    private final EndpointRetries retries = new EndpointRetries();

    @Test
    void theRetryTimeCountsFromTheFirstFailureOfEachShardUntilASuccess() {
        retries.refused(FIRST, 10);
        retries.refused(FIRST, 90);
        retries.refused(SECOND, 90);

        assertThat(retries.areUsedUp(FIRST, RETRY_FOR, 109)).isFalse();
        assertThat(retries.areUsedUp(FIRST, RETRY_FOR, 110)).isTrue();
        assertThat(retries.areUsedUp(SECOND, RETRY_FOR, 110)).isFalse();
        retries.succeeded(FIRST);
        assertThat(retries.areUsedUp(FIRST, RETRY_FOR, 110)).isFalse();
    }

    @Test
    void afterTheRetriesCallsAreSkippedForAsLongAsTheLastOneHung() {
        retries.gotNoResponse(FIRST, "timeout", 0, 60);
        assertThat(retries.reasonToSkipCall(FIRST, RETRY_FOR, 61)).isEmpty();

        retries.gotNoResponse(FIRST, "timeout", 100, 160);
        assertThat(retries.reasonToSkipCall(FIRST, RETRY_FOR, 219)).contains("timeout");
        assertThat(retries.reasonToSkipCall(SECOND, RETRY_FOR, 219)).isEmpty();
        assertThat(retries.reasonToSkipCall(FIRST, RETRY_FOR, 220)).isEmpty();
    }

    @Test
    void anEndpointThatRespondsAgainGetsEveryBatch() {
        retries.refused(FIRST, 0);
        retries.gotNoResponse(FIRST, "timeout", 100, 160);
        retries.refused(SECOND, 161);

        assertThat(retries.reasonToSkipCall(FIRST, RETRY_FOR, 162)).isEmpty();
    }

    @Test
    void theRetryTimeRestartsWhenAShardReturnsFromAnotherNode() {
        Lease returned = lease("first", 3);
        retries.gotNoResponse(FIRST, "timeout", 0, 500);

        assertThat(retries.reasonToSkipCall(returned, RETRY_FOR, 700)).isEmpty();
        retries.refused(returned, 700);
        assertThat(retries.areUsedUp(returned, RETRY_FOR, 799)).isFalse();
        assertThat(retries.areUsedUp(returned, RETRY_FOR, 800)).isTrue();
    }

    private static Lease lease(String shard, long fencingNumber) {
        return Lease.newBuilder()
                .setShardId(shard)
                .setFencingNumber(fencingNumber)
                .build();
    }
}
