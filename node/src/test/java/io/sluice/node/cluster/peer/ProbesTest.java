package io.sluice.node.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.transport.RaftConnections;
import io.sluice.node.raft.transport.TransportThreads;
import io.sluice.peer.v1.PeerServiceGrpc;
import io.sluice.peer.v1.StatusRequest;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProbesTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final NodeId OTHER = new NodeId("n2");

    private final AtomicBoolean refusesNewConnections = new AtomicBoolean();

    @Test
    void aNewConnectionShowsAFirewallThatLetsTheOldOnePass(@TempDir Path folder) throws IOException {
        Server other = serveBehindFirewall();
        Members members = new Members(
                SELF,
                List.of(
                        new NodeAddress(SELF, "127.0.0.1", 1, 1, 1),
                        new NodeAddress(OTHER, "127.0.0.1", 1, 1, other.getPort())));
        RaftConfig config = RaftConfig.of(SELF, "test", new TreeMap<>(Map.of(SELF, "127.0.0.1:1")), folder);
        try (TransportThreads threads = new TransportThreads();
                RaftConnections raft = new RaftConnections(config, threads);
                Probes probes = new Probes(members, new PeerChannels(members, Optional.empty()), raft)) {
            // The first connection of a JVM can take longer than a probe may.
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> probes.probe(OTHER, Set.of()).join() == Probes.Outcome.ANSWERED);
            refusesNewConnections.set(true);
            assertThat(probes.probe(OTHER, Set.of()).join()).isEqualTo(Probes.Outcome.ANSWERED);

            probes.disconnect(OTHER);

            assertThat(probes.probe(OTHER, Set.of()).join()).isEqualTo(Probes.Outcome.CALL_FAILED);
        } finally {
            other.shutdownNow();
        }
    }

    private Server serveBehindFirewall() throws IOException {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes connection) {
                        if (refusesNewConnections.get()) {
                            throw new IllegalStateException("the firewall refuses new connections");
                        }
                        return connection;
                    }
                })
                .addService(new PeerServiceGrpc.PeerServiceImplBase() {
                    @Override
                    public void status(StatusRequest request, StreamObserver<StatusResponse> response) {
                        response.onNext(StatusResponse.getDefaultInstance());
                        response.onCompleted();
                    }
                })
                .build()
                .start();
    }
}
