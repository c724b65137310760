package io.sluice.client.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The command line {@code sluice}. {@link ExitCode} lists the exit codes. */
@Command(
        name = "sluice",
        mixinStandardHelpOptions = true,
        version = "sluice 0.1.0",
        description = "Command line client for Sluice clusters.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:success",
            "1:the command failed",
            "2:the command line is invalid",
            "3:a named resource does not exist",
            "4:the command ran, but the checked condition does not hold"
        })
public final class Main implements Runnable {
    private static final List<Class<?>> COMMANDS = List.of(
            QueueCommands.class,
            TopicCommands.class,
            StreamCommands.class,
            SendCommand.class,
            ReceiveCommand.class,
            ConsumeCommand.class,
            DeleteCommand.class,
            ReleaseCommand.class,
            MoveCommands.class,
            DeadCommands.class,
            MessageCommands.class,
            ScheduleCommands.class,
            GroupCommands.class,
            KeyCommands.class,
            StatusCommand.class,
            NodeCommands.class,
            ClusterCommands.class,
            BackupCommands.class,
            CompareCommand.class,
            LeaderCommands.Transfer.class,
            LeaderCommands.Drain.class,
            LeaderCommands.AddTablets.class,
            AwaitReadyCommand.class,
            BenchCommand.class,
            DemoCommand.class,
            CertsCommand.class,
            CompletionCommand.class);

    @Spec
    private CommandSpec spec;

    @Mixin(name = GlobalOptions.MIXIN)
    GlobalOptions options;

    Main() {}

    /** Runs a command and exits with its exit code. */
    public static void main(String[] args) {
        System.setProperty("logback.configurationFile", "io/sluice/client/cli/logback.xml");
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        PrintWriter out = writer(FileDescriptor.out);
        PrintWriter err = writer(FileDescriptor.err);
        int code = ExitCode.USAGE;
        try {
            String[] typed = Utf8Arguments.of(args);
            code = run(System.getenv(), out, err, typed);
        } catch (Utf8Arguments.NotText unreadable) {
            err.println("sluice: " + unreadable.getMessage());
        }
        out.flush();
        err.flush();
        System.exit(code);
    }

    private static PrintWriter writer(FileDescriptor descriptor) {
        return new PrintWriter(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
    }

    /** Runs a command with these environment variables, and returns its exit code. */
    public static int run(Map<String, String> environment, PrintWriter out, PrintWriter err, String... args) {
        return commandLine(environment, args)
                .setOut(out)
                .setErr(err)
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.AUTO))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false) // Otherwise picocli would read arguments from @FILE.
                .setParameterExceptionHandler(new UsageErrors())
                .setExecutionExceptionHandler(new ExecutionErrors())
                .execute(args);
    }

    /** Has only the command that the arguments begin with, if any, because building all is slow. */
    static CommandLine commandLine(Map<String, String> environment, String... args) {
        List<Class<?>> named = COMMANDS.stream()
                .filter(command -> args.length > 0
                        && command.getAnnotation(Command.class).name().equals(args[0]))
                .filter(command -> command != CompletionCommand.class) // it needs all
                .toList();
        CommandLine commandLine = new CommandLine(new Main());
        (named.isEmpty() ? COMMANDS : named).forEach(commandLine::addSubcommand);
        return commandLine.setDefaultValueProvider(new EnvironmentDefaults(environment));
    }

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing command");
    }
}
