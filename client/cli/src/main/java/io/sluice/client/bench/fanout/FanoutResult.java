package io.sluice.client.bench.fanout;

import io.sluice.client.bench.load.Percentiles;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What a load on a topic or stream measured.
 *
 * @param received by all readers together
 * @param faults counts of unanswered calls and, if verified, of lost, duplicated, reordered and corrupted messages
 */
public record FanoutResult(
        long acknowledged,
        long received,
        double acknowledgedPerSecond,
        double receivedPerSecond,
        Percentiles acknowledgeMillis,
        Percentiles endToEndMillis,
        double longestStallMillis,
        Map<String, Long> faults) {
    static final String UNANSWERED = "unanswered";

    /** Calls without an answer break no guarantee, so they do not count. */
    public boolean isClean() {
        return acknowledged > 0
                && faults.entrySet().stream()
                        .allMatch(
                                fault -> fault.getValue() == 0 || fault.getKey().equals(UNANSWERED));
    }

    public Map<String, Object> describe() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("acknowledged", acknowledged);
        all.put("received", received);
        all.put("acknowledged_per_s", acknowledgedPerSecond);
        all.put("received_per_s", receivedPerSecond);
        all.put("ack_ms", acknowledgeMillis.describe());
        all.put("end_to_end_ms", endToEndMillis.describe());
        all.put("longest_stall_ms", longestStallMillis);
        all.putAll(faults);
        return all;
    }
}
