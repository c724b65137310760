package io.sluice.client.cli;

import io.sluice.client.bench.StreamTarget;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sluice bench stream}. */
@Command(
        name = "stream",
        mixinStandardHelpOptions = true,
        description = "Puts records into a temporary stream and reads them.")
final class StreamBenchCommand implements Callable<Integer> {
    @Mixin
    private Cluster cluster;

    @Mixin
    private FanoutBench bench;

    @Option(names = "--senders", defaultValue = "24", description = "Threads that share one producer (default: 24).")
    private int senders;

    @Option(
            names = "--batch",
            defaultValue = "500",
            description = "Records that each sends at once, 1 to 500 (default: 500).")
    private int batch;

    @Option(names = "--shards", defaultValue = "12", description = "Shards of the stream (default: 12).")
    private int shards;

    @Option(names = "--readers", defaultValue = "1", description = "Readers that each read all records (default: 1).")
    private int readers;

    @Option(
            names = "--poll-ms",
            defaultValue = "100",
            description = "Milliseconds between two polls of a shard (default: 100).")
    private int pollMillis;

    @Option(names = "--read-afterwards", description = "Read only after the last put, to measure catching up.")
    private boolean afterwards;

    @Override
    public Integer call() throws InterruptedException {
        return bench.run(
                cluster,
                senders,
                batch,
                client -> new StreamTarget(client, shards, readers, Duration.ofMillis(pollMillis), afterwards));
    }
}
