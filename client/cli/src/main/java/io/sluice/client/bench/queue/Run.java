package io.sluice.client.bench.queue;

import io.sluice.client.bench.load.Bodies;
import io.sluice.client.bench.load.Ledger;
import io.sluice.client.bench.load.Meter;
import io.sluice.client.bench.load.Throttle;
import io.sluice.client.transport.CallSpec;
import io.sluice.client.transport.Calls;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * State shared by the senders and receivers of a run.
 *
 * @param ledger null when the run does not verify
 * @param groups null for a standard queue
 */
record Run(
        Calls transport,
        String queue,
        BenchOptions options,
        Bodies bodies,
        Meter meter,
        @Nullable Ledger ledger,
        @Nullable Groups groups,
        Throttle throttle) {

    /** How long a call may take before its messages count as failed. */
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    static final Duration POLL_WAIT = Duration.ofSeconds(10);

    /** System attribute with the sequence number of a FIFO queue. */
    static final String SEQUENCE = "SequenceNumber";

    /** System attributes to request when receiving. */
    List<String> systemAttributes() {
        return groups == null ? List.of() : List.of(SEQUENCE);
    }

    /** Number of receives that each receiver keeps in progress; few for a client that prefetches. */
    int pollSlots() {
        return transport instanceof ForeignClient foreign ? foreign.receivesPerLane() : options.pollSlots();
    }

    CallSpec call() {
        return CallSpec.prompt(queue, CALL_TIMEOUT);
    }

    CallSpec poll() {
        return new CallSpec(queue, POLL_WAIT.plusSeconds(20), POLL_WAIT);
    }
}
