package io.sluice.cluster.harness;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Makes a {@link TestNetwork} of three nodes for a class, and runs its test methods in a process on the clients' host,
 * for no other process can call the nodes. There it gets the {@link Cluster} and the network as its parameters. Before
 * each one all links are whole.
 */
public final class NetworkExtension
        implements BeforeAllCallback, AfterAllCallback, InvocationInterceptor, ParameterResolver {
    static final int NODES = 6;

    private static final long END_SECONDS = 20;

    private @Nullable TestNetwork network;
    private @Nullable Process inside;
    private @Nullable BufferedReader output;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        TestNetwork hosts = TestNetwork.make(NODES)
                .orElseThrow(() -> Prerequisites.missing(
                        "The right to make network namespaces",
                        "run as root, with the packages iproute2 and nftables"));
        network = hosts;
        List<String> command = new ArrayList<>(hosts.enter(hosts.client()));
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseParallelGC"));
        for (String property : List.of("sluice.node.jar", "sluice.cli.jar")) {
            command.add("-D" + property + "=" + System.getProperty(property));
        }
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), NetworkTestRunner.class.getName()));
        command.addAll(List.of(hosts.prefix(), context.getRequiredTestClass().getName()));
        inside = new ProcessBuilder(command).redirectErrorStream(true).start();
        output = new BufferedReader(new InputStreamReader(inside.getInputStream(), StandardCharsets.UTF_8));
    }

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws IOException {
        invocation.skip();
        Process process = Objects.requireNonNull(inside);
        process.getOutputStream().write((method.getExecutable().getName() + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        List<String> said = new ArrayList<>();
        for (String line = nextLine(); !line.equals(NetworkTestRunner.PASSED); line = nextLine()) {
            System.out.println(line);
            said.add(line);
            if (line.equals(NetworkTestRunner.FAILED)) {
                throw new AssertionError(String.join("\n", said));
            }
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == Cluster.class || type == TestNetwork.class;
    }

    /** Nothing: the method does not run in this process. */
    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return null;
    }

    private String nextLine() {
        try {
            String line = Objects.requireNonNull(output).readLine();
            return line == null ? NetworkTestRunner.FAILED : line;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot hear the process on the clients' host", e);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        if (inside != null) {
            inside.getOutputStream().close(); // it ends itself and its nodes then
            if (!inside.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
                inside.destroyForcibly();
            }
        }
        if (network != null) {
            network.close();
        }
    }
}
