package io.sluice.client.cli;

import io.sluice.client.bench.fanout.StreamTarget;
import io.sluice.client.cli.support.Cluster;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sluice bench stream}. */
@Command(
        name = "stream",
        mixinStandardHelpOptions = true,
        description = "Puts records into a temporary stream and reads them.")
final class StreamBenchCommand implements Callable<Integer> {
    private static final int BATCH_MAX = 500;
    private static final int PACED_SENDS_PER_SECOND = 40;
    private static final int POLL_MILLIS = 100;

    @Mixin
    private Cluster cluster;

    @Mixin
    private FanoutBench bench;

    @Option(names = "--senders", defaultValue = "24", description = "Threads that share one producer (default: 24).")
    private int senders;

    @Option(
            names = "--batch",
            description = "Records that each sends at once, 1 to 500 (default: 500; with --rate, those of 25 ms).")
    private @Nullable Integer batch;

    @Option(names = "--shards", defaultValue = "12", description = "Shards of the stream (default: 12).")
    private int shards;

    @Option(names = "--readers", defaultValue = "1", description = "Readers that each read all records (default: 1).")
    private int readers;

    @Option(
            names = "--poll-ms",
            description = "Milliseconds between two polls of a shard; with 0 a reader waits on all shards at once"
                    + " (default: 100; with --rate, 0).")
    private @Nullable Integer pollMillis;

    @Option(names = "--read-afterwards", description = "Read only after the last put, to measure catching up.")
    private boolean afterwards;

    @Override
    public Integer call() throws InterruptedException {
        boolean paced = bench.rate() > 0;
        int usualBatch = paced ? Math.max(1, Math.min(BATCH_MAX, bench.rate() / PACED_SENDS_PER_SECOND)) : BATCH_MAX;
        Duration interval = Duration.ofMillis(Objects.requireNonNullElse(pollMillis, paced ? 0 : POLL_MILLIS));
        return bench.run(
                cluster,
                senders,
                Objects.requireNonNullElse(batch, usualBatch),
                client -> new StreamTarget(client, shards, readers, interval, afterwards));
    }
}
