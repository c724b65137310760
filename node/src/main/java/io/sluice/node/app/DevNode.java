package io.sluice.node.app;

import io.sluice.node.app.config.ConfigException;
import io.sluice.node.app.config.ConfigLoader;
import io.sluice.node.app.config.NodeConfig;
import io.sluice.node.app.log.LogBuffer;
import io.sluice.node.app.routes.Preparation;
import io.sluice.node.storage.rocks.NativeLibrary;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** The node of {@code sluice dev}, which runs in the JVM of the command line. That finds this class by its name. */
public final class DevNode {
    private static final long POLL_MILLIS = 5;
    private static final Duration START_MAX = Duration.ofMinutes(2);

    private DevNode() {}

    /**
     * Returns when the node is ready. It stops with the JVM.
     *
     * @param variables the configuration, as environment variables
     * @param apis where the public APIs listen
     * @param prepare runs when the node serves only calls with the credentials that it is given
     * @param cleanUp runs when it has stopped
     * @throws IOException with a message for the user
     */
    public static void start(
            Map<String, String> variables, List<InetAddress> apis, Consumer<String> prepare, Runnable cleanUp)
            throws IOException, InterruptedException {
        LogBuffer log = LogBuffer.writingTo(System.out);
        AtomicReference<Runnable> stop = new AtomicReference<>(() -> {});
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> List.of(Objects.requireNonNull(stop.get()), log::close, cleanUp)
                                .forEach(Runnable::run),
                        "node-stop"));
        var unused = CompletableFuture.runAsync(NativeLibrary::load);
        Preparation preparation = new Preparation();
        try {
            NodeConfig config = new ConfigLoader(variables).load(Optional.empty());
            Fatal fatal = new Fatal(line -> log.printLast(System.err, line), Runtime.getRuntime()::halt);
            LogSetup.start(config.logging(), log, fatal);
            LogSetup.quietAudit();
            fatal.install();
            Node node = new Node(config, Optional.empty(), Main.version(), fatal, log, Clock.systemUTC());
            stop.set(node::stop);
            node.startAlone(apis, preparation);
            awaitServing(node);
        } catch (ConfigException | StartException | CancellationException e) {
            throw new IOException(e.getMessage(), e);
        }
        prepare.accept(preparation.credentials());
        preparation.finish();
    }

    private static void awaitServing(Node node) throws InterruptedException, IOException {
        long beganNanos = System.nanoTime();
        while (!node.reasonsNotReady().equals(List.of(Preparation.RUNNING))) {
            if (System.nanoTime() - beganNanos > START_MAX.toNanos()) {
                throw new IOException("the node does not become ready: " + node.reasonsNotReady());
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}
