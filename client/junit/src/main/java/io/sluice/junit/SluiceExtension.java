package io.sluice.junit;

import io.sluice.client.ClientConfig;
import io.sluice.client.SluiceClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs {@code sluice dev} on free ports: for a whole class in a static field, otherwise for each test.
 *
 * <pre>
 * &#64;RegisterExtension
 * static final SluiceExtension SLUICE = new SluiceExtension().withResources(Path.of("sluice.yaml"));
 * </pre>
 *
 * <p>The node is a process of its own, so its libraries do not meet yours. The launcher is {@code sluice} on the
 * {@code PATH}, unless the system property {@code sluice.command} names another.
 */
public final class SluiceExtension
        implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback {
    private static final Pattern ADDRESSES = Pattern.compile("(?s)AWS +(\\S+)\ngRPC +(\\S+).*\nReady\\.\n");
    private static final int START_SECONDS_MAX = 300;
    private static final int STOP_SECONDS_MAX = 30;

    private final List<String> options = new ArrayList<>(List.of("dev", "--port", "0", "--until-eof"));
    private String command = System.getProperty("sluice.command", "sluice");
    private @Nullable Running running;
    private int scopes;

    private record Running(Process process, URI endpoint, String grpcAddress, SluiceClient client) {}

    /** Creates the resources of a file before the first test, as {@code sluice apply} does. */
    public SluiceExtension withResources(Path file) {
        options.addAll(List.of("--file", file.toString()));
        return this;
    }

    public SluiceExtension withLauncher(Path launcher) {
        command = launcher.toString();
        return this;
    }

    /** For AWS's SDKs, with any credentials and region. */
    public URI endpoint() {
        return running().endpoint();
    }

    /** As host:port. */
    public String grpcAddress() {
        return running().grpcAddress();
    }

    /** Closed with the node. */
    public SluiceClient client() {
        return running().client();
    }

    @Override
    public synchronized void beforeAll(ExtensionContext context) {
        scopes++;
        running();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        beforeAll(context);
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
        afterAll(context);
    }

    @Override
    public synchronized void afterAll(ExtensionContext context) throws IOException, InterruptedException {
        Running stopped = running;
        if (--scopes == 0 && stopped != null) {
            running = null;
            stopped.client().close();
            stopped.process().getOutputStream().close();
            if (!stopped.process().waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
                stopped.process().destroyForcibly();
            }
        }
    }

    /** Starts it if necessary: frameworks ask for the endpoint before JUnit calls this extension. */
    private synchronized Running running() {
        if (running == null) {
            running = start();
        }
        return running;
    }

    private Running start() {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.command().addAll(options);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new IllegalStateException(
                    "install Sluice, or name its launcher in the system property sluice.command", e);
        }
        CompletableFuture<String> greeting = new CompletableFuture<>();
        Thread reader = new Thread(() -> read(process, greeting), "sluice-output");
        reader.setDaemon(true);
        reader.start();
        String output = greeting.completeOnTimeout("timed out", START_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
        Matcher addresses = ADDRESSES.matcher(output);
        if (!addresses.find()) {
            process.destroy();
            throw new IllegalStateException("sluice dev did not start: " + output);
        }
        return new Running(
                process,
                URI.create(addresses.group(1)),
                addresses.group(2),
                SluiceClient.open(ClientConfig.of(List.of(addresses.group(2))).with(Optional.empty())));
    }

    /** Collects the output until the node is ready, and passes on the warnings that follow. */
    private static void read(Process process, CompletableFuture<String> greeting) {
        StringBuilder output = new StringBuilder();
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (greeting.isDone()) {
                    System.err.println(line);
                } else {
                    output.append(line).append('\n');
                }
                if (line.equals("Ready.")) {
                    greeting.complete(output.toString());
                }
            }
        } catch (IOException e) {
            output.append(e);
        }
        greeting.complete(output.toString());
    }
}
