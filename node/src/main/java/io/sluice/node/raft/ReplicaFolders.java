package io.sluice.node.raft;

import io.sluice.node.model.Limits;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftPeers;
import io.sluice.node.raft.ratis.GroupIds;
import io.sluice.node.raft.ratis.VoteRecord;
import io.sluice.node.raft.ratis.VotersRecord;
import io.sluice.node.storage.file.SmallFile;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
    static void repairAll(RaftConfig config, PlacedVoters placed) throws IOException {
        StoreFiles.delete(trash(config));
        // Each start tries a damaged replica again: it may be the last one, or an operator has mended it.
        for (int number = 0; number < Limits.TABLETS_MAX; number++) {
            bringBack(config, new TabletId(number));
            StoreFiles.delete(replacement(config, new TabletId(number)));
        }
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
            restoreVote(config, tablet);
            VoteRecord.repair(log);
            VotersRecord.discardIfUnreadable(log);
            VotersRecord.discardFirstMembers(log);
            List<PeerId> voters = placed.find(tablet).orElse(peers.voters());
            // A joining replica learns its voters from the leader, and must not count itself among them before.
            if (voters.contains(peers.self())) {
                VotersRecord.repair(log, groups.group(tablet, voters));
            }
        }
    }

    /** Hides a closed replica from Ratis. Its files stay until a copy has replaced them. */
    static void setAside(RaftConfig config, TabletId tablet) throws IOException {
        move(folder(config, tablet), damaged(config, tablet));
    }

    /** Undoes {@link #setAside}, unless the replica has been replaced. */
    static void bringBack(RaftConfig config, TabletId tablet) throws IOException {
        if (Files.exists(damaged(config, tablet)) && !Files.exists(folder(config, tablet))) {
            move(damaged(config, tablet), folder(config, tablet));
        }
        StoreFiles.delete(damaged(config, tablet));
    }

    static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        SmallFile.syncFolderOf(to);
    }

    static Path damaged(RaftConfig config, TabletId tablet) {
        return config.directory().resolve(tablet + ".damaged");
    }

    /** Where the copy that replaces a damaged replica is put together. */
    static Path replacement(RaftConfig config, TabletId tablet) {
        return config.directory().resolve(tablet + ".replacement");
    }

    /** Fsyncs the folder of a new replica, so that a replica recorded in the catalog survives a power failure. */
    static void sync(RaftConfig config, TabletId tablet) throws IOException {
        Path folder = folder(config, tablet);
        SmallFile.sync(folder.resolve(LOG));
        SmallFile.sync(folder);
        SmallFile.sync(config.directory());
    }

    /** Deletes a closed replica but for its term and vote, without which the next one would follow a deposed leader. */
    static void delete(RaftConfig config, TabletId tablet) throws IOException {
        bringBack(config, tablet);
        StoreFiles.delete(replacement(config, tablet));
        Path vote = folder(config, tablet).resolve(LOG).resolve(VoteRecord.FILE);
        if (Files.exists(vote)) {
            VoteRecord.repair(folder(config, tablet).resolve(LOG));
            SmallFile.write(tombstone(config, tablet), Files.readAllBytes(vote));
        }
        StoreFiles.delete(trash(config));
        if (Files.exists(folder(config, tablet))) {
            Files.move(folder(config, tablet), trash(config), StandardCopyOption.ATOMIC_MOVE);
            SmallFile.sync(config.directory());
            StoreFiles.delete(trash(config));
        }
    }

    /** Has the next replica begin in this term at least. */
    static void raiseTombstone(RaftConfig config, TabletId tablet, long term) throws IOException {
        Path tombstone = tombstone(config, tablet);
        if (!Files.exists(tombstone) || VoteRecord.term(tombstone) < term) {
            VoteRecord.write(tombstone, term);
        }
    }

    /** Gives a new replica the term and vote of the one that was deleted here. */
    static void restoreVote(RaftConfig config, TabletId tablet) throws IOException {
        Path log = folder(config, tablet).resolve(LOG);
        if (Files.exists(tombstone(config, tablet))) {
            if (!Files.exists(log.resolve(VoteRecord.FILE))) {
                SmallFile.write(
                        Files.createDirectories(log).resolve(VoteRecord.FILE),
                        Files.readAllBytes(tombstone(config, tablet)));
            }
            sync(config, tablet);
            Files.delete(tombstone(config, tablet));
        }
    }

    static Path folder(RaftConfig config, TabletId tablet) {
        return config.directory()
                .resolve(new GroupIds(config.clusterId()).of(tablet).getUuid().toString());
    }

    private static Path tombstone(RaftConfig config, TabletId tablet) {
        return config.directory().resolve(tablet + ".tombstone");
    }

    private static Path trash(RaftConfig config) {
        return config.directory().resolve("deleted");
    }
}
