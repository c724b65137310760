package io.sluice.client.bench.queue;

/**
 * Settings of the search benchmark.
 *
 * @param messages number of messages in the searched queue, at least 1
 * @param sizeBytes size of a body
 * @param seconds length of each measured window, without and with searches
 * @param senders number of senders of the load
 * @param receivers number of receivers of the load
 * @param inflight messages of the load sent but not acknowledged
 * @param ratePerSecond rate of the load; 0 to send the next message as soon as one is acknowledged
 */
public record SearchOptions(
        long messages, int sizeBytes, int seconds, int senders, int receivers, int inflight, int ratePerSecond) {
    private static final int FILL_INFLIGHT = 1000;
    private static final int WARMUP_SECONDS = 5;
    private static final int DRAIN_SECONDS = 30;
    private static final int AHEAD = 2000;

    /** Returns options that fill a queue. They include the smallest load that the benchmark accepts. */
    BenchOptions fill(String queue) {
        return BenchOptions.of(
                new BenchOptions.Load(1, 0, FILL_INFLIGHT, sizeBytes, 1),
                new BenchOptions.Span(1, 0, 1),
                new BenchOptions.Queue(queue, true, messages, 0, 0));
    }

    /** Returns options that run the load on a queue. */
    BenchOptions load(String queue) {
        return BenchOptions.of(
                        new BenchOptions.Load(senders, receivers, inflight, sizeBytes, ratePerSecond),
                        new BenchOptions.Span(seconds, WARMUP_SECONDS, DRAIN_SECONDS),
                        new BenchOptions.Queue(queue, true, 0, AHEAD, 0))
                .withVerify(true);
    }
}
