package io.sluice.node.app;

import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.app.config.NodeConfig;
import io.sluice.node.app.tls.ClusterKey;
import io.sluice.node.app.tls.PlaintextUpgrade;
import io.sluice.node.app.tls.TlsException;
import io.sluice.node.cluster.peer.FormerMembers;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.MembersFile;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.edge.keys.SecretFiles;
import io.sluice.node.model.Format;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.PeerTls;
import io.sluice.node.raft.api.PlaintextWindow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How this node and the others prove themselves to each other: by the certificates of an authority if one is
 * configured, and otherwise, wherever callers need keys, by a key that they derive from their sealing file.
 *
 * @param tls empty only in development mode
 * @param upgrade likewise
 */
record PeerSetup(Optional<PeerTls> tls, Optional<PlaintextUpgrade> upgrade) {
    private static final Logger LOG = LoggerFactory.getLogger(PeerSetup.class);

    private static final long ASK_MILLIS = 2_000;

    /** Creates the sealing file of a single node. */
    static PeerSetup of(
            NodeConfig config,
            Members members,
            FormerMembers formerMembers,
            Optional<PeerTls> ofAuthority,
            Readiness readiness)
            throws StartException {
        if (!AccessSetup.needsKeys(config)) {
            return new PeerSetup(ofAuthority, Optional.empty());
        }
        Path file = AccessSetup.sealingFile(config).orElseThrow();
        try {
            boolean hasOthers = hasOthers(config, formerMembers);
            if (hasOthers) {
                requireSharedFile(config);
            }
            if (config.access().sealingFile().isEmpty()) {
                SecretFiles.createIfMissing(file, "", new SecureRandom());
            }
            byte[] secret = SecretSeal.secretOfNodes(file);
            PlaintextWindow window = new PlaintextWindow(System::nanoTime);
            PlaintextUpgrade upgrade = new PlaintextUpgrade(config.dataDir(), hasOthers, window);
            if (ofAuthority.isPresent()) {
                // These never use the window. It is closed for good all the same, in case the authority is given up.
                return new PeerSetup(ofAuthority, Optional.of(upgrade));
            }
            ClusterKey key = new ClusterKey(secret, System::nanoTime);
            if (!upgrade.isDone()) {
                requireSameKey(members, key, window);
                LOG.warn("until 'sluice cluster finalize', the ports between nodes are open while a member is down"
                        + " or runs an earlier release");
            }
            readiness.note(key::mismatch);
            readiness.note(upgrade::notice);
            return new PeerSetup(Optional.of(key.tls(window)), Optional.of(upgrade));
        } catch (IOException | TlsException e) {
            throw new StartException(ExitCode.UNAVAILABLE, "access.sealingFile: " + e.getMessage(), e);
        } catch (IllegalStateException | UncheckedIOException damaged) {
            throw new StartException(ExitCode.DATA_DIR, String.valueOf(damaged.getMessage()), damaged);
        }
    }

    private static boolean hasOthers(NodeConfig config, FormerMembers formerMembers) {
        return config.cluster().members().size() > 1
                || formerMembers.read().size() > 1
                || MembersFile.read(config.dataDir())
                        .filter(stored -> stored.members().size() > 1)
                        .isPresent();
    }

    /** Refuses a node with access keys that has other members and no sealing file. */
    static void requireSealingFile(NodeConfig config, FormerMembers formerMembers) throws StartException {
        if (hasOthers(config, formerMembers)) {
            requireSharedFile(config);
        }
    }

    private static void requireSharedFile(NodeConfig config) throws StartException {
        if (config.access().sealingFile().isEmpty()
                && AccessSetup.sealingFile(config).filter(Files::notExists).isPresent()) {
            throw new StartException(
                    ExitCode.CONFIG,
                    "the nodes of a cluster with access keys share a secret file: name it in access.sealingFile. Copy"
                            + " it from another node, where it is that setting or sealing.key in the data directory."
                            + " If no node has one, create it once: (umask 077; openssl rand -base64 32 > sealing.key)",
                    null);
        }
    }

    /**
     * Ends an upgrade at its second node if that has another secret than the first. Both would work through the nodes
     * of the earlier release, and the cluster would fall apart when the last of those is upgraded.
     */
    private static void requireSameKey(Members members, ClusterKey key, PlaintextWindow window) throws StartException {
        try (PeerChannels channels = new PeerChannels(members, Optional.of(key.tls(window)))) {
            members.others().stream()
                    .map(node -> channels.to(node).status(ASK_MILLIS).handle((status, failure) -> node))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        Optional<String> mismatch = key.mismatch();
        if (mismatch.isPresent()) {
            throw new StartException(ExitCode.CONFIG, mismatch.get(), null);
        }
    }

    void followUpgrade(ReplicationServices.Running running) {
        upgrade.filter(begun -> !begun.isDone())
                .ifPresent(begun -> running.tasks()
                        .until(
                                begun::isDone,
                                PlaintextUpgrade.ROUND_MILLIS,
                                "plaintext-upgrade",
                                () -> round(begun, running)));
    }

    private static void round(PlaintextUpgrade upgrade, ReplicationServices.Running running) {
        var statuses = running.statusPoll().latest();
        try {
            upgrade.round(
                    running.router().format(TabletId.CATALOG) >= Format.AUTHENTICATED_PEERS,
                    running.members().all().stream()
                            .map(statuses::get)
                            .allMatch(status -> status != null && status.getFormat() >= Format.AUTHENTICATED_PEERS));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
