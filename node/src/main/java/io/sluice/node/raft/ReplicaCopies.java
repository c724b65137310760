package io.sluice.node.raft;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.CheckpointSource;
import io.sluice.node.raft.api.CopyReader;
import io.sluice.node.raft.api.FileVerdict;
import io.sluice.node.raft.log.LogRepair;
import io.sluice.node.raft.log.LoggedEntry;
import io.sluice.node.raft.ratis.VotersRecord;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;

/**
 * Copies the rows and logs of running replicas for followers, comparisons and backups. All methods block, and throw
 * {@link IOException} if this node has no such replica.
 */
public final class ReplicaCopies {
    /** Checkpoints served to followers at the same time; each keeps old files on disk. */
    private static final int CHECKPOINTS_MAX = 4;

    private static final int READ_BYTES = 1 << 20;
    private static final int READ_ENTRIES_MAX = 10_000;

    private final Function<TabletId, Optional<HostedTablet>> hosted;
    private final Semaphore checkpoints = new Semaphore(CHECKPOINTS_MAX);
    private final Semaphore reads = new Semaphore(1);

    ReplicaCopies(Function<TabletId, Optional<HostedTablet>> hosted) {
        this.hosted = hosted;
    }

    /** Creates a checkpoint for a follower, which exists until {@code use} returns. */
    public <R> R withCheckpoint(TabletId tablet, CheckpointSource.Use<R> use) throws IOException {
        HostedTablet found = find(tablet);
        if (!checkpoints.tryAcquire()) {
            throw new IOException("this node already serves " + CHECKPOINTS_MAX + " snapshots");
        }
        try {
            return found.giveCheckpoint(use);
        } finally {
            checkpoints.release();
        }
    }

    /** Reads a copy of the rows, so that a long read does not delay applying. One read at a time. */
    public <R> R readCopy(TabletId tablet, CopyReader<R> read) throws IOException {
        HostedTablet found = findWithSpace(tablet);
        if (!reads.tryAcquire()) {
            throw new IOException("this node is already reading a copy of the rows");
        }
        try {
            return found.readCopy(read);
        } finally {
            reads.release();
        }
    }

    /** Creates a checkpoint for a check of its files, also on a low disk. It exists until {@code use} returns. */
    public <R> R inspectCheckpoint(TabletId tablet, CheckpointSource.Use<R> use) throws IOException {
        return find(tablet).withCheckpoint(use);
    }

    /** Reads the files of a replica's log, and takes the next step towards purging a damaged one. */
    public FileVerdict verifyLog(TabletId tablet) throws IOException {
        HostedTablet found = find(tablet);
        TabletStateMachine machine = found.stateMachine();
        return new LogRepair(running(found), found.retention())
                .step(machine.applied().index(), machine.durable().index());
    }

    /**
     * Creates a checkpoint that the caller must delete, and keeps the log after it for a reader.
     *
     * @param target a new directory, which should be on the file system of the rows
     * @return an index that the checkpoint has reached
     */
    public long checkpoint(TabletId tablet, Path target, String reader) throws IOException {
        HostedTablet found = findWithSpace(tablet);
        found.retention().readers().needs(reader, found.stateMachine().applied().index() + 1);
        return found.withCheckpoint((directory, position) -> {
            StoreFiles.copy(directory, target);
            return position.index();
        });
    }

    /**
     * Reads about a megabyte of applied entries, and keeps the log from there for this reader. Empty if the log begins
     * later. {@code unapplied} reads on to the end of the log, and keeps nothing.
     */
    public Optional<List<LoggedEntry>> readLog(TabletId tablet, long from, boolean unapplied, String reader)
            throws IOException {
        HostedTablet found = find(tablet);
        RaftServer.Division division = running(found);
        if (!unapplied) {
            found.retention().readers().needs(reader, from);
        }
        long last = unapplied
                ? division.getRaftLog().getFlushIndex()
                : found.stateMachine().applied().index();
        List<LoggedEntry> entries = new ArrayList<>();
        int bytes = 0;
        for (long index = from; index <= last && bytes < READ_BYTES && entries.size() < READ_ENTRIES_MAX; index++) {
            LogEntryProto entry = division.getRaftLog().get(index);
            if (entry == null) {
                found.retention().readers().needs(reader, Long.MAX_VALUE);
                return Optional.empty();
            }
            entries.add(LoggedEntry.of(entry));
            bytes += entry.getSerializedSize();
        }
        return Optional.of(entries);
    }

    /** Keeps the log from an index on for a reader that may come here when its node fails or gives the tablet away. */
    public void keepLog(TabletId tablet, long from, String reader) {
        hosted.apply(tablet).ifPresent(found -> found.retention().readers().needs(reader, from));
    }

    /** The last configuration that a replica has applied, as Ratis stores it. */
    public byte[] configuration(TabletId tablet) throws IOException {
        return Files.readAllBytes(VotersRecord.file(running(find(tablet))));
    }

    /** Replaces the rows of a replica with a copy of another node's while it serves. Does not block. */
    public CompletableFuture<Void> rebuild(TabletId tablet, NodeId from) {
        try {
            return findWithSpace(tablet).rebuild(from);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** A checkpoint first flushes the write buffer. */
    private HostedTablet findWithSpace(TabletId tablet) throws IOException {
        HostedTablet found = find(tablet);
        if (found.diskLow()) {
            throw new IOException("the disk is nearly full");
        }
        return found;
    }

    private static RaftServer.Division running(HostedTablet replica) throws IOException {
        RaftServer.Division division = replica.stateMachine().division();
        if (division == null) {
            throw new IOException("the replica of " + replica.tablet() + " is not running");
        }
        return division;
    }

    private HostedTablet find(TabletId tablet) throws IOException {
        return hosted.apply(tablet).orElseThrow(() -> new IOException("this node holds no replica of " + tablet));
    }
}
