package io.sluice.client.cli.local;

import com.google.common.base.Throwables;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.net.InetAddresses;
import io.sluice.client.AccessCredentials;
import io.sluice.client.ClientConfig;
import io.sluice.client.SluiceClient;
import io.sluice.client.cli.apply.ResourceFile;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.GlobalOptions;
import io.sluice.client.cli.template.TemplateOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code sluice dev}. The launcher puts the node on this JVM's class path. */
@Command(
        name = "dev",
        mixinStandardHelpOptions = true,
        description = {
            "Runs one node in the foreground, for development and tests.",
            "It takes any credentials and any region. Its data is deleted when it stops, unless you give --data."
        })
public final class DevCommand implements Callable<Integer> {
    private static final String BUCKETS = "SLUICE_FIREHOSE_DIRECTORY";
    private static final String LOOPBACK = "127.0.0.0/8, '::1'";
    private static final String PRIVATE_NETWORKS = "10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16";

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "For AWS's protocols; 0 for any free one (default: 4566).")
    private int port = 4566;

    @Option(names = "--grpc-port", paramLabel = "PORT", description = "For gRPC (default: one below --port).")
    private @Nullable Integer grpcPort;

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description = "0.0.0.0 in a container. Whoever reaches it can do anything (default: 127.0.0.1 and ::1).")
    private @Nullable String listen;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Resources to create before it is ready, as for sluice apply.")
    private @Nullable Path file;

    @Option(names = "--until-eof", description = "Stop when standard input ends, so that it does not outlive a test.")
    private boolean untilEof;

    @Mixin
    private TemplateOptions template;

    @Override
    public Integer call() throws IOException, InterruptedException {
        GlobalOptions options = GlobalOptions.of(spec);
        if (file == null && template.isAnyGiven()) {
            throw new CommandFailure(ExitCode.USAGE, "the options of a template need --file");
        }
        Optional<ResourceFile> resources =
                file == null ? Optional.empty() : Optional.of(ResourceFile.read(file, template));
        List<InetAddress> addresses = listen == null ? DevPorts.loopback() : List.of(InetAddress.getByName(listen));
        InetAddress address = addresses.get(0);
        DevPorts ports = DevPorts.find(addresses, port, grpcPort == null ? Math.max(0, port - 1) : grpcPort);
        String host = address.isAnyLocalAddress() ? "127.0.0.1" : InetAddresses.toUriString(address);
        String grpc = host + ":" + ports.grpc();
        if (!address.isLoopbackAddress()) {
            options.err()
                    .println("sluice: warning: whoever reaches " + listen
                            + " can read and change everything, and send web hooks into your network");
        }
        boolean temporary = !options.given().contains("--data");
        Path data = temporary
                ? Files.createTempDirectory("sluice-dev")
                : options.data().orElseThrow().resolve("dev");
        Map<String, String> settings = settings(options, address, ports, data);
        startNode(
                settings,
                addresses,
                credentials -> resources.ifPresent(given -> apply(given, grpc, credentials, options)),
                temporary ? () -> delete(data) : () -> {});

        boolean found = (port != 0 || !temporary)
                && new DevAddress(LocalCluster.of(options).data()).publish(grpc);
        String url = "http://" + host + ":" + ports.http();
        // Programs that start LocalStack wait for the last line.
        options.output()
                .print(
                        () -> Fields.of("aws", url, "grpc", grpc, "data", data.toString()),
                        () -> String.join(
                                "\n",
                                "console  " + url + "/",
                                "AWS      " + url,
                                "gRPC     " + grpc + (found ? "" : " (for --endpoints)"),
                                "data     " + data + (temporary ? " (temporary)" : ""),
                                "buckets  " + settings.get(BUCKETS),
                                "Ready."));
        if (untilEof) {
            System.in.transferTo(OutputStream.nullOutputStream());
        } else {
            new CountDownLatch(1).await();
        }
        return ExitCode.OK;
    }

    /** The user's variables override the first settings, but not those that make it one node that takes anybody. */
    private static Map<String, String> settings(GlobalOptions options, InetAddress address, DevPorts ports, Path data) {
        Map<String, String> settings = new HashMap<>();
        settings.put("SLUICE_CLUSTER_DATA_TABLETS", "1");
        settings.put("SLUICE_EDGE_CONNECTIONS_MAX", "1000");
        settings.put("SLUICE_HTTP_CONNECTIONS_MAX", "4000");
        settings.put(BUCKETS, LocalCluster.of(options).buckets().toString());
        settings.put("SLUICE_LOGGING_LEVEL", "warn");
        settings.put("SLUICE_STORAGE_BLOCK_CACHE_BYTES", "32MB");
        settings.put("SLUICE_STORAGE_WRITE_BUFFERS_BYTES_MAX", "16MB");
        settings.put(
                "SLUICE_TOPICS_ALLOWED_NETWORKS",
                "[" + LOOPBACK + (address.isLoopbackAddress() ? "" : ", " + PRIVATE_NETWORKS) + "]");

        settings.putAll(options.environment());
        settings.put("SLUICE_NODE_ID", "n1");
        settings.put("SLUICE_BIND_ADDRESS", "127.0.0.1");
        settings.put("SLUICE_ACCESS_MODE", "development");
        settings.put("SLUICE_CLUSTER_MEMBERS", ports.asMembers());
        settings.put("SLUICE_DATA_DIR", data.toString());
        return settings;
    }

    private static void startNode(
            Map<String, String> settings, List<InetAddress> addresses, Consumer<String> prepare, Runnable cleanUp)
            throws IOException {
        System.clearProperty("logback.configurationFile");
        try {
            Class.forName("io.sluice.node.app.DevNode")
                    .getMethod("start", Map.class, List.class, Consumer.class, Runnable.class)
                    .invoke(null, settings, addresses, prepare, cleanUp);
        } catch (InvocationTargetException e) {
            Throwables.throwIfUnchecked(e.getTargetException());
            throw new IOException("cannot start: " + e.getTargetException().getMessage(), e);
        } catch (ReflectiveOperationException e) {
            cleanUp.run();
            throw new IOException("start it by the launcher, with the options after the word: sluice dev OPTIONS", e);
        }
    }

    private static void apply(ResourceFile resources, String grpc, String credentials, GlobalOptions options) {
        try (SluiceClient client = SluiceClient.open(
                ClientConfig.of(List.of(grpc), Map.of()).with(AccessCredentials.parse(credentials)))) {
            resources.apply(client, options, false);
        }
    }

    private static void delete(Path directory) {
        try {
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException e) {
            System.err.println("sluice: cannot delete " + directory + ": " + e.getMessage());
        }
    }
}
