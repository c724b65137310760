package io.sluice.client.bench.queue;

/**
 * Settings of the benchmark of a queue shared by several senders.
 *
 * @param byPriority whether to compare priorities instead of tenants
 * @param seconds length of each measured window
 * @param warmupSeconds load before each window
 * @param receivers number of consumers, 1 to 100
 * @param workMillis how long a consumer works on a message, 0 to 10,000
 * @param floodRate messages per second of the flooding sender; must exceed the capacity of the consumers to have an
 *     effect
 * @param sizeBytes size of a body, 64 to 262,144
 */
public record ShareOptions(
        boolean byPriority,
        int seconds,
        int warmupSeconds,
        int receivers,
        int workMillis,
        int floodRate,
        int sizeBytes) {
    public ShareOptions {
        within("secs", seconds, 1, 86_400);
        within("warmup", warmupSeconds, 0, 3600);
        within("receivers", receivers, 1, 100);
        within("work", workMillis, 0, 10_000);
        within("rate", floodRate, 1, 1_000_000);
        within("size", sizeBytes, 64, 262_144);
    }

    private static void within(String option, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException("--" + option + " is " + min + " to " + max + ", not " + value);
        }
    }
}
