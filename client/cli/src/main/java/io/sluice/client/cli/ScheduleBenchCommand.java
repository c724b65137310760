package io.sluice.client.cli;

import io.sluice.client.bench.load.Percentiles;
import io.sluice.client.bench.queue.ScheduleBench;
import io.sluice.client.bench.queue.ScheduleOptions;
import io.sluice.client.bench.queue.ScheduleResult;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.GlobalOptions;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Seconds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "schedules",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Creates many schedules, and checks those that fall due while the others stay pending.",
            "Exits with 4 if a message was lost, duplicated, early or late, or if a pending schedule is missing."
        })
final class ScheduleBenchCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--count", defaultValue = "100000", description = "Total number of schedules (default: 100000).")
    private int count;

    @Option(names = "--days", defaultValue = "365", description = "Days over which they are spread (default: 365).")
    private int days;

    @Option(
            names = "--due",
            defaultValue = "3000",
            description = "Schedules that fall due during the benchmark (default: 3000).")
    private int due;

    @Option(
            names = "--secs",
            defaultValue = "30",
            description = "Seconds over which those fall due (default: 30).",
            converter = Seconds.class)
    private int seconds;

    @Option(
            names = "--inflight",
            defaultValue = "512",
            description = "Schedules created but not yet acknowledged (default: 512).")
    private int inflight;

    @Option(
            names = "--size",
            defaultValue = "200",
            description = "Size of a message body in bytes, at least 40 (default: 200).")
    private int sizeBytes;

    @Option(names = "--receivers", defaultValue = "4", description = "Number of concurrent long polls (default: 4).")
    private int receivers;

    @Option(
            names = "--late-ms",
            defaultValue = "1000",
            description =
                    "A message counts as late when it arrives more than this many ms after its time (default: 1000).")
    private int lateMillis;

    @Option(
            names = "--metrics",
            split = ",",
            description = "Metrics URLs of the nodes, such as http://127.0.0.1:4566/metrics, to report their memory.")
    private List<String> metrics = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        ScheduleOptions options = new ScheduleOptions(
                count,
                Duration.ofDays(days),
                due,
                Duration.ofSeconds(seconds),
                inflight,
                sizeBytes,
                receivers,
                lateMillis,
                metrics);
        GlobalOptions global = GlobalOptions.of(spec);
        global.requireListener();
        ScheduleResult result = new ScheduleBench(global.connection(), options, global.err()::println).run();
        global.output().print(result::describe, () -> table(result));
        return result.sound() ? ExitCode.OK : ExitCode.CONDITION;
    }

    private static String table(ScheduleResult result) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(Output.measure("created and acknowledged", "%,d", result.put()));
        rows.add(Output.measure("creation rate", "%,.0f /s", result.putPerSecond()));
        rows.add(Output.measure("failed", "%,d", result.failed()));
        rows.add(Output.measure("fell due", "%,d", result.due()));
        rows.add(Output.measure("received", "%,d", result.received()));
        rows.add(Output.measure("lost", "%,d", result.lost()));
        rows.add(Output.measure("duplicated", "%,d", result.duplicated()));
        rows.add(Output.measure("early", "%,d", result.early()));
        rows.add(Output.measure("late", "%,d", result.late()));
        rows.add(Output.measure("still pending", "%,d", result.left()));
        Percentiles lateness = result.lateness();
        rows.add(List.of(
                "lateness",
                String.format(
                        Locale.ROOT,
                        "p50 %.0f  p99 %.0f  max %.0f ms",
                        lateness.p50(),
                        lateness.p99(),
                        lateness.max())));
        for (ScheduleResult.Memory one : result.memory()) {
            rows.add(List.of(
                    one.moment() + " " + one.node(),
                    String.format(
                            Locale.ROOT,
                            "heap %,d MiB, resident %,d MiB",
                            one.heapBytes() >> 20,
                            one.residentBytes() >> 20)));
        }
        return Output.table(List.of("MEASURE", "VALUE"), rows);
    }
}
