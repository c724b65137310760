package io.sluice.client.cli.local;

import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.GlobalOptions;
import io.sluice.client.cli.support.Output;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Points a command at the cluster on this machine, unless its options or the environment name another one. */
public final class LocalDefaults implements IExecutionStrategy {
    @Override
    public int execute(ParseResult parsed) {
        Integer helped = CommandLine.executeHelpRequest(parsed);
        if (helped != null) {
            return helped;
        }
        List<CommandLine> path = parsed.asCommandLineList();
        CommandLine command = path.get(path.size() - 1);
        GlobalOptions options = GlobalOptions.of(command.getCommandSpec());
        try {
            if (Installation.ofProcess().isPresent() || options.data().isPresent()) {
                prepare(command, options, LocalCluster.of(options));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.ERROR;
        } catch (IOException | RuntimeException e) {
            throw new ExecutionException(command, String.valueOf(e.getMessage()), e);
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static void prepare(CommandLine command, GlobalOptions options, LocalCluster cluster)
            throws IOException, InterruptedException {
        String name = command.getCommandSpec().qualifiedName();
        Set<String> given = options.given();
        boolean elsewhere = given.contains("--endpoints");
        boolean demo = name.equals("sluice demo") && !elsewhere;
        boolean kills = (demo || given.contains("--kill-leader")) && !given.contains("--kill-command");
        boolean processes = Set.of(UpCommand.class, DevCommand.class, ProcessCommands.class)
                .contains(command.getCommand().getClass().getNestHost());
        if (elsewhere && processes) {
            throw new CommandFailure(ExitCode.USAGE, name + " works on this machine, and takes no --endpoints");
        }
        if (elsewhere && kills) {
            throw new CommandFailure(ExitCode.USAGE, "with --endpoints say how to kill one of them: --kill-command");
        }
        if (kills) {
            addKillCommands(command.getCommandSpec(), cluster);
        }
        boolean local = !elsewhere
                && (options.data().isPresent()
                        || options.variable("SLUICE_ENDPOINTS").isEmpty());
        Optional<String> dev = local && !processes && !kills ? new DevAddress(cluster.data()).find() : Optional.empty();
        if (demo) {
            new UpCommand().start(options, command.getOut(), command.getErr());
        } else if (dev.isPresent() && cluster.running() == 0) {
            options.useEnvironment(Map.of("SLUICE_ENDPOINTS", dev.get()));
        } else if (name.equals("sluice status")
                && Set.of("--data").containsAll(given)
                && !cluster.nodes().isEmpty()) {
            showProcesses(cluster, command.getOut());
            options.useEnvironment(cluster.environment(Map.of()));
        } else if (kills
                || options.data().isPresent()
                || options.variable("SLUICE_ENDPOINTS").isEmpty()) {
            if (!cluster.nodes().isEmpty()) {
                options.useEnvironment(cluster.environment(options.environment()));
            } else if (!elsewhere) {
                // Or the command would reach whoever listens at the usual ports.
                options.refuseConnections("there is no cluster in " + cluster.data() + ": start one by "
                        + cluster.installation().name() + " up, or name its nodes by --endpoints");
            }
        }
    }

    private static void addKillCommands(CommandSpec command, LocalCluster cluster) {
        String call = quoted(cluster.installation().launcher()) + " --data " + quoted(cluster.data());
        command.findOption("--kill-command").setValue(call + " kill {node}");
        command.findOption("--restart-command").setValue(call + " restart {node}");
    }

    private static String quoted(Path path) {
        return "'" + path.toString().replace("'", "'\\''") + "'";
    }

    private static void showProcesses(LocalCluster cluster, PrintWriter out) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        for (LocalNode node : cluster.nodes()) {
            LocalNode.State state = node.state();
            rows.add(List.of(
                    "n" + node.number(),
                    state.toString(),
                    state == LocalNode.State.DOWN ? "-" : node.pid(),
                    node.address()));
        }
        out.println(Output.table(List.of("NODE", "PROCESS", "PID", "GRPC"), rows) + "\n");
        if (cluster.running() == 0) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "no node of " + cluster.data() + " runs; start them with: "
                            + cluster.installation().name() + " up");
        }
    }
}
