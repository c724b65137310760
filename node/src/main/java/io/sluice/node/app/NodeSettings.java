package io.sluice.node.app;

import io.sluice.node.api.access.CertificateScopes;
import io.sluice.node.api.access.Scope;
import io.sluice.node.app.config.EdgeSettings;
import io.sluice.node.app.config.MemberSettings;
import io.sluice.node.app.config.NodeConfig;
import io.sluice.node.app.config.RaftSettings;
import io.sluice.node.app.config.StorageSettings;
import io.sluice.node.app.config.TlsSettings;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.edge.AccessMode;
import io.sluice.node.edge.EdgeConfig;
import io.sluice.node.edge.queue.Pauses;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.raft.api.PeerTls;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftLimits;
import io.sluice.node.storage.rocks.StoreConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Translates the configuration file's settings into the settings of each layer. */
final class NodeSettings {
    private NodeSettings() {}

    static StoreConfig store(StorageSettings settings) {
        return new StoreConfig(
                settings.overlayBytesMax().bytes(),
                settings.blockCacheBytes().bytes(),
                settings.writeBuffersBytesMax().bytes(),
                settings.backgroundThreads(),
                settings.backgroundBytesPerSecond().bytes(),
                settings.spillThreads(),
                settings.openFilesMax());
    }

    static RaftConfig raft(
            NodeConfig config, String clusterId, Members members, Path directory, Optional<PeerTls> tls) {

        RaftSettings settings = config.raft();
        return new RaftConfig(
                config.nodeId(),
                clusterId,
                members::raftPeers,
                directory,
                settings.electionTimeoutMin(),
                settings.electionTimeoutMax(),
                new RaftLimits(
                        settings.waitingBytesMax().bytes(),
                        settings.entriesInFlightMax(),
                        settings.unansweredMax(),
                        settings.snapshotEntries(),
                        settings.snapshotLogBytes().bytes(),
                        settings.snapshotInterval(),
                        settings.logEntriesKept(),
                        settings.logBytesKept().bytes(),
                        settings.logBytesForFollowers().bytes(),
                        RaftLimits.defaults().followerSilentMax(),
                        settings.freeBytesMin().bytes(),
                        settings.replyThreads(),
                        settings.closeMax(),
                        RaftLimits.defaults().standstillMax()),
                tls);
    }

    static CertificateScopes scopes(TlsSettings settings) {
        return new CertificateScopes(settings.clientScopes().stream()
                .map(one -> new CertificateScopes.Entry(one.name(), new Scope(one.allow(), one.on())))
                .toList());
    }

    /** URL scheme of the HTTP port. */
    static String scheme(NodeConfig config) {
        return config.tls().servesClients() ? "https" : "http";
    }

    /** Which of AWS's 60-second waits, after a purge and after a deletion, are enforced. */
    static Pauses pauses(EdgeSettings settings, AccessMode access) {
        return new Pauses(isKept(settings.pauseAfterPurge(), access), isKept(settings.pauseAfterDeletion(), access));
    }

    private static boolean isKept(EdgeSettings.Pause pause, AccessMode access) {
        return switch (pause) {
            case AUTO -> access != AccessMode.DEVELOPMENT;
            case ALWAYS -> true;
            case NEVER -> false;
        };
    }

    static EdgeConfig edge(NodeConfig config, List<String> bindAddresses, ConnectionBudget connections) {
        EdgeSettings settings = config.edge();
        MemberSettings self = config.self();
        String own = scheme(config) + "://" + self.host() + ":" + self.httpPort();
        return new EdgeConfig(
                bindAddresses,
                self.grpcPort(),
                settings.publicUrl().isEmpty() ? own : settings.publicUrl(),
                settings.accountId(),
                settings.region(),
                settings.defaultDeadline(),
                settings.pollGrace(),
                settings.deadlineMax(),
                settings.messageBytesMax().bytesAsInt(),
                connections.grpc(settings.connectionsMax()),
                settings.callsPerConnectionMax(),
                settings.stopTime());
    }

    static Members members(NodeConfig config) {
        return new Members(config.nodeId(), addresses(config));
    }

    /** The nodes to add if they are no members. */
    static List<NodeAddress> membersToAdd(NodeConfig config) {
        return config.cluster().addListedMembers() ? addresses(config) : List.of();
    }

    private static List<NodeAddress> addresses(NodeConfig config) {
        return config.cluster().members().stream()
                .map(member -> new NodeAddress(
                        member.id(), member.host(), member.grpcPort(), member.httpPort(), member.peerPort()))
                .toList();
    }
}
