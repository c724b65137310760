package io.sluice.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.sluice.node.cluster.peer.FormerMembers;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.fixture.Ports;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.peer.v1.PeerServiceGrpc;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusRequest;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FormationTest {
    @TempDir
    private Path directory;

    /** The first node would found a cluster, the second one waits for it to do so. */
    @ParameterizedTest
    @CsvSource({"n1, n2", "n2, n1"})
    void aNodeThatHasLostItsDiskSaysSoAndWaits(String self, String other) throws Exception {
        Server running = serve(StatusResponse.newBuilder()
                .setNodeId(other)
                .setClusterId("c1")
                .setFormed(true)
                .addReplicas(ReplicaReport.getDefaultInstance())
                .build());
        Members members = members(self, other, running.getPort());
        try (PeerChannels channels = new PeerChannels(members, Optional.empty())) {
            Formation formation = formation(members, channels, directory);
            Thread starting = new Thread(() -> {
                try {
                    formation.await();
                } catch (InterruptedException ended) {
                    Thread.currentThread().interrupt();
                }
            });
            starting.start();

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> formation.obstacle().orElse("").contains("the cluster c1 runs on " + other));

            assertThat(formation.obstacle().orElseThrow())
                    .contains("mount it and start the node again")
                    .contains("sluice node replace");
            assertThat(formation.clusterId()).isEmpty();
            starting.interrupt();
            starting.join();
        } finally {
            running.shutdownNow();
        }
    }

    @Test
    void theFirstNodeOfAGrownClusterFoundsNoSecondOne() throws Exception {
        Server running = serve(StatusResponse.newBuilder()
                .setNodeId("n2")
                .setClusterId("c1")
                .setFormed(true)
                .build());
        NodeId self = new NodeId("n1");
        Members alone = new Members(self, List.of(new NodeAddress(self, "127.0.0.1", 1, 1, 1)));
        ExecutorService starting = Executors.newSingleThreadExecutor();
        try (PeerChannels channels = new PeerChannels(alone, Optional.empty())) {
            Formation formation = formation(alone, channels, directory);
            formation.calledBy(new NodeAddress(new NodeId("n2"), "127.0.0.1", 1, 1, running.getPort()));

            Future<String> formed = starting.submit(formation::await);

            await().until(() -> formation.obstacle().orElse("").contains("the cluster c1 runs on n2"));
            formed.cancel(true);

            Formation restarted = formation(alone, channels, directory);
            Future<String> formedLater = starting.submit(restarted::await);

            await().until(() -> restarted.obstacle().orElse("").contains("has called this node before"));
            assertThat(formedLater).isNotDone();
        } finally {
            starting.shutdownNow();
            running.shutdownNow();
        }
    }

    @Test
    void aFounderCountsNoNodeThatWasListedLater() {
        Formation.foundAlone(directory, new NodeId("n1"));

        assertThat(membersAfterStart(listing("n1", "n2", "n3"))).containsExactly("n1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachFoundingMemberCountsNoNodeThatWasListedLater(boolean founds) throws Exception {
        Members founding = founds ? listing("n1") : listing("n2", "n1");
        try (PeerChannels channels = new PeerChannels(founding, Optional.empty())) {
            Formation formation = formation(founding, channels, directory);
            if (!founds) {
                formation.formedBy("c1", founding.all());
            }
            formation.await();
            formation.noteJoined();
        }

        assertThat(membersAfterStart(founds ? listing("n1", "n2", "n3") : listing("n2", "n1", "n3")))
                .isEqualTo(founds ? List.of("n1") : List.of("n1", "n2"));
    }

    @Test
    void aDirectoryOfAnEarlierReleaseKeepsTheFoundersThatTheCatalogNames() throws IOException {
        Files.writeString(directory.resolve("identity.properties"), "cluster=c1\nnode=n1\nphase=JOINED\n");
        Members upgraded = listing("n1", "n2", "n3");
        List<NodeId> founders = upgraded.all().subList(0, 2);
        try (PeerChannels channels = new PeerChannels(upgraded, Optional.empty())) {
            formation(upgraded, channels, directory).noteFounders(founders);
        }

        assertThat(upgraded.all()).isEqualTo(founders);
        assertThat(membersAfterStart(listing("n1", "n2", "n3"))).containsExactly("n1", "n2");
    }

    /** The first is the node itself. */
    private static Members listing(String... nodes) {
        return new Members(
                new NodeId(nodes[0]),
                Stream.of(nodes)
                        .map(node -> new NodeAddress(new NodeId(node), "127.0.0.1", 1, 1, 1))
                        .toList());
    }

    private List<String> membersAfterStart(Members configured) {
        try (PeerChannels channels = new PeerChannels(configured, Optional.empty())) {
            var unused = formation(configured, channels, directory);
            return configured.all().stream().map(NodeId::value).toList();
        }
    }

    @Test
    void saysHowToMendADamagedIdentity() throws IOException {
        Files.createFile(directory.resolve("identity.properties"));
        Members members = members("n1", "n2", 1);

        try (PeerChannels channels = new PeerChannels(members, Optional.empty())) {
            assertThatThrownBy(() -> formation(members, channels, directory))
                    .hasMessageContaining("identity.properties is damaged")
                    .hasMessageContaining("phase=JOINED");
        }
    }

    private static Members members(String self, String other, int otherPort) {
        return new Members(
                new NodeId(self),
                List.of(
                        new NodeAddress(new NodeId(self), "127.0.0.1", 1, 1, 1),
                        new NodeAddress(new NodeId(other), "127.0.0.1", 1, 1, otherPort)));
    }

    private static Server serve(StatusResponse status) throws IOException {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new PeerServiceGrpc.PeerServiceImplBase() {
                    @Override
                    public void status(StatusRequest request, StreamObserver<StatusResponse> responses) {
                        responses.onNext(status);
                        responses.onCompleted();
                    }
                })
                .build()
                .start();
    }

    @Test
    void theFirstNodeOfAGrownClusterWaitsForPeersThatAreDown(@TempDir Path emptyDisk) {
        Members grown = members("n1", "n2", Ports.free());
        List<NodeAddress> configured = List.of(grown.address(grown.self()));
        Members before = new Members(grown.self(), configured);
        Members after = new Members(grown.self(), configured);
        ExecutorService starting = Executors.newSingleThreadExecutor();
        try (PeerChannels channels = new PeerChannels(after, Optional.empty())) {
            formation(before, channels, directory).adopt(Membership.of(1, grown.membership().members().stream()));

            Formation formation = formation(after, channels, emptyDisk);
            Future<String> formed = starting.submit(formation::await);

            await().until(() -> formation.obstacle().orElse("").contains("no answer from [n2]"));
            assertThat(formation.obstacle().orElseThrow()).contains("node.yaml.members");
            assertThat(formed).isNotDone();
        } finally {
            starting.shutdownNow();
        }
    }

    @Test
    void aGrownNodeThatCannotNoteItsPeersSaysSo() {
        Members grown = members("n1", "n2", 1);
        FormerMembers former = new FormerMembers(
                Optional.of(directory.resolve("missing/node.yaml")),
                new Members(grown.self(), List.of(grown.address(grown.self()))));

        former.note(grown.membership());

        assertThat(former.notice().orElseThrow()).contains("cluster.members names no other node");
    }

    private Formation formation(Members members, PeerChannels channels, Path data) {
        return new Formation(
                members, channels, data, new FormerMembers(Optional.of(directory.resolve("node.yaml")), members));
    }
}
