package io.sluice.client.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description = "Runs benchmarks on a cluster.",
        subcommands = {
            QueueBenchCommand.class,
            TopicBenchCommand.class,
            StreamBenchCommand.class,
            ScheduleBenchCommand.class,
            SearchBenchCommand.class
        })
final class BenchCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "missing subcommand: queue, topic, stream, schedules or search");
    }
}
