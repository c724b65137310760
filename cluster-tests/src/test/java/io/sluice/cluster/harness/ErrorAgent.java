package io.sluice.cluster.harness;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** A Java agent whose thread {@code planted} dies of an Error as soon as a file exists. */
public final class ErrorAgent {
    private ErrorAgent() {}

    /** Writes the agent's jar beside the file, and returns the JVM option that loads it. */
    public static String option(Path trigger) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", ErrorAgent.class.getName());
        String classFile = ErrorAgent.class.getName().replace('.', '/') + ".class";
        Path jar = trigger.resolveSibling("agent.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream in = Objects.requireNonNull(ErrorAgent.class.getResourceAsStream("/" + classFile))) {
            out.putNextEntry(new JarEntry(classFile));
            in.transferTo(out);
        }
        return "-javaagent:" + jar + "=" + trigger;
    }

    public static void premain(String trigger) {
        Thread thread = new Thread(() -> throwWhenItExists(Path.of(trigger)), "planted");
        thread.setDaemon(true);
        thread.start();
    }

    private static void throwWhenItExists(Path trigger) {
        while (!Files.exists(trigger)) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        throw new AssertionError("planted");
    }
}
