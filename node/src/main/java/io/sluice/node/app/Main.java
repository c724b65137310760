package io.sluice.node.app;

import io.sluice.node.app.config.ConfigException;
import io.sluice.node.app.config.ConfigLoader;
import io.sluice.node.app.config.NodeConfig;
import io.sluice.node.app.log.LogBuffer;
import io.sluice.node.app.recovery.LastCopy;
import io.sluice.node.cluster.peer.FormerMembers;
import io.sluice.node.cluster.peer.HostCache;
import io.sluice.node.edge.AccessMode;
import io.sluice.node.storage.file.StoreFailure;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Entry point of {@code sluice-node.jar}: runs one node until it is told to stop. */
public final class Main {
    private static final Logger LOG = LoggerFactory.getLogger(Main.class);

    private Main() {}

    /** Exits with 0 or 143 (SIGTERM) after an orderly shutdown, otherwise with an {@link ExitCode}. */
    public static void main(String[] args) {
        NettyPools.configure();
        HostCache.configure();
        // Not System.out, which hides the failure of a write from the log.
        Optional<Integer> code = run(System.getenv(), new FileOutputStream(FileDescriptor.out), System.err, args);
        if (code.isPresent()) {
            System.exit(code.get());
        }
    }

    /** Returns the exit code; empty if a node ran and was stopped. */
    static Optional<Integer> run(
            Map<String, String> environment, OutputStream stdout, PrintStream err, String... args) {
        PrintStream out = new PrintStream(stdout, true, Charset.defaultCharset());
        Arguments arguments;
        NodeConfig config;
        String source = "";
        try {
            arguments = Arguments.parse(args);
            source = arguments.config().map(file -> " " + file).orElse("");
            switch (arguments.action()) {
                case VERSION -> {
                    out.println("sluice-node " + version());
                    return Optional.of(0);
                }
                case HELP -> {
                    out.print(Arguments.USAGE);
                    return Optional.of(0);
                }
                default -> config = new ConfigLoader(environment).load(arguments.config());
            }
            if (arguments.action() == Arguments.Action.CHECK_CONFIG) {
                ProviderSetup.read(config.topics(), AccessMode.KEYS);
                IssuerSetup.of(config.access().issuers(), Runnable::run);
                AccessSetup.requireClosedMetrics(config);
                PeerSetup.requireSealingFile(
                        config, new FormerMembers(arguments.config(), NodeSettings.members(config)));
            }
        } catch (IllegalArgumentException senseless) {
            err.println("sluice-node: " + senseless.getMessage());
            err.print(Arguments.USAGE);
            return Optional.of(ExitCode.USAGE.code());
        } catch (ConfigException | StartException refused) {
            err.println("sluice-node: configuration" + source + ": " + refused.getMessage());
            return Optional.of(ExitCode.CONFIG.code());
        }
        config.warning().ifPresent(warning -> err.println("sluice-node: warning: " + warning));
        if (arguments.action() == Arguments.Action.CHECK_CONFIG) {
            out.println("the configuration of node " + config.nodeId() + " is valid");
            return Optional.of(0);
        }
        return arguments.action() == Arguments.Action.RUN
                ? start(config, arguments.config(), LogBuffer.writingTo(stdout), err)
                : Optional.of(recoverAlone(config, arguments, out, err));
    }

    private static int recoverAlone(NodeConfig config, Arguments arguments, PrintStream out, PrintStream err) {
        boolean accepted = arguments.action() == Arguments.Action.RECOVER;
        LogBuffer log = LogBuffer.writingTo(out);
        LogSetup.start(config.logging(), log, new Fatal(err::println, Runtime.getRuntime()::halt));
        try (log;
                DataDir dataDir = DataDir.open(config.dataDir(), config.nodeId())) {
            LastCopy copy = new LastCopy(dataDir.path(), arguments.survivors(), NodeSettings.store(config.storage()));
            out.println(copy.describe());
            if (accepted) {
                copy.stage();
            }
            out.println(
                    accepted
                            ? "Prepared. Start this node; then add others by 'sluice node add'."
                            : "Nothing was changed. To go on, repeat with --accept-data-loss.");
            return 0;
        } catch (StartException | IOException | UncheckedIOException | StoreFailure e) {
            err.println("sluice-node: cannot recover: " + e.getMessage());
            return ExitCode.DATA_DIR.code();
        }
    }

    private static Optional<Integer> start(
            NodeConfig config, Optional<Path> configFile, LogBuffer log, PrintStream err) {
        Consumer<String> lastLine = line -> log.printLast(err, line);
        Fatal fatal = new Fatal(lastLine, Runtime.getRuntime()::halt);
        LogSetup.start(config.logging(), log, fatal);
        fatal.install();
        Node node = new Node(config, configFile, version(), fatal, log, Clock.systemUTC());
        // Registered before the start, so that a signal during the start is handled too.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            node.stop();
                            log.close();
                        },
                        "node-stop"));
        String failure = "cannot start: ";
        try {
            node.start();
            failure = "stopping: ";
            node.awaitStop();
            return Optional.empty();
        } catch (StartException refused) {
            lastLine.accept("sluice-node: " + failure + refused.getMessage());
            return Optional.of(refused.exitCode().code());
        } catch (CancellationException | InterruptedException signalled) {
            // The shutdown hook is already stopping the node and ends the process.
            return Optional.empty();
        } catch (RuntimeException broken) {
            // Unexpected failure of a component: a partly started node must not keep running.
            LOG.atError().setCause(broken).log("cannot start");
            lastLine.accept("sluice-node: cannot start: " + broken);
            return Optional.of(ExitCode.BROKEN.code());
        }
    }

    static String version() {
        String version = Main.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }
}
