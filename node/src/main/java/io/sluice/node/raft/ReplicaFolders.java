package io.sluice.node.raft;

import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftPeers;
import io.sluice.node.raft.ratis.GroupIds;
import io.sluice.node.raft.ratis.VoteRecord;
import io.sluice.node.raft.ratis.VotersRecord;
import io.sluice.node.storage.file.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;

/**
 * The folders of this node's replicas. Ratis starts every replica whose folder exists, even if its creation was
 * interrupted or a full disk has emptied its metadata files. This class repairs those first.
 */
final class ReplicaFolders {
    private static final Pattern GROUP = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    static final String LOG = "current";

    private ReplicaFolders() {}

    /** Repairs all replicas of a node. Must be called before the RaftServer starts. */
    static void repairAll(RaftConfig config) throws IOException {
        GroupIds groups = new GroupIds(config.clusterId());
        RaftPeers peers = config.peers().get();
        List<Path> folders;
        try (Stream<Path> entries = Files.list(config.directory())) {
            folders = entries.filter(entry ->
                            GROUP.matcher(entry.getFileName().toString()).matches())
                    .toList();
        }
        for (Path folder : folders) {
            UUID group = UUID.fromString(folder.getFileName().toString());
            TabletId tablet = groups.tabletOf(RaftGroupId.valueOf(group));
            Path log = Files.createDirectories(folder.resolve(LOG));
            VoteRecord.repair(log);
            // A joining replica learns its voters from the leader, and must not count itself among them before.
            if (peers.voters().contains(peers.self())) {
                VotersRecord.repair(log, groups.group(tablet, peers.voters(), peers));
            }
        }
    }

    /** Fsyncs the folder of a new replica, so that a replica recorded in the catalog survives a power failure. */
    static void sync(RaftConfig config, TabletId tablet) throws IOException {
        Path folder = config.directory()
                .resolve(new GroupIds(config.clusterId()).of(tablet).getUuid().toString());
        SmallFile.sync(folder.resolve(LOG));
        SmallFile.sync(folder);
        SmallFile.sync(config.directory());
    }
}
