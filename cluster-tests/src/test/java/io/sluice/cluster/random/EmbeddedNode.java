package io.sluice.cluster.random;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.spi.FilterReply;
import com.google.common.base.Throwables;
import io.sluice.cluster.harness.StopSignal;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * One life of a node inside the test's JVM. It runs in the node's own class loader, so the test sees it only as a
 * {@link Process}. Threads cannot be killed: a crash cuts all connections to other nodes at once, and then stops the
 * node in order. What a real kill leaves on the disk is tested on processes.
 */
public final class EmbeddedNode extends Process {
    private static final String APP = "io.sluice.node.app.";

    private final Consumer<String> log;
    private final Runnable disconnect;
    private final Object logBuffer;
    private final Object node;
    private final Thread main;
    private final AtomicBoolean destroyed = new AtomicBoolean();
    private final StopSignal started = new StopSignal();

    /**
     * Starts the node.
     *
     * @param log gets each line on the thread that logs it
     * @param beforeLine gets the format and the arguments of each line there, even if its level is off
     * @param output takes the place of standard output
     */
    public EmbeddedNode(
            Path file,
            Map<String, String> variables,
            IntUnaryOperator relays,
            Consumer<String> log,
            Runnable disconnect,
            BiConsumer<String, List<Object>> beforeLine,
            OutputStream output,
            Clock clock)
            throws ReflectiveOperationException {
        this.log = log;
        this.disconnect = disconnect;
        ExitUtils.disableSystemExit();
        Object config = call(create("config.ConfigLoader", variables), "load", Optional.of(file));
        Object fatal = create("Fatal", (Consumer<String>) System.err::println, (IntConsumer) code -> destroy());
        this.logBuffer = Class.forName(APP + "log.LogBuffer")
                .getMethod("writingTo", OutputStream.class)
                .invoke(null, output);
        startLogging(call(config, "logging"), logBuffer, fatal);
        listen(log, beforeLine);
        this.node = create("Node", config, Optional.of(file), "embedded", fatal, logBuffer, clock);
        this.main = new Thread(() -> run(relays), "node");
        main.setDaemon(true);
        main.start();
    }

    private void run(IntUnaryOperator relays) {
        Runnable removeResolver = PeerRelayResolver.register(relays);
        try {
            call(node, "start");
            started.stop();
            call(node, "awaitStop");
        } catch (IllegalStateException e) {
            if (!destroyed.get()) {
                log.accept("sluice-node: " + Throwables.getStackTraceAsString(Objects.requireNonNull(e.getCause())));
            }
        } finally {
            started.stop();
            // On another thread, because this one may be interrupted.
            CompletableFuture.runAsync(() -> call(node, "stop"), task -> new Thread(task).start())
                    .join();
            removeResolver.run();
            call(logBuffer, "close");
        }
    }

    @Override
    public void destroy() {
        if (main.isAlive() && destroyed.compareAndSet(false, true)) {
            disconnect.run();
            new Thread(this::interruptWhenWaiting).start();
        }
    }

    /** An interrupt in the middle of a start would leave files and native memory open. */
    private void interruptWhenWaiting() {
        boolean waits = false;
        while (!waits) {
            waits = started.within(Duration.ofMillis(100))
                    || call(node, "reasonsNotReady").toString().contains("cluster");
        }
        main.interrupt();
    }

    @Override
    public int waitFor() throws InterruptedException {
        main.join();
        return 0;
    }

    @Override
    public int exitValue() {
        if (main.isAlive()) {
            throw new IllegalThreadStateException("the node runs");
        }
        return 0;
    }

    @Override
    public OutputStream getOutputStream() {
        return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }

    /** Logs as a real node does, but takes no lines of {@code java.util.logging}, which all class loaders share. */
    private static void startLogging(Object settings, Object buffer, Object fatal) throws ReflectiveOperationException {
        java.util.logging.Logger shared = java.util.logging.Logger.getLogger("");
        Method start = Class.forName(APP + "LogSetup")
                .getDeclaredMethod("start", settings.getClass(), buffer.getClass(), fatal.getClass());
        start.setAccessible(true);
        start.invoke(null, settings, buffer, fatal);
        Stream.of(shared.getHandlers()).forEach(shared::removeHandler);
    }

    private static void listen(Consumer<String> log, BiConsumer<String, List<Object>> beforeLine) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.addTurboFilter(new TurboFilter() {
            @Override
            public FilterReply decide(
                    Marker marker,
                    ch.qos.logback.classic.Logger logger,
                    Level level,
                    @Nullable String format,
                    Object @Nullable [] arguments,
                    Throwable thrown) {
                if (format == null) {
                    // Ratis asks before it names the entry that it applies.
                    return level.equals(Level.TRACE) && logger.getName().endsWith(".StateMachineUpdater")
                            ? FilterReply.ACCEPT
                            : FilterReply.NEUTRAL;
                }
                beforeLine.accept(format, arguments == null ? List.of() : Arrays.asList(arguments));
                return FilterReply.NEUTRAL;
            }
        });
        PatternLayout layout = new PatternLayout();
        layout.setContext(context);
        layout.setPattern("%d{HH:mm:ss.SSS} %-5level %logger{0} - %msg %kvp%n%ex{8}");
        layout.start();
        var appender = new UnsynchronizedAppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                log.accept(layout.doLayout(event));
            }
        };
        appender.setContext(context);
        appender.start();
        Stream.of(Logger.ROOT_LOGGER_NAME, "io.sluice", "io.sluice.audit")
                .forEach(name -> context.getLogger(name).addAppender(appender));
        context.getLogger("org.apache.ratis.server.RaftServer$Division").setLevel(Level.INFO);
    }

    private static Object create(String name, Object... arguments) throws ReflectiveOperationException {
        Constructor<?> constructor = Class.forName(APP + name).getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor.newInstance(arguments);
    }

    private static Object call(Object target, String name, Object... arguments) {
        try {
            Method method = target.getClass()
                    .getDeclaredMethod(
                            name, Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new));
            method.setAccessible(true);
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e instanceof InvocationTargetException ? e.getCause() : e);
        }
    }
}
