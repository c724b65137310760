package io.sluice.node.raft;

import io.sluice.node.command.Entry;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.machine.ApplyResult;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.work.Work;
import io.sluice.node.machine.work.WorkLimit;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.log.EntrySlice;
import io.sluice.node.raft.log.LogCut;
import io.sluice.node.raft.log.LogEviction;
import io.sluice.node.raft.log.LogFile;
import io.sluice.node.raft.log.LogGuard;
import io.sluice.node.raft.log.LogPurge;
import io.sluice.node.raft.log.LogRetention;
import io.sluice.node.raft.propose.Batch;
import io.sluice.node.raft.propose.LogClock;
import io.sluice.node.raft.ratis.LogLoads;
import io.sluice.node.state.Tx;
import io.sluice.node.storage.buffer.EntryLocation;
import io.sluice.node.storage.file.StoreFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.CachedEntries;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a tablet's {@link Machine} to Ratis. Entries are applied one by one on Ratis's updater thread, and are
 * applied when the call returns; replies are sent on the tablet's callback thread. Every exception here is fatal,
 * because Ratis itself would continue with a replica that no longer applies entries. A damaged replica drops its
 * entries and throws nothing until it is closed, because Ratis cannot close one whose updater throws meanwhile.
 */
public final class TabletStateMachine extends BaseStateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(TabletStateMachine.class);

    private final TabletId tablet;
    private final Machine machine;
    private final ReplicaStore store;
    private final LogClock clock;
    private final Installer installer;
    private final LogRetention retention;
    private final LogLoads loads;
    private final TabletNotifier notifier;
    private final ReplicaFailures failures;
    private final Hooks hooks;

    /** Position up to which the rows are on disk, as reported to Ratis. Read on every append and vote. */
    private volatile LogPosition durable = LogPosition.START;

    /** Directory of the log segments; null before the replica is open. */
    private volatile @Nullable Path logDirectory;

    /** Position flushed outside the updater thread, and not yet reported to Ratis. */
    private volatile @Nullable LogPosition flushedAhead;

    /** Null until the replica has a leader for the first time. */
    private volatile RaftServer.@Nullable Division opened;

    private volatile long writtenIndex;
    private final AtomicLong appliedBytes = new AtomicLong();
    private final AtomicLong entriesOverLimit = new AtomicLong();
    private final LogEviction eviction = new LogEviction();
    private final AppendThrottle throttle = new AppendThrottle();

    TabletStateMachine(
            TabletId tablet,
            Machine machine,
            ReplicaStore store,
            LogClock clock,
            Installer installer,
            LogRetention retention,
            LogLoads loads,
            TabletNotifier notifier,
            ReplicaFailures failures,
            Hooks hooks) {
        this.tablet = tablet;
        this.machine = machine;
        this.store = store;
        this.clock = clock;
        this.installer = installer;
        this.retention = retention;
        this.loads = loads;
        this.notifier = notifier;
        this.failures = failures;
        this.hooks = hooks;
    }

    /** Callbacks to the tablet that owns this state machine. */
    interface Hooks {
        /** Sends the replies of an entry that this node proposed; called on the callback thread. */
        void replied(Batch batch, List<Reply> replies);

        /** This node lost the leadership; called on the callback thread. */
        void leadLost();
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        super.initialize(server, groupId, storage);
        try {
            open(storage);
        } catch (IOException | RuntimeException e) {
            failures.recordDamage(e);
            store.close();
            throw e;
        }
    }

    private void open(RaftStorage storage) throws IOException {
        getLifeCycle().startAndTransition(() -> {
            StateDirectory folder = installer.openFolder(
                    storage.getStorageDir().getRoot().toPath().resolve("state"));
            store.open(folder.rows());
            LogPosition applied = openMachine();
            Path log = storage.getStorageDir().getCurrentDir().toPath();
            LogCut.finish(log, applied.index());
            LogGuard.check(tablet, storage, applied, folder.installed());
            retention.trim(log, applied.index());
            logDirectory = log;
        });
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) {
        Batch batch = (Batch) request.getMessage();
        TransactionContext context = TransactionContext.newBuilder()
                .setStateMachine(this)
                .setClientRequest(request)
                .setLogData(batch.getContent())
                .setStateMachineContext(batch)
                .build();
        batch.started(context);
        return context;
    }

    /**
     * Counts an entry that another node proposed and that is now in the heap: at its append, or when it is applied
     * after a restart.
     */
    @Override
    public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
        throttle.appended(entry.getIndex(), entry.getSerializedSize());
        return super.startTransaction(entry, role);
    }

    @Override
    public CompletableFuture<Void> truncate(long index) {
        throttle.truncated(index);
        return super.truncate(index);
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        if (failures.isDamaged()) {
            throttle.release();
            return CompletableFuture.completedFuture(Message.EMPTY);
        }
        LogEntryProto log = transaction.getLogEntry();
        try {
            ByteString data = log.getStateMachineLogEntry().getLogData();
            if (transaction.getStateMachineContext() instanceof Batch batch) {
                // Only decoding makes the records of shards slices of the logged bytes.
                ApplyResult result = apply(log, batch.entry().putsRecords() ? decode(data) : batch.entry(), true);
                batch.markApplied();
                // Before the replies: whoever has one may immediately ask for the applied index.
                updateLastAppliedTermIndex(log.getTerm(), log.getIndex());
                notifier.applied(result.effects(), () -> hooks.replied(batch, result.replies()));
            } else {
                ApplyResult result = apply(log, decode(data), false);
                updateLastAppliedTermIndex(log.getTerm(), log.getIndex());
                notifier.applied(result.effects());
            }
            appliedBytes.addAndGet(data.size());
            throttle.applied(log.getIndex());
            RaftServer.Division division = opened;
            if (division != null) {
                eviction.applied(division, log.getIndex(), data.size());
                loads.prepareNext(division, log.getIndex());
            }
        } catch (Throwable thrown) {
            fail("cannot apply entry " + log.getTerm() + ":" + log.getIndex(), thrown);
        }
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    private static Entry decode(ByteString data) throws IOException {
        return EntryCodec.decode(EntrySlice.of(data));
    }

    private Optional<EntryLocation> locate(LogEntryProto entry) throws IOException {
        RaftServer.Division division = division();
        Path directory = logDirectory;
        return division == null || directory == null
                ? Optional.empty()
                : LogFile.locate(entry, division.getRaftLog(), directory, this::appliedIndex);
    }

    private ApplyResult apply(LogEntryProto log, Entry entry, boolean filling) throws IOException {
        clock.reached(entry.stampMillis());
        return store.write(entry.putsRecords() ? locate(log) : Optional.empty(), tx -> {
            ApplyResult result = machine.apply(tx, log.getTerm(), log.getIndex(), entry);
            writtenIndex = log.getIndex();
            checkWork(log.getIndex(), entry, result.work());
            return filling ? result.withReplies(fill(tx, entry, result.replies())) : result;
        });
    }

    /** Every replica applies such an entry, so it holds up the tablet everywhere, and is a defect to report. */
    private void checkWork(long index, Entry entry, Work work) {
        WorkLimit limit = WorkLimit.of(entry);
        if (!limit.allows(work)) {
            entriesOverLimit.incrementAndGet();
            LOG.warn(
                    "an entry took more work than its limit tablet={} index={} format={} commands={} work={} limit={}",
                    tablet,
                    index,
                    machine.format(),
                    entry.items().stream()
                            .collect(Collectors.groupingBy(
                                    item -> item.command().getClass().getSimpleName(),
                                    TreeMap::new,
                                    Collectors.counting())),
                    work,
                    limit);
        }
    }

    private List<Reply> fill(Tx tx, Entry entry, List<Reply> replies) {
        List<Reply> filled = new ArrayList<>(replies.size());
        for (int i = 0; i < replies.size(); i++) {
            filled.add(machine.fill(tx, entry.items().get(i).command(), replies.get(i)));
        }
        return filled;
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        if (failures.isDamaged()) {
            return;
        }
        try {
            store.write(Optional.empty(), tx -> {
                machine.skip(tx, term, index);
                writtenIndex = index;
                return true;
            });
            updateLastAppliedTermIndex(term, index);
            throttle.applied(index);
        } catch (Throwable thrown) {
            fail("cannot skip entry " + term + ":" + index, thrown);
        }
    }

    /** Called before each fsync of the log, which waits for the returned future. */
    @Override
    public CompletableFuture<Void> flush(long index) {
        RaftServer.Division division = division();
        return division == null || failures.isDamaged()
                ? CompletableFuture.completedFuture(null)
                : throttle.awaitApplied(division.getRaftLog().getLastCommittedIndex(), this::appliedIndex);
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        LogPosition position = durable;
        return position.equals(LogPosition.START) ? null : new FlushedRows(position.termIndex());
    }

    /**
     * Records the flushed position and purges the log. Flushes here, on the updater thread, only if {@link #flushAhead}
     * has not done so. Returns no snapshot index, because Ratis would otherwise purge all flushed entries.
     */
    @Override
    public long takeSnapshot() {
        try {
            LogPosition flushed = flushedAhead;
            flushedAhead = null;
            if (flushed == null) {
                flushed = applied();
                store.flush();
            }
            durable = flushed;
            RaftServer.Division division = division();
            Path log = logDirectory;
            if (division != null && log != null) {
                LogPurge.afterFlush(division, log, retention, flushed.index());
            }
        } catch (Throwable thrown) {
            fail("cannot flush", thrown);
        }
        return RaftLog.INVALID_LOG_INDEX;
    }

    /** Flushes on the caller's thread so that {@link #takeSnapshot} need not; false if the store is closed. */
    boolean flushAhead() throws IOException {
        installer.discardAbandonedDownloads();
        LogPosition before = applied();
        boolean open = store.flush();
        if (open) {
            flushedAhead = before;
        }
        return open;
    }

    @Override
    public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(RoleInfoProto role, TermIndex first) {
        return installer.fetch(role.getFollowerInfo().getLeaderInfo().getId(), first, store, this::applied);
    }

    @Override
    public void pause() {
        throttle.release();
        Optional.ofNullable(division()).ifPresent(replica -> installer.truncateConflict(replica.getRaftLog()));
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() {
        try {
            getLifeCycle().startAndTransition(() -> {
                store.swap(installer::promote);
                flushedAhead = null;
                throttle.applied(openMachine().index());
            });
            notifier.installed();
        } catch (Throwable thrown) {
            throw stop("cannot install a snapshot", thrown);
        }
    }

    private LogPosition openMachine() {
        LogPosition applied = store.read(view -> {
            // First, because it rejects rows of a later format.
            LogPosition reflected = LogPosition.applied(machine, view);
            machine.open(view);
            clock.reached(machine.applied(view).millis());
            return reflected;
        });
        setLastAppliedTermIndex(applied.termIndex());
        durable = applied;
        writtenIndex = applied.index();
        return applied;
    }

    // Role changes and shutdown. Ratis calls these on many threads, some of which hold the division's lock.

    @Override
    public void notifyLeaderReady() {
        RaftServer.Division division = division();
        if (division != null && division.getInfo().isLeader()) {
            notifier.won(division.getInfo().getCurrentTerm());
        }
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        notifier.lost(hooks::leadLost);
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        RaftServer.Division division = opened == null ? division() : null;
        if (division != null && division.getInfo().getLifeCycleState().isRunning()) {
            // Ratis has cached the last file of the log, but the replay that follows needs it last.
            CachedEntries.evictThrough(
                    division.getRaftLog(), division.getRaftLog().getFlushIndex());
            opened = division;
        }
        if (!member.getPeerId().equals(leader)) {
            notifier.lost(hooks::leadLost);
        }
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        fail(cause instanceof StoreFailure ? "the log cannot be read" : "the log cannot be written", cause);
    }

    @Override
    public void close() {
        throttle.release();
        getLifeCycle().checkStateAndClose(store::close);
    }

    /** The running replica; null before it has started and after it has stopped. */
    public RaftServer.@Nullable Division division() {
        RaftServer server = getServer().getNow(null);
        try {
            return server == null ? null : server.getDivision(getGroupId());
        } catch (IOException gone) {
            return null;
        }
    }

    LogPosition applied() {
        return LogPosition.of(getLastAppliedTermIndex());
    }

    ReplicaFailures failures() {
        return failures;
    }

    private long appliedIndex() {
        return applied().index();
    }

    /** The last entry in the store. Unlike {@link #applied}, it changes while the store is locked. */
    long writtenIndex() {
        return writtenIndex;
    }

    LogPosition durable() {
        return durable;
    }

    /** Whether appends must be refused because too many entries are unapplied. */
    boolean refusesAppends() {
        return throttle.isFull();
    }

    /** Heap bytes of entries that are appended but not applied. */
    long unappliedBytes() {
        return throttle.unappliedBytes();
    }

    /** Bytes of entries applied since the start of the process. */
    public long appliedBytes() {
        return appliedBytes.get();
    }

    /** Entries that exceeded their {@link WorkLimit} since the start of the process. */
    long entriesOverLimit() {
        return entriesOverLimit.get();
    }

    private void fail(String what, Throwable cause) {
        IllegalStateException stop = stop(what, cause);
        if (!failures.isDamaged()) {
            throw stop;
        }
        throttle.release();
    }

    private IllegalStateException stop(String what, Throwable cause) {
        String why = LaterFormatException.in(cause)
                .map(later -> ": " + later.getMessage())
                .orElse("");
        IllegalStateException stop = new IllegalStateException("tablet " + tablet + ": " + what + why, cause);
        failures.accept(stop);
        return stop;
    }

    /** The flushed rows, presented to Ratis as a snapshot. It has no files that Ratis could copy. */
    private record FlushedRows(TermIndex termIndex) implements SnapshotInfo {
        @Override
        public TermIndex getTermIndex() {
            return termIndex;
        }

        @Override
        public List<FileInfo> getFiles() {
            return List.of();
        }
    }
}
