package io.sluice.cluster.random;

import io.sluice.cluster.harness.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/**
 * The classes of one embedded node, so that it shares no static state with the others. Later clusters use the same
 * loaders, whose code is compiled by then.
 */
final class NodeLoader extends URLClassLoader {
    private static final Map<String, NodeLoader> BY_NODE = new ConcurrentHashMap<>();

    private NodeLoader(String node) {
        super(node, classPath(), ClassLoader.getPlatformClassLoader());
    }

    static NodeLoader of(NodeProcess node) {
        return BY_NODE.computeIfAbsent(node.id(), NodeLoader::new);
    }

    /** See {@link EmbeddedNode}. */
    Process start(
            Path file,
            Map<String, String> variables,
            IntUnaryOperator relays,
            Consumer<String> log,
            Runnable disconnect,
            BiConsumer<String, List<Object>> beforeLine,
            SimulatedMachine machine) {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(this);
        try {
            return (Process) loadClass(EmbeddedNode.class.getName())
                    .getConstructors()[0]
                    .newInstance(
                            file, variables, relays, log, disconnect, beforeLine, machine.output(), machine.clock());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot start " + getName(), e);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /** A native library belongs to one loader. */
    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        return name.startsWith("org.rocksdb.")
                ? NodeLoader.class.getClassLoader().loadClass(name)
                : super.findClass(name);
    }

    private static URL[] classPath() {
        try {
            return new URL[] {
                Path.of(Objects.requireNonNull(System.getProperty("sluice.node.jar")))
                        .normalize()
                        .toUri()
                        .toURL(),
                NodeLoader.class.getProtectionDomain().getCodeSource().getLocation()
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
