package io.sluice.client.cli;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import io.sluice.client.cli.account.AccountCommands;
import io.sluice.client.cli.account.LargestCommand;
import io.sluice.client.cli.admin.AwaitReadyCommand;
import io.sluice.client.cli.admin.BackupCommands;
import io.sluice.client.cli.admin.CertsCommand;
import io.sluice.client.cli.admin.ClusterCommands;
import io.sluice.client.cli.admin.CompareCommand;
import io.sluice.client.cli.admin.EncryptionCommands;
import io.sluice.client.cli.admin.KeyCommands;
import io.sluice.client.cli.admin.LeaderCommands;
import io.sluice.client.cli.admin.NodeCommands;
import io.sluice.client.cli.admin.PlacementCommands;
import io.sluice.client.cli.admin.RoleCommands;
import io.sluice.client.cli.admin.StatusCommand;
import io.sluice.client.cli.admin.TierCommands;
import io.sluice.client.cli.apply.ApplyCommand;
import io.sluice.client.cli.apply.ExportCommand;
import io.sluice.client.cli.firehose.FirehoseCommands;
import io.sluice.client.cli.help.HelpLayout;
import io.sluice.client.cli.local.DevCommand;
import io.sluice.client.cli.local.LocalDefaults;
import io.sluice.client.cli.local.ProcessCommands;
import io.sluice.client.cli.local.UpCommand;
import io.sluice.client.cli.queue.ConsumeCommand;
import io.sluice.client.cli.queue.DeadCommands;
import io.sluice.client.cli.queue.DeleteCommand;
import io.sluice.client.cli.queue.GroupCommands;
import io.sluice.client.cli.queue.MessageCommands;
import io.sluice.client.cli.queue.MoveCommands;
import io.sluice.client.cli.queue.QueueCommands;
import io.sluice.client.cli.queue.ReceiveCommand;
import io.sluice.client.cli.queue.ReleaseCommand;
import io.sluice.client.cli.queue.ScheduleCommands;
import io.sluice.client.cli.queue.SendCommand;
import io.sluice.client.cli.stream.StreamCommands;
import io.sluice.client.cli.support.EnvironmentDefaults;
import io.sluice.client.cli.support.ExecutionErrors;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.GlobalOptions;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.StandardOutput;
import io.sluice.client.cli.support.UsageErrors;
import io.sluice.client.cli.topic.TopicCommands;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        description = "Runs a Sluice cluster on this machine, and uses and administers any cluster.",
        footerHeading = "%nEnvironment:%n",
        footer = {
            "  SLUICE_DATA              directory of the cluster on this machine; by default",
            "                           .sluice in the repository, and for a release",
            "                           ~/.local/share/sluice",
            "  SLUICE_CREDENTIALS       ID:SECRET of an access key; by default the root key",
            "                           of the cluster on this machine",
            "  SLUICE_CREDENTIALS_FILE  a file with the same",
            "  SLUICE_TOKEN_FILE        a file with an OIDC token, instead of a key",
            "  SLUICE_ROLE              the role to assume, if the token fits several",
            "  SLUICE_JVM_OPTS          further options for the nodes' JVMs, such as -Xmx2g"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:success",
            "1:the command failed, did only part of its work, or could not write its output",
            "2:the command line is invalid",
            "3:a named resource does not exist",
            "4:the command ran, but the checked condition does not hold"
        })
public final class Main implements Runnable {
    private static final List<HelpLayout.Section> SECTIONS = List.of(
            new HelpLayout.Section(
                    "Run Sluice on this machine",
                    List.of(
                            DevCommand.class,
                            UpCommand.class,
                            ProcessCommands.Down.class,
                            DemoCommand.class,
                            ProcessCommands.Logs.class,
                            ProcessCommands.Kill.class,
                            ProcessCommands.Restart.class,
                            ProcessCommands.Pause.class,
                            ProcessCommands.Resume.class)),
            new HelpLayout.Section(
                    "Manage resources",
                    List.of(
                            QueueCommands.class,
                            TopicCommands.class,
                            StreamCommands.class,
                            FirehoseCommands.class,
                            ApplyCommand.class,
                            ExportCommand.class)),
            new HelpLayout.Section(
                    "Use a queue",
                    List.of(
                            SendCommand.class,
                            ReceiveCommand.class,
                            ConsumeCommand.class,
                            DeleteCommand.class,
                            ReleaseCommand.class,
                            MessageCommands.class,
                            ScheduleCommands.class,
                            GroupCommands.class,
                            DeadCommands.class,
                            MoveCommands.class)),
            new HelpLayout.Section(
                    "Control access",
                    List.of(
                            KeyCommands.class,
                            RoleCommands.class,
                            AccountCommands.class,
                            CertsCommand.class,
                            EncryptionCommands.class)),
            new HelpLayout.Section(
                    "Watch a cluster",
                    List.of(
                            StatusCommand.class,
                            LargestCommand.class,
                            AwaitReadyCommand.class,
                            CompareCommand.class,
                            BenchCommand.class)),
            new HelpLayout.Section(
                    "Operate a cluster",
                    List.of(
                            NodeCommands.class,
                            ClusterCommands.class,
                            BackupCommands.class,
                            TierCommands.class,
                            PlacementCommands.Tablet.class,
                            LeaderCommands.AddTablets.class,
                            LeaderCommands.Transfer.class,
                            LeaderCommands.Drain.class)),
            new HelpLayout.Section("Get help", List.of(CommandLine.HelpCommand.class, CompletionCommand.class)));
    private static final List<Class<?>> COMMANDS =
            SECTIONS.stream().flatMap(section -> section.commands().stream()).toList();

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
        // Through the bridge, so that Logback starts only if there is something to log.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        PrintWriter out = StandardOutput.ofProcess();
        PrintWriter err = new PrintWriter(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        int code = run(System.getenv(), out, err, args);
        out.flush();
        err.flush();
        System.exit(code);
    }

    /** Runs a command with these environment variables, and returns its exit code: never 0 if its output failed. */
    public static int run(Map<String, String> environment, PrintWriter out, PrintWriter err, String... args) {
        if (hasReplacedBytes(args)) {
            err.println("sluice: the command line is not UTF-8; save the text as UTF-8 in a file, and pass @FILE");
            return ExitCode.USAGE;
        }
        int code = commandLine(environment, args)
                .setOut(out)
                .setErr(err)
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.AUTO))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false) // Otherwise picocli would read arguments from @FILE.
                .setExecutionStrategy(new LocalDefaults())
                .setParameterExceptionHandler(new UsageErrors())
                .setExecutionExceptionHandler(new ExecutionErrors())
                .execute(args);
        Optional<String> failure = Output.failure(out);
        if (code == ExitCode.OK && failure.isPresent()) {
            err.println("sluice: " + failure.get());
            return ExitCode.ERROR;
        }
        return code;
    }

    /** The launcher makes Java decode the arguments as UTF-8. Java replaces other bytes with a valid character. */
    private static boolean hasReplacedBytes(String... args) {
        String decoded = String.join("\0", args) + "\0";
        try {
            return decoded.contains("\uFFFD")
                    && !Files.readString(Path.of("/proc/self/cmdline")).endsWith(decoded);
        } catch (IOException notText) {
            return true;
        }
    }

    /**
     * Has only the command that the arguments begin with, if any, because building all is slow. Completion and help
     * need all.
     */
    static CommandLine commandLine(Map<String, String> environment, String... args) {
        int verb = args.length > 0 && args[0].equals("--data") ? 2 : 0;
        List<Class<?>> named = COMMANDS.stream()
                .filter(command -> args.length > verb
                        && command.getAnnotation(Command.class).name().equals(args[verb]))
                .filter(command -> command != CompletionCommand.class && command != CommandLine.HelpCommand.class)
                .toList();
        CommandLine commandLine = new CommandLine(new Main());
        (named.isEmpty() ? COMMANDS : named).forEach(commandLine::addSubcommand);
        new JarVersion().addTo(commandLine);
        HelpLayout.addTo(commandLine, SECTIONS);
        return commandLine.setDefaultValueProvider(new EnvironmentDefaults(environment));
    }

    @Override
    public void run() {
        throw new UsageErrors.NoVerb(spec.commandLine(), "missing command");
    }
}
