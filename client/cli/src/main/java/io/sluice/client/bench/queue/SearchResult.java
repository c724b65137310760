package io.sluice.client.bench.queue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Results of the search benchmark.
 *
 * @param searchMillis duration of each search through the whole queue
 * @param scanned number of messages read by the last complete search
 * @param alone results of the load without searches
 * @param beside results of the load during searches
 */
public record SearchResult(List<Long> searchMillis, long scanned, BenchResult alone, BenchResult beside) {
    public SearchResult {
        searchMillis = List.copyOf(searchMillis);
    }

    /** Median duration of a search. */
    public long medianMillis() {
        List<Long> sorted = searchMillis.stream().sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get(sorted.size() / 2);
    }

    /** How much the send rate drops during searches, in percent; negative when it rises. */
    public double sentLossPercent() {
        return loss(alone.sentPerSecond(), beside.sentPerSecond());
    }

    /** How much the delete rate drops during searches, in percent; negative when it rises. */
    public double receivedLossPercent() {
        return loss(alone.receivedPerSecond(), beside.receivedPerSecond());
    }

    private static double loss(double before, double after) {
        return before == 0 ? 0 : Math.round(1000 * (before - after) / before) / 10.0;
    }

    /** Returns the results as fields for JSON output. */
    public Map<String, Object> describe() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("search_ms", searchMillis);
        all.put("search_ms_median", medianMillis());
        all.put("scanned", scanned);
        all.put("sent_loss_percent", sentLossPercent());
        all.put("received_loss_percent", receivedLossPercent());
        all.put("alone", alone.describe());
        all.put("beside", beside.describe());
        return all;
    }
}
