package io.sluice.client.cli;

import io.sluice.client.SluiceClient;
import io.sluice.client.bench.fanout.FanoutLoad;
import io.sluice.client.bench.fanout.FanoutOptions;
import io.sluice.client.bench.fanout.FanoutResult;
import io.sluice.client.bench.fanout.FanoutTarget;
import io.sluice.client.bench.load.Percentiles;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Seconds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The options and the report that {@code bench topic} and {@code bench stream} share. */
final class FanoutBench {
    private static final Duration CALL = Duration.ofSeconds(30);

    @Option(names = "--size", defaultValue = "1024", description = "Bytes of each message (default: 1024).")
    private int size;

    @Option(names = "--rate", description = "Messages per second (default: as many as the readers keep up with).")
    private int rate;

    @Option(
            names = "--secs",
            defaultValue = "20",
            description = "How long to measure (default: 20).",
            converter = Seconds.class)
    private int seconds;

    @Option(
            names = "--warmup",
            defaultValue = "3",
            description = "How long to run before measuring (default: 3).",
            converter = Seconds.class)
    private int warmupSeconds;

    @Option(
            names = "--drain-secs",
            defaultValue = "45",
            description = "How long --verify waits for the last messages (default: 45).",
            converter = Seconds.class)
    private int drainSeconds;

    @Option(
            names = "--verify",
            description = "Exit with 1 unless each reader gets each message once, intact, and in the promised order.")
    private boolean verify;

    /** Messages per second; 0 for as many as possible. */
    int rate() {
        return rate;
    }

    int run(Cluster cluster, int senders, int batch, Function<SluiceClient, FanoutTarget> target)
            throws InterruptedException {
        FanoutOptions options =
                new FanoutOptions(senders, batch, size, rate, warmupSeconds, seconds, drainSeconds, verify);
        return cluster.call(CALL, (client, out) -> {
            try (FanoutLoad load = FanoutLoad.start(target.apply(client), options)) {
                FanoutResult result = load.await(cluster.err()::println);
                out.print(result::describe, () -> table(result));
                return result.isClean() ? ExitCode.OK : ExitCode.ERROR;
            }
        });
    }

    private static String table(FanoutResult result) {
        List<List<String>> rows = new ArrayList<>(List.of(
                Output.measure("acknowledged", "%,.0f/s", result.acknowledgedPerSecond()),
                Output.measure("received by all readers", "%,.0f/s", result.receivedPerSecond()),
                List.of("send to acknowledgement", latency(result.acknowledgeMillis())),
                List.of("send to reader", latency(result.endToEndMillis())),
                Output.measure("longest stall", "%,.0f ms", result.longestStallMillis())));
        result.faults().forEach((name, count) -> rows.add(Output.measure(name, "%,d", count)));
        return Output.table(List.of("MEASURE", "VALUE"), rows);
    }

    private static String latency(Percentiles millis) {
        return String.format(Locale.ROOT, "p50 %.1f ms, p99 %.1f ms", millis.p50(), millis.p99());
    }
}
