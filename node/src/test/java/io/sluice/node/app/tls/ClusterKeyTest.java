package io.sluice.node.app.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.net.InetAddresses;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.raft.api.PeerTls;
import io.sluice.node.raft.api.PlaintextWindow;
import io.sluice.node.raft.transport.PeerHandshakes;
import io.sluice.node.raft.transport.SharedPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with a derived key, and nodes without TLS, call each other over real sockets. */
final class ClusterKeyTest {
    private static final String HOST = "127.0.0.1";
    private static final String SECRET = "the secret that all nodes of this cluster share";

    private final AtomicLong nanos = new AtomicLong();
    private final PlaintextWindow window = new PlaintextWindow(nanos::get);
    private final List<Runnable> stops = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        stops.forEach(Runnable::run);
    }

    @Test
    void nodesWithTheSameSecretCallEachOtherWhateverEditorSavedIt() throws Exception {
        Server server = serve(Optional.of(key(SECRET + "\n").tls(window)));
        ClusterKey fromWindows = key(("\uFEFF" + SECRET + "\r\n").getBytes(StandardCharsets.UTF_16LE));

        assertThat(isServed(connect(server, Optional.of(fromWindows.tls(window)))))
                .isTrue();
        assertThat(fromWindows.mismatch()).isEmpty();
    }

    @Test
    void aCallerWithoutTlsIsRefused() throws Exception {
        Server server = serve(Optional.of(key(SECRET).tls(window)));

        assertThat(isServed(connect(server, Optional.empty()))).isFalse();
    }

    @Test
    void aCallerThatTrustsTheNodeButHasAnotherKeyIsRefused() throws Exception {
        PeerTls own = key(SECRET).tls(window);
        PeerTls caller = new PeerTls(key("another " + SECRET).tls(window).keys(), own.trust(), window);

        assertThat(isServed(connect(serve(Optional.of(own)), Optional.of(caller))))
                .isFalse();
    }

    @Test
    void aMemberWithAnotherSecretIsNamedForAWhileAndGetsNoPlaintext() throws Exception {
        window.open();
        Server server = serve(Optional.of(key("another " + SECRET).tls(window)));
        ClusterKey own = key(SECRET);

        assertThat(isServed(connect(server, Optional.of(own.tls(window))))).isFalse();
        assertThat(isServed(connect(server, Optional.of(own.tls(window))))).isFalse();

        assertThat(own.mismatch().orElseThrow()).contains(HOST + ":" + server.getPort(), "access.sealingFile");
        stop();
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        assertThat(own.mismatch()).isEmpty();
    }

    @Test
    void aMemberWithoutTlsIsCalledOnlyWhileTheWindowIsOpen() throws Exception {
        Server earlier = serve(Optional.empty());
        Optional<PeerTls> tls = Optional.of(key(SECRET).tls(window));
        assertThat(isServed(connect(earlier, tls))).isFalse();
        assertThat(isServed(connect(earlier, tls))).isFalse();

        window.open();
        await().atMost(Duration.ofSeconds(60)).until(() -> isServed(connect(earlier, tls)));

        window.close();
        assertThat(isServed(connect(earlier, tls))).isFalse();
    }

    @Test
    void closingTheWindowEndsOnlyTheConnectionsWithoutTls() throws Exception {
        window.open();
        Optional<PeerTls> tls = Optional.of(key(SECRET).tls(window));
        Server server = serve(tls);
        ManagedChannel earlier = connect(server, Optional.empty());
        ManagedChannel upgraded = connect(server, tls);
        assertThat(isServed(earlier)).isTrue();
        assertThat(isServed(upgraded)).isTrue();

        window.close();

        await().atMost(Duration.ofSeconds(60)).until(() -> earlier.getState(false) != ConnectivityState.READY);
        assertThat(isServed(earlier)).isFalse();
        assertThat(upgraded.getState(false)).isEqualTo(ConnectivityState.READY);
    }

    private ClusterKey key(String file) throws Exception {
        return key(file.getBytes(StandardCharsets.UTF_8));
    }

    private ClusterKey key(byte[] file) throws Exception {
        return new ClusterKey(
                SecretSeal.secretOfNodes(Files.write(directory.resolve("sealing.key"), file)), nanos::get);
    }

    private Server serve(Optional<PeerTls> tls) throws IOException {
        Server server = new SharedPort(tls)
                .addTo(NettyServerBuilder.forAddress(new InetSocketAddress(InetAddresses.forString(HOST), 0)))
                .addService(new HealthStatusManager().getHealthService())
                .build()
                .start();
        stops.add(server::shutdownNow);
        return server;
    }

    private ManagedChannel connect(Server server, Optional<PeerTls> tls) {
        ManagedChannel channel = PeerHandshakes.channel(HOST, server.getPort(), tls.map(PeerHandshakes::new))
                .build();
        stops.add(channel::shutdownNow);
        return channel;
    }

    private static boolean isServed(ManagedChannel channel) {
        try {
            var unused = HealthGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(60, TimeUnit.SECONDS)
                    .check(HealthCheckRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException refused) {
            return false;
        }
    }
}
