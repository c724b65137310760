package io.sluice.client.cli.local;

import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.GlobalOptions;
import io.sluice.client.cli.support.Output;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Commands for the processes of the cluster on this machine. */
public final class ProcessCommands {
    private ProcessCommands() {}

    @Command(
            name = "down",
            mixinStandardHelpOptions = true,
            description = "Stops the cluster on this machine, and keeps its data.")
    public static final class Down implements Callable<Integer> {
        @Spec
        private CommandSpec spec;

        @Override
        public Integer call() throws IOException, InterruptedException {
            LocalCluster cluster = LocalCluster.of(GlobalOptions.of(spec));
            List<LocalNode> stopping = new ArrayList<>();
            for (LocalNode node : cluster.nodes()) {
                if (node.beginStop()) {
                    stopping.add(node);
                }
            }
            for (LocalNode node : stopping) {
                node.finishStop();
            }
            spec.commandLine()
                    .getOut()
                    .println((cluster.nodes().isEmpty()
                                    ? "there is no cluster in "
                                    : "every node is down; the data stays in ")
                            + cluster.data());
            return ExitCode.OK;
        }
    }

    /** The nodes of a usual cluster, for the shell's completion. */
    static final class UsualNumbers implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of("1", "2", "3").iterator();
        }
    }

    /** Takes a node's name as other commands print it. */
    static final class NodeNumber implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (!text.matches("n?\\d{1,9}")) {
                throw new TypeConversionException("'" + text + "' is no node; write n1 or 1");
            }
            return Integer.valueOf(text.replace("n", ""));
        }
    }

    /** A command for one node. */
    abstract static class OnNode implements Callable<Integer> {
        @Spec
        private CommandSpec spec;

        @Parameters(
                index = "0",
                paramLabel = "N",
                completionCandidates = UsualNumbers.class,
                converter = NodeNumber.class,
                description = "Name or number of the node, such as n1 or 1.")
        private int number;

        abstract void run(LocalNode node) throws IOException, InterruptedException;

        @Override
        public final Integer call() throws IOException, InterruptedException {
            run(LocalCluster.of(options()).node(number));
            return ExitCode.OK;
        }

        final GlobalOptions options() {
            return GlobalOptions.of(spec);
        }

        final PrintWriter err() {
            return spec.commandLine().getErr();
        }

        final void say(String state) {
            spec.commandLine().getOut().println("node " + number + " " + state);
        }

        final void signal(LocalNode node, String name, LocalNode.State after) throws IOException {
            if (!node.signal(name)) {
                throw new CommandFailure(ExitCode.ERROR, "node " + number + " does not run");
            }
            say("is " + after);
        }
    }

    @Command(name = "logs", mixinStandardHelpOptions = true, description = "Shows the end of a local node's log.")
    public static final class Logs extends OnNode {
        @Option(names = "-f", description = "Follow the log until interrupted.")
        private boolean follow;

        @Option(
                names = "-n",
                paramLabel = "LINES",
                defaultValue = "200",
                description = "Number of lines (default: 200).")
        private String lines;

        @Override
        void run(LocalNode node) throws IOException, InterruptedException {
            Process tail = new ProcessBuilder(
                            "tail", follow ? "-fn" : "-n", lines, node.log().toString())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(tail::destroy));
            try (BufferedReader log = tail.inputReader(StandardCharsets.UTF_8)) {
                Output out = options().output();
                for (String line = log.readLine(); line != null; line = log.readLine()) {
                    out.line(line);
                }
            }
            if (tail.waitFor() == 1) {
                throw new IOException("cannot show " + node.log());
            }
        }
    }

    @Command(
            name = "kill",
            mixinStandardHelpOptions = true,
            description = "Kills a local node with SIGKILL, like a crash.")
    public static final class Kill extends OnNode {
        @Override
        void run(LocalNode node) throws IOException, InterruptedException {
            node.kill();
            say("is dead");
        }
    }

    @Command(
            name = "restart",
            mixinStandardHelpOptions = true,
            description = {
                "Stops a local node if it runs, and starts it.",
                "Waits until it is ready if a majority of the nodes runs."
            })
    public static final class Restart extends OnNode {
        @Override
        void run(LocalNode node) throws IOException, InterruptedException {
            if (node.beginStop()) {
                node.finishStop();
            }
            LocalCluster cluster = LocalCluster.of(options());
            int running = cluster.running() + 1;
            int all = cluster.nodes().size();
            cluster.shareSealingFile();
            node.start(NodeJvmOptions.onThisMachine(all), false);
            if (2 * running <= all) {
                say("starts; with " + running + " of " + all + " nodes there is no majority yet");
            } else {
                new StartWait(true).await(cluster, options(), List.of(node), running, err());
                say("is ready");
            }
        }
    }

    @Command(
            name = "pause",
            mixinStandardHelpOptions = true,
            description = "Freezes a local node with SIGSTOP; its connections stay open.")
    public static final class Pause extends OnNode {
        @Override
        void run(LocalNode node) throws IOException {
            signal(node, "STOP", LocalNode.State.PAUSED);
        }
    }

    @Command(
            name = "resume",
            mixinStandardHelpOptions = true,
            description = "Continues a frozen local node with SIGCONT.")
    public static final class Resume extends OnNode {
        @Override
        void run(LocalNode node) throws IOException {
            signal(node, "CONT", LocalNode.State.RUNNING);
        }
    }
}
