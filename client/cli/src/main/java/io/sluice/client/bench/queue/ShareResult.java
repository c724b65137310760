package io.sluice.client.bench.queue;

import io.sluice.client.bench.load.Percentiles;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * How long messages waited in a shared queue, by sender.
 *
 * @param runs results by run, then by sender
 */
public record ShareResult(Map<String, Map<String, Share>> runs) {
    /** Results of one sender. */
    public record Share(double receivedPerSecond, Percentiles dwellMillis) {}

    /** Returns the results as fields for JSON output. */
    public Map<String, Object> describe() {
        Map<String, Object> described = new LinkedHashMap<>();
        runs.forEach((run, shares) -> {
            Map<String, Object> bySender = new LinkedHashMap<>();
            shares.forEach((sender, share) -> {
                Map<String, Object> figures = new LinkedHashMap<>();
                figures.put("received_per_s", share.receivedPerSecond());
                figures.put("dwell_ms", share.dwellMillis().describe());
                bySender.put(sender, figures);
            });
            described.put(run, bySender);
        });
        return described;
    }
}
