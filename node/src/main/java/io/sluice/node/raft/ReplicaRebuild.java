package io.sluice.node.raft;

import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.machine.Machine;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.api.RaftParts;
import io.sluice.node.raft.api.TabletStore;
import io.sluice.node.raft.log.LogReaders;
import io.sluice.node.raft.log.LoggedEntry;
import io.sluice.node.state.Tx;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the rows of a running replica with a checkpoint of another node. The replica's own log brings the checkpoint
 * to the very entry that the replica has applied, so log, vote and machine stay as they are, and Ratis sees nothing.
 */
record ReplicaRebuild(
        TabletId tablet,
        RaftParts parts,
        TabletStateMachine replica,
        ReplicaStore own,
        Installer installer,
        LogReaders readers) {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRebuild.class);
    private static final String READER = "(rebuild)";
    private static final int WAITS_MAX = 100;
    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Must run on the thread that fetches checkpoints. After a failure the old rows are still in use. */
    void run(NodeId from) throws IOException {
        if (installer.isInstalling()) {
            throw new IOException("a snapshot is being installed");
        }
        readers.needs(READER, replica.durable().index());
        try {
            Path rows = installer.download(from, own, replica.applied()).rows();
            LogPosition fetched = replay(rows);
            for (int waits = 0; replica.writtenIndex() < fetched.index(); waits++) {
                if (waits == WAITS_MAX) {
                    throw new IOException("this replica is behind " + from);
                }
                LockSupport.parkNanos(WAIT_NANOS);
            }
            StoreFiles.sync(rows); // now, or entries would wait for it
            own.exclusively(() -> swap(rows));
            LOG.info("rebuilt the replica tablet={} from={}", tablet, from);
        } finally {
            readers.needs(READER, Long.MAX_VALUE);
        }
    }

    private void swap(Path rows) throws IOException {
        StateDirectory folder = installer.opened();
        folder.sealIncoming(replay(rows));
        try {
            own.swap(() -> {
                folder.promote();
                return folder.rows();
            });
        } catch (IOException | RuntimeException e) {
            parts.fatal().accept(new IllegalStateException("tablet " + tablet + ": cannot open the rebuilt rows", e));
            throw e;
        }
    }

    /** Applies to the fetched rows what the replica has applied so far, and returns their position. */
    private LogPosition replay(Path rows) throws IOException {
        Machine machine = parts.machines().apply(tablet);
        try (TabletStore store = parts.stores().open(tablet, rows)) {
            LogPosition position = store.read(view -> {
                machine.open(view);
                return LogPosition.applied(machine, view);
            });
            for (long end = replica.writtenIndex(); position.index() < end; ) {
                LoggedEntry entry = entry(position.index() + 1);
                position = store.write(Optional.empty(), tx -> apply(machine, tx, entry));
            }
            store.flush();
            return position;
        }
    }

    private static LogPosition apply(Machine machine, Tx tx, LoggedEntry entry) {
        LogPosition at = entry.position();
        if (entry.data().size() == 0) {
            machine.skip(tx, at.term(), at.index());
        } else {
            machine.apply(tx, at.term(), at.index(), EntryCodec.decode(entry.data()));
        }
        return at;
    }

    private LoggedEntry entry(long index) throws IOException {
        RaftServer.Division division = replica.division();
        LogEntryProto entry = division == null ? null : division.getRaftLog().get(index);
        if (entry == null) {
            throw new IOException("the log no longer has entry " + index);
        }
        return LoggedEntry.of(entry);
    }
}
