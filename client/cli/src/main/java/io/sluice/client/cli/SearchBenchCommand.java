package io.sluice.client.cli;

import io.sluice.client.bench.queue.SearchBench;
import io.sluice.client.bench.queue.SearchOptions;
import io.sluice.client.bench.queue.SearchResult;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.GlobalOptions;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Seconds;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "search",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Fills a queue and searches all of it repeatedly, while a producer and a consumer use another queue on the"
                    + " same node.",
            "Shows the time of a search, and how much throughput the producer and the consumer lose to the searches.",
            "Exits with 1 if a search does not find exactly the expected messages."
        })
final class SearchBenchCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--messages",
            defaultValue = "1000000",
            description = "Messages in the searched queue (default: ${DEFAULT-VALUE}).")
    private long messages;

    @Option(
            names = "--size",
            defaultValue = "1024",
            description = "Size of a message body in bytes, at least 44 (default: 1024).")
    private int sizeBytes;

    @Option(
            names = "--secs",
            defaultValue = "20",
            description = "Seconds of each measurement, without and with searches (default: 20).",
            converter = Seconds.class)
    private int seconds;

    @Option(names = "--senders", defaultValue = "1", description = "Number of senders of the load (default: 1).")
    private int senders;

    @Option(names = "--receivers", defaultValue = "1", description = "Number of receivers of the load (default: 1).")
    private int receivers;

    @Option(
            names = "--inflight",
            defaultValue = "64",
            description = "Messages of the load sent but not yet acknowledged (default: 64).")
    private int inflight;

    @Option(
            names = "--rate",
            defaultValue = "0",
            description = "Messages per second of the load; 0 sends as fast as messages are acknowledged (default: 0).")
    private int rate;

    @Override
    public Integer call() throws InterruptedException {
        SearchOptions options = new SearchOptions(messages, sizeBytes, seconds, senders, receivers, inflight, rate);
        GlobalOptions global = GlobalOptions.of(spec);
        global.requireListener();
        SearchResult result = new SearchBench(global.connection(), options, global.err()::println).run();
        global.output().print(result::describe, () -> table(result));
        return ExitCode.OK;
    }

    private static String table(SearchResult result) {
        return Output.table(
                List.of("MEASURE", "VALUE"),
                List.of(
                        Output.measure(
                                "search, median of " + result.searchMillis().size(), "%,d ms", result.medianMillis()),
                        Output.measure("messages scanned", "%,d", result.scanned()),
                        Output.measure(
                                "sent without searches",
                                "%,.0f /s",
                                result.alone().sentPerSecond()),
                        Output.measure(
                                "sent during searches",
                                "%,.0f /s",
                                result.beside().sentPerSecond()),
                        Output.measure("send throughput lost", "%.1f %%", result.sentLossPercent()),
                        Output.measure(
                                "received without searches",
                                "%,.0f /s",
                                result.alone().receivedPerSecond()),
                        Output.measure(
                                "received during searches",
                                "%,.0f /s",
                                result.beside().receivedPerSecond()),
                        Output.measure("receive throughput lost", "%.1f %%", result.receivedLossPercent())));
    }
}
