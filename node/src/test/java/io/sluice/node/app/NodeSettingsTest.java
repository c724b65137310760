package io.sluice.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.app.config.ConfigLoader;
import io.sluice.node.app.config.MemberSettings;
import io.sluice.node.app.config.NodeConfig;
import io.sluice.node.app.config.ProviderSettings;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.edge.AccessMode;
import io.sluice.node.edge.EdgeConfig;
import io.sluice.node.edge.queue.Pauses;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftLimits;
import io.sluice.node.raft.api.RaftPeers;
import io.sluice.node.storage.rocks.StoreConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSettingsTest {
    private final NodeConfig defaults = NodeConfig.defaults();

    @ParameterizedTest
    @CsvSource({"AUTO, DEVELOPMENT, true", "AUTO, KEYS, false", "ALWAYS, KEYS, true", "NEVER, DEVELOPMENT, false"})
    void messagesAreCapturedOnlyInDevelopmentModeOrOnRequest(
            ProviderSettings.Capture setting, AccessMode access, boolean captures) {
        assertThat(ProviderSetup.captures(setting, access)).isEqualTo(captures);
    }

    @Test
    void theDefaultsOfTheFileAreThoseOfTheFloors() {
        StoreConfig store = NodeSettings.store(defaults.storage());
        assertThat(store)
                .usingRecursiveComparison()
                .ignoringFields("blockCacheBytes")
                .isEqualTo(StoreConfig.defaults());
        assertThat(store.blockCacheBytes())
                .as("follows the heap")
                .isBetween(
                        StoreConfig.defaults().blockCacheBytes(),
                        Runtime.getRuntime().maxMemory());
        assertThat(raft().limits()).isEqualTo(RaftLimits.defaults());
        assertThat(NodeSettings.edge(defaults, List.of(defaults.bindAddress()), new ConnectionBudget(65_536)))
                .isEqualTo(EdgeConfig.listening("127.0.0.1", 4565, "http://127.0.0.1:4566"));
    }

    @Test
    void pausesOfAwsAreKeptWhereAccessKeysAreNeededUnlessItIsSaidOtherwise() {
        assertThat(NodeSettings.pauses(defaults.edge(), AccessMode.KEYS)).isEqualTo(Pauses.KEPT);
        assertThat(NodeSettings.pauses(defaults.edge(), AccessMode.DEVELOPMENT)).isEqualTo(new Pauses(false, false));
        assertThat(pauses("PURGE", "always", AccessMode.DEVELOPMENT)).isEqualTo(new Pauses(true, false));
        assertThat(pauses("DELETION", "never", AccessMode.KEYS)).isEqualTo(new Pauses(true, false));
    }

    private static Pauses pauses(String after, String value, AccessMode access) {
        NodeConfig config = new ConfigLoader(Map.of("SLUICE_EDGE_PAUSE_AFTER_" + after, value)).load(Optional.empty());
        return NodeSettings.pauses(config.edge(), access);
    }

    @Test
    void everyMemberIsAPeerAtItsPeerPort() {
        assertThat(raft().peers().get().addresses())
                .isEqualTo(Map.of(
                        new PeerId(new NodeId("n1"), ""), new RaftPeers.Address("127.0.0.1", 4567),
                        new PeerId(new NodeId("n2"), ""), new RaftPeers.Address("127.0.0.1", 4577),
                        new PeerId(new NodeId("n3"), ""), new RaftPeers.Address("127.0.0.1", 4587)));
    }

    private RaftConfig raft() {
        Members members = new Members(
                defaults.nodeId(),
                defaults.cluster().members().stream()
                        .map(NodeSettingsTest::address)
                        .toList());
        return NodeSettings.raft(defaults, "c", members, Path.of("raft"), Optional.empty());
    }

    private static NodeAddress address(MemberSettings member) {
        return new NodeAddress(member.id(), member.host(), member.grpcPort(), member.httpPort(), member.peerPort());
    }

    @Test
    void connectionsLeaveFilesToTheStorage() {
        ConnectionBudget few = new ConnectionBudget(4_096);
        ConnectionBudget many = new ConnectionBudget(20_000);

        assertThat(few.grpc(10_000) + few.http(16_384)).isEqualTo(2_048);
        assertThat(many.grpc(10_000) + many.http(16_384)).isEqualTo(15_000);
        assertThat(many.grpc(100)).isEqualTo(100);
    }
}
