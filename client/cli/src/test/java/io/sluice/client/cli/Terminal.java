package io.sluice.client.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.sluice.client.fake.FakeCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Where tests type commands: a fake cluster of two nodes for each test, led by the first. For one thread. */
public final class Terminal implements BeforeEachCallback, AfterEachCallback {
    private @Nullable FakeCluster running;
    private final List<Server> servers = new ArrayList<>();

    /** What a command printed and how it ended. */
    public record Ended(int code, String out, String err) {
        public JsonNode json() throws IOException {
            return new ObjectMapper().readTree(out);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        FakeCluster cluster = FakeCluster.start(2);
        cluster.lead(cluster.node(1));
        running = cluster;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        cluster().close();
        servers.forEach(Server::shutdownNow);
    }

    public FakeCluster cluster() {
        return Objects.requireNonNull(running);
    }

    /** Runs a command of these words against the cluster, to its end. */
    public Ended run(String... words) {
        StringWriter out = new StringWriter();
        Ended ended = run(new PrintWriter(out, true), words);
        return new Ended(ended.code(), out.toString(), ended.err());
    }

    /** The same with this standard output. */
    public Ended run(PrintWriter out, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        if (!all.isEmpty() && !all.contains("--endpoints")) {
            all.add("--endpoints");
            all.add(String.join(",", cluster().addresses()));
        }
        StringWriter err = new StringWriter();
        int code = Main.run(Map.of(), out, new PrintWriter(err, true), all.toArray(new String[0]));
        return new Ended(code, "", err.toString());
    }

    /** An output that takes so many lines, and then fails as a full disk does. */
    public static PrintWriter fullAfter(int lines) {
        return new PrintWriter(
                new OutputStream() {
                    private int written;

                    @Override
                    public void write(int one) throws IOException {
                        if (written == lines) {
                            throw new IOException("No space left on device");
                        }
                        written += one == '\n' ? 1 : 0;
                    }
                },
                true,
                StandardCharsets.UTF_8);
    }

    /** Starts a node on loopback that has only these services, and returns its address. It ends with the test. */
    public String serve(BindableService... services) throws IOException {
        var builder = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        List.of(services).forEach(builder::addService);
        Server server = builder.build().start();
        servers.add(server);
        return "127.0.0.1:" + server.getPort();
    }
}
