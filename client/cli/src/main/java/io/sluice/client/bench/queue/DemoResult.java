package io.sluice.client.bench.queue;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Results of the demo.
 *
 * @param sent messages passed to the client
 * @param acknowledged acknowledged sends
 * @param received distinct messages received
 * @param lost messages acknowledged but never received
 * @param duplicated deliveries of a message after its first
 * @param longestStallMillis longest time between acknowledged sends, or between deliveries, while sending
 * @param killTrouble why the leader was not killed or did not return; empty when all went well or no kill was requested
 */
public record DemoResult(
        long sent,
        long acknowledged,
        long received,
        long lost,
        long duplicated,
        double longestStallMillis,
        Optional<String> killTrouble) {

    /** Returns the results as fields for JSON output. */
    public Map<String, Object> describe() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("sent", sent);
        all.put("acknowledged", acknowledged);
        all.put("received", received);
        all.put("lost", lost);
        all.put("duplicated", duplicated);
        all.put("longest_stall_ms", longestStallMillis);
        all.put("kill_trouble", killTrouble.orElse(null));
        return all;
    }
}
