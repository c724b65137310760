package io.sluice.client.bench.queue;

import io.sluice.client.bench.load.Ledger;
import io.sluice.client.bench.load.Percentiles;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Results of a queue benchmark. Rates are those of the measured window: acknowledged sends, and acknowledged deletes of
 * received messages. Counts are those of the whole run.
 *
 * @param verified whether every message was accounted for; otherwise {@code books} is meaningless
 * @param failed messages whose send or delete failed or was not answered
 * @param corrupted sampled messages whose content differs from what was sent
 * @param foreign messages in the queue that are not from this run
 * @param killTrouble why the leader was not killed or did not return; empty when all went well or no kill was requested
 * @param order ordering and deduplication results of a FIFO queue; null when not checked
 */
public record BenchResult(
        double sentPerSecond,
        double receivedPerSecond,
        Percentiles acknowledgeMillis,
        Percentiles endToEndMillis,
        boolean verified,
        Books books,
        long failed,
        long corrupted,
        long foreign,
        double longestStallMillis,
        double seconds,
        long acknowledged,
        long deleted,
        Map<String, Object> run,
        Optional<String> killTrouble,
        @Nullable Order order) {

    /**
     * Ordering and deduplication results of a FIFO queue.
     *
     * @param disordered first deliveries that came before one with a smaller sequence number in the same group
     * @param notDeduplicated repeated sends that created another message
     * @param repeated answered sends that repeated an earlier one
     */
    public record Order(long disordered, long notDeduplicated, long repeated) {}

    /** Lost and duplicated messages, as {@link Ledger} defines them. */
    public record Books(long lost, long duplicated, long redeliveredAfterDelete) {
        static Books of(Ledger ledger) {
            return new Books(ledger.lost(), ledger.duplicated(), ledger.redeliveredAfterDelete());
        }
    }

    /** Whether the queue passed all checks. */
    public boolean sound() {
        boolean inOrder = order == null || (order.disordered() == 0 && order.notDeduplicated() == 0);
        return books.lost() == 0 && books.redeliveredAfterDelete() == 0 && failed == 0 && corrupted == 0 && inOrder;
    }

    /** Returns the results as fields for JSON output; those that were not verified are null. */
    public Map<String, Object> describe() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("sent_per_s", rounded(sentPerSecond));
        all.put("received_per_s", rounded(receivedPerSecond));
        all.put("ack_ms", acknowledgeMillis.describe());
        all.put("e2e_ms", endToEndMillis.describe());
        all.put("lost", verified ? books.lost() : null);
        all.put("duplicated", verified ? books.duplicated() : null);
        all.put("redelivered_after_delete", verified ? books.redeliveredAfterDelete() : null);
        all.put("disordered", order == null ? null : order.disordered());
        all.put("not_deduplicated", order == null ? null : order.notDeduplicated());
        all.put("failed", failed);
        all.put("corrupted", corrupted);
        all.put("foreign", foreign);
        all.put("longest_stall_ms", rounded(longestStallMillis));
        all.put("seconds", seconds);
        all.put("acknowledged", acknowledged);
        all.put("deleted", deleted);
        all.put("kill_trouble", killTrouble.orElse(null));
        all.put("run", run);
        return all;
    }

    private static double rounded(double value) {
        return Math.round(value * 1000) / 1000.0;
    }
}
