package io.sluice.node.raft;

import io.sluice.node.model.Generation;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftParts;
import io.sluice.node.raft.api.TabletStore;
import io.sluice.node.raft.log.StoredLog;
import io.sluice.node.raft.ratis.VoteRecord;
import io.sluice.node.raft.ratis.VotersRecord;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LongSummaryStatistics;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Replaces a damaged, closed replica with a checkpoint of another node. The replica keeps its term and vote, and must
 * not come back with less than it has acknowledged, or it could elect a leader that lacks those entries. So either the
 * checkpoint is newer than all of them, or the replica's own log is whole and supplies the rest. The damaged files are
 * deleted last.
 */
public record ReplicaReplacement(RaftConfig config, RaftParts parts, ReplicaLifecycle lifecycle) {
    /**
     * The node to copy from.
     *
     * @param committedIndex if known, an entry that was proposed and committed after the replica was closed
     * @param configuration reads the node's last applied configuration, which no checkpoint contains
     */
    public record Source(NodeId node, OptionalLong committedIndex, Supplier<byte[]> configuration) {}

    /** Blocks. After a failure the replica is as before. */
    public void run(TabletId tablet, Source source) throws IOException {
        Path old = ReplicaFolders.damaged(config, tablet);
        Path fresh = ReplicaFolders.replacement(config, tablet);
        StoredLog log = new StoredLog(old.resolve(ReplicaFolders.LOG));
        long indexMin = source.committedIndex.isPresent() ? source.committedIndex.getAsLong() : firstIndex(tablet, log);
        requireRoom(old, fresh);
        StoreFiles.delete(fresh.resolve("state"));
        StoreFiles.delete(fresh.resolve(ReplicaFolders.LOG));
        StateDirectory state = StateDirectory.open(fresh.resolve("state"));
        Path newLog = Files.createDirectories(fresh.resolve(ReplicaFolders.LOG));
        // The empty folder stands for this node's own rows, of which none are used.
        parts.checkpoints().fetch(source.node, tablet, state.rows(), newLog, downloads(fresh));
        LogPosition position;
        try (TabletStore store = parts.stores().open(tablet, state.rows())) {
            position = store.read(view -> LogPosition.applied(parts.machines().apply(tablet), view));
        }
        if (position.index() < indexMin) {
            throw new IOException("the replica on " + source.node + " has not reached entry " + indexMin);
        }
        // A log without the checkpoint's last entry ends before it, or in entries that can never be committed.
        if (source.committedIndex.isEmpty() && contains(log, position)) {
            StoreFiles.copy(log.directory(), newLog);
        } else {
            Files.write(newLog.resolve(VotersRecord.FILE), source.configuration.get());
        }
        keepVote(log.directory(), newLog, position);
        state.markInstalled(position);
        StoreFiles.delete(downloads(fresh));
        StoreFiles.sync(fresh);
        open(tablet);
    }

    private void open(TabletId tablet) throws IOException {
        try {
            lifecycle.replace(tablet);
            parts.listener().installed(tablet);
        } catch (CompletionException e) {
            parts.fatal().accept(new IllegalStateException("tablet " + tablet + ": cannot open the new copy", e));
            throw e;
        }
    }

    private long firstIndex(TabletId tablet, StoredLog log) throws IOException {
        LongSummaryStatistics indexes = new LongSummaryStatistics();
        if (lifecycle.hasDamagedLog(tablet)
                || !log.read(false, entry -> indexes.accept(entry.index()))
                || indexes.getCount() == 0) {
            throw new IOException("its log may lack entries, so the other replicas must first elect a leader");
        }
        return indexes.getMin();
    }

    private static boolean contains(StoredLog log, LogPosition position) throws IOException {
        AtomicBoolean found = new AtomicBoolean();
        if (!log.read(false, entry -> found.compareAndSet(false, entry.equals(position)))) {
            throw new IOException("its log can no longer be read");
        }
        return found.get();
    }

    private static void keepVote(Path oldLog, Path newLog, LogPosition position) throws IOException {
        VoteRecord.repair(oldLog);
        long term = VoteRecord.term(oldLog.resolve(VoteRecord.FILE));
        if (Generation.of(term) != Generation.of(position.term())) {
            throw new IOException("the tablet was abandoned, and one of the two replicas is from before");
        }
        if (term < position.term()) {
            VoteRecord.write(newLog.resolve(VoteRecord.FILE), position.term());
        } else {
            Files.copy(
                    oldLog.resolve(VoteRecord.FILE),
                    newLog.resolve(VoteRecord.FILE),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private void requireRoom(Path old, Path fresh) throws IOException {
        long bytes = StoreFiles.bytes(old) - StoreFiles.bytes(Files.createDirectories(fresh));
        if (bytes + config.limits().freeBytesMin() > config.directory().toFile().getUsableSpace()) {
            throw new IOException("the disk has no room for a second copy of " + (bytes >> 20)
                    + " MiB; free some, or move the replica");
        }
    }

    private static Path downloads(Path fresh) {
        return fresh.resolve("downloads");
    }
}
