package io.sluice.node.raft;

import io.sluice.node.machine.Machine;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.CheckpointSource;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.api.RaftParts;
import io.sluice.node.raft.api.TabletStore;
import io.sluice.node.raft.ratis.RaftTransport;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.NotificationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches and serves checkpoints of one replica. Ratis requests one fetch at a time. */
final class Installer {
    private static final Logger LOG = LoggerFactory.getLogger(Installer.class);

    /** Delay after a failed fetch, because the leader requests the next one immediately. */
    private static final long RETRY_MILLIS = 1_000;

    private static final long UNCLAIMED_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private static final long DOWNLOADS_KEPT_NANOS = TimeUnit.HOURS.toNanos(1);

    private final TabletId tablet;
    private final RaftParts parts;
    private final Executor fetching;
    private final AtomicLong outgoing = new AtomicLong();
    private volatile @Nullable StateDirectory folder;
    private volatile boolean sealed;

    private volatile long sealedNanos;
    private volatile LogPosition sealedPosition = LogPosition.START;

    /** The first entry in the log of the leader that asked for the latest fetch. */
    private volatile TermIndex leadersFirst = TermIndex.INITIAL_VALUE;

    private volatile boolean installing;
    private boolean closed;
    private @Nullable Thread downloading;
    private volatile long downloadedNanos = System.nanoTime();

    Installer(TabletId tablet, RaftParts parts, Executor fetching) {
        this.tablet = tablet;
        this.parts = parts;
        this.fetching = fetching;
    }

    StateDirectory openFolder(Path path) throws IOException {
        StateDirectory opened = StateDirectory.open(path);
        folder = opened;
        return opened;
    }

    /** Fetches a checkpoint from the leader; completes when it is ready for {@link #promote}. */
    CompletableFuture<TermIndex> fetch(
            RaftPeerProto leader, TermIndex leadersFirst, ReplicaStore own, Supplier<LogPosition> applied) {
        this.leadersFirst = leadersFirst;
        NodeId from = PeerId.parse(leader.getId().toStringUtf8()).node();
        installing = true;
        return CompletableFuture.supplyAsync(
                        () -> fetchNow(from, own, applied.get()).termIndex(), fetching)
                .exceptionallyCompose(thrown -> failedLater(from, thrown));
    }

    private LogPosition fetchNow(NodeId from, ReplicaStore own, LogPosition applied) {
        try {
            sealed = false;
            LogPosition position = download(from, own, applied).position();
            if (position.index() < applied.index()) {
                throw tooOld(from, position, "this replica has applied " + applied);
            }
            opened().sealIncoming(position);
            sealedPosition = position;
            sealedNanos = System.nanoTime();
            sealed = true;
            LOG.info("fetched a snapshot tablet={} from={} position={}", tablet, from, position);
            return position;
        } catch (IOException e) {
            throw new CompletionException(e);
        } catch (RuntimeException e) {

            // Every further checkpoint would have that format, too.
            LaterFormatException.in(e)
                    .ifPresent(later -> parts.fatal()
                            .accept(new IllegalStateException(
                                    "tablet " + tablet + ": cannot install a snapshot: " + later.getMessage(), e)));
            throw e;
        }
    }

    /** Copies another node's rows beside the own ones. For the fetching thread. */
    Download download(NodeId from, ReplicaStore own, LogPosition applied) throws IOException {
        beginDownload();
        try {
            return copy(from, own, applied);
        } finally {
            endDownload();
        }
    }

    private synchronized void beginDownload() throws IOException {
        if (closed) {
            throw new IOException("the replica of " + tablet + " is closed");
        }
        downloading = Thread.currentThread();
    }

    private synchronized void endDownload() {
        downloading = null;
        notifyAll();
    }

    /** Ends a running download, so that the folder can be deleted. Blocks. */
    synchronized void close() {
        closed = true;
        try {
            while (downloading != null) {
                downloading.interrupt();
                wait(RETRY_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Download copy(NodeId from, ReplicaStore own, LogPosition applied) throws IOException {
        Path into = opened().newIncoming();
        Path downloads = opened().downloads();
        LOG.info("fetching a snapshot tablet={} from={} applied={}", tablet, from, applied);
        try {
            LogPosition promised = withCheckpoint(
                    own,
                    () -> applied,
                    (directory, atLeast) -> parts.checkpoints().fetch(from, tablet, into, directory, downloads));
            LogPosition position = read(into);
            if (position.index() < promised.index()) {
                throw tooOld(from, position, "announced was " + promised);
            }
            return new Download(into, position);
        } finally {
            downloadedNanos = System.nanoTime();
        }
    }

    record Download(Path rows, LogPosition position) {}

    private IOException tooOld(NodeId from, LogPosition position, String expected) {
        return new IOException(
                "the snapshot of " + tablet + " from " + from + " is too old: it is at " + position + ", " + expected);
    }

    /** Runs an action on the fetching thread, so that no fetch runs meanwhile. */
    CompletableFuture<Void> betweenFetches(ReplicaStore.Action action) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        action.run();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                fetching);
    }

    /** A replica may catch up from the log after all, and never resume its fetch. */
    void discardAbandonedDownloads() throws IOException {
        if (!installing
                && System.nanoTime() - downloadedNanos > DOWNLOADS_KEPT_NANOS
                && Files.exists(opened().downloads())) {
            long queuedNanos = System.nanoTime();
            downloadedNanos = queuedNanos;
            var unused = betweenFetches(() -> {
                if (downloadedNanos == queuedNanos && !sealed) {
                    opened().discardIncoming();
                }
            });
        }
    }

    /** Reads the position from the fetched rows, which also proves that they can be opened. */
    private LogPosition read(Path into) throws IOException {
        Machine machine = parts.machines().apply(tablet);
        try (TabletStore store = parts.stores().open(tablet, into)) {
            return store.read(view -> LogPosition.applied(machine, view));
        }
    }

    private CompletableFuture<TermIndex> failedLater(NodeId from, Throwable thrown) {
        LOG.warn("cannot fetch a snapshot, will retry tablet={} from={}", tablet, from, thrown);
        Executor later = CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS, fetching);
        return CompletableFuture.supplyAsync(
                () -> {
                    installing = false;
                    throw new CompletionException(thrown);
                },
                later);
    }

    /**
     * Ratis keeps a log that goes beyond the snapshot, even if it has other entries than the snapshot's leader. As a
     * leader this replica would pass them on. Once the log ends before the snapshot, Ratis purges it whole. Blocks.
     */
    void truncateConflict(RaftLog log) {
        LogPosition snapshot = sealedPosition;
        TermIndex own = sealed ? log.getTermIndex(snapshot.index()) : null;
        if (own != null && own.getTerm() != snapshot.term()) {
            log.truncate(snapshot.index()).join();
        }
    }

    /**
     * Makes a fetched checkpoint the current state. Returns the directory of the rows to open, which is the old one if
     * nothing was fetched.
     */
    Path promote() throws IOException {
        if (sealed) {
            sealed = false;
            opened().promote();
        }
        installing = false;
        return opened().rows();
    }

    /** Whether a checkpoint is being fetched or installed, so that nothing can be applied. */
    boolean isInstalling() {
        return installing;
    }

    /** Creates a checkpoint, passes it to {@code use}, and deletes it. */
    <R> R withCheckpoint(ReplicaStore replicaStore, Supplier<LogPosition> applied, CheckpointSource.Use<R> use)
            throws IOException {
        Path directory = opened().newOutgoing(outgoing.incrementAndGet());
        try {
            LogPosition atLeast = applied.get();
            checkpoint(replicaStore, directory);
            return use.use(directory, atLeast);
        } finally {
            StoreFiles.delete(directory);
        }
    }

    /** A fetch begins with a checkpoint of the replica's own rows, so their damage would fail every fetch. */
    private void checkpoint(ReplicaStore replicaStore, Path directory) throws IOException {
        try {
            replicaStore.checkpoint(directory);
        } catch (StoreFailure e) {
            if (StoreFailure.isDamage(e)) {
                parts.fatal().accept(e);
            }
            throw e;
        }
    }

    StateDirectory opened() throws IOException {
        StateDirectory opened = folder;
        if (opened == null) {
            throw new IOException("the replica of " + tablet + " has not started");
        }
        return opened;
    }

    /**
     * Installs a fetched snapshot that waits in vain. Ratis installs it only when a leader asks again, and takes no
     * entries until then; a new leader with a longer log never asks. So this repeats the request in its name.
     */
    void installIfUnclaimed(RaftServer.Division replica, long nowNanos) {
        if (!sealed || nowNanos - sealedNanos <= UNCLAIMED_NANOS_MAX) {
            return;
        }
        // The term first: if a later leader is read with it, Ratis refuses the request.
        long term = replica.getInfo().getCurrentTerm();
        RaftPeerId leader = replica.getInfo().getLeaderId();
        if (leader == null || leader.equals(replica.getId())) {
            return;
        }
        InstallSnapshotRequestProto request = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(leader.toByteString())
                        .setReplyId(replica.getId().toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                replica.getMemberId().getGroupId())))
                .setLeaderTerm(term)
                .setNotification(NotificationProto.newBuilder().setFirstAvailableTermIndex(leadersFirst.toProto()))
                .build();
        var unused = RaftTransport.of(replica).requests().handle(request).whenComplete((reply, thrown) -> {
            if (reply instanceof InstallSnapshotReplyProto answer) {
                LOG.info(
                        "no leader asked for a fetched snapshot, installing it tablet={} result={}",
                        tablet,
                        answer.getResult());
            } else {
                LOG.warn("cannot install a fetched snapshot, will retry tablet={}", tablet, thrown);
            }
        });
    }
}
