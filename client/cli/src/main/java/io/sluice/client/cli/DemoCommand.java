package io.sluice.client.cli;

import io.sluice.client.SluiceException;
import io.sluice.client.bench.fanout.FanoutLoad;
import io.sluice.client.bench.fanout.FanoutOptions;
import io.sluice.client.bench.fanout.FanoutResult;
import io.sluice.client.bench.fanout.FanoutTarget;
import io.sluice.client.bench.fanout.StreamTarget;
import io.sluice.client.bench.fanout.TopicTarget;
import io.sluice.client.bench.queue.Demo;
import io.sluice.client.bench.queue.DemoOptions;
import io.sluice.client.bench.queue.DemoResult;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Seconds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = {
            "Kills a leader under load, and accounts for every message.",
            "Starts the cluster on this machine unless --endpoints names another, and uses a queue, a topic with two"
                    + " queues and a stream. Exits with 1 if something was lost, if the topic or the stream repeated"
                    + " something, or if the queue's leader was not killed or did not come back."
        })
final class DemoCommand implements Callable<Integer> {
    /** Longer than the election of a new leader. */
    private static final Duration CALL = Duration.ofSeconds(30);

    private static final Duration POLL = Duration.ofMillis(100);
    private static final int SENDERS = 4;
    private static final int BATCH = 10;
    private static final int MESSAGE_BYTES = 100;
    private static final int SHARDS = 3;
    private static final List<String> COLUMNS =
            List.of("SERVICE", "ACKNOWLEDGED", "RECEIVED", "LOST", "DUPLICATED", "LONGEST STALL");

    @Mixin
    private Cluster cluster;

    @Option(
            names = "--secs",
            defaultValue = "20",
            description = "How long to send (default: 20).",
            converter = Seconds.class)
    private int seconds;

    @Option(names = "--rate", defaultValue = "500", description = "Messages per second (default: 500).")
    private int rate;

    @Option(
            names = "--kill-command",
            defaultValue = "",
            description = "Shell command that kills a node, such as 'deploy/sluice kill {node}'.")
    private String killCommand;

    @Option(
            names = "--restart-command",
            defaultValue = "",
            description = "Shell command that restarts the node, run 5 s later.")
    private String restartCommand;

    @Option(
            names = "--drain-secs",
            defaultValue = "45",
            description = "How long to wait for the last messages (default: 45).",
            converter = Seconds.class)
    private int drainSeconds;

    @Override
    public Integer call() throws InterruptedException {
        DemoOptions options = new DemoOptions(seconds, rate, killCommand, restartCommand, drainSeconds);
        FanoutOptions load = new FanoutOptions(SENDERS, BATCH, MESSAGE_BYTES, rate, 0, seconds, drainSeconds, true);
        TopicTarget.Shape shape = new TopicTarget.Shape(2, SENDERS, TopicTarget.Delivery.RAW, false);
        return cluster.call(CALL, (client, out) -> {
            Map<String, FanoutTarget> targets = new LinkedHashMap<>();
            Map<String, FanoutLoad> beside = new LinkedHashMap<>();
            try {
                create("topic", () -> new TopicTarget(client, shape), targets);
                create("stream", () -> new StreamTarget(client, SHARDS, 2, POLL), targets);
                DemoResult queue = new Demo(client, options, cluster.err()::println).run(() -> {
                    for (String kind : List.copyOf(targets.keySet())) {
                        beside.put(kind, FanoutLoad.start(Objects.requireNonNull(targets.remove(kind)), load));
                    }
                });
                return report(out, queue, beside);
            } finally {
                beside.values().forEach(FanoutLoad::close);
                targets.values().forEach(FanoutTarget::close);
            }
        });
    }

    /** An access key for queues only still gets the demo of a queue. */
    private void create(String kind, Supplier<FanoutTarget> target, Map<String, FanoutTarget> targets) {
        try {
            targets.put(kind, target.get());
            cluster.err().println("a " + kind + " with two readers runs beside the queue");
        } catch (SluiceException.Rejected rejected) {
            if (!rejected.code().equals("AccessDeniedException")) {
                throw rejected;
            }
            cluster.err().println("running without a " + kind + ": " + rejected.getMessage());
        }
    }

    private int report(Output out, DemoResult queue, Map<String, FanoutLoad> beside) throws InterruptedException {
        Map<String, Object> all = queue.describe();
        List<List<String>> rows = new ArrayList<>();
        rows.add(row(
                "queue",
                queue.acknowledged(),
                queue.received(),
                queue.lost(),
                queue.duplicated(),
                queue.longestStallMillis()));
        boolean accounted = queue.lost() == 0;
        for (Map.Entry<String, FanoutLoad> load : beside.entrySet()) {
            FanoutResult result = load.getValue().await(progress -> {});
            all.put(load.getKey(), result.describe());
            rows.add(row(
                    load.getKey() + ", 2 readers",
                    result.acknowledged(),
                    result.received(),
                    result.faults().getOrDefault("lost", 0L),
                    result.faults().getOrDefault("duplicated", 0L),
                    result.longestStallMillis()));
            if (!result.isClean()) {
                cluster.err().println("sluice: the " + load.getKey() + " failed its checks: " + result.faults());
            }
            accounted &= result.isClean();
        }
        String verdict = accounted ? "\n\nEverything that was acknowledged has arrived." : "";
        out.print(() -> all, () -> "\n" + Output.table(COLUMNS, rows) + verdict);
        queue.killTrouble().ifPresent(trouble -> cluster.err().println("sluice: " + trouble));
        return accounted && queue.killTrouble().isEmpty() ? ExitCode.OK : ExitCode.ERROR;
    }

    private static List<String> row(
            String name, long acknowledged, long received, long lost, long repeated, double stallMillis) {
        List<String> cells = new ArrayList<>(List.of(name));
        LongStream.of(acknowledged, received, lost, repeated)
                .forEach(count -> cells.add(String.format(Locale.ROOT, "%,d", count)));
        cells.add(String.format(Locale.ROOT, "%.1f s", stallMillis / 1000));
        return cells;
    }
}
