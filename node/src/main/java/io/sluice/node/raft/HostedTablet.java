package io.sluice.node.raft;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.Machine;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.CheckpointSource;
import io.sluice.node.raft.api.CopyReader;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.api.PiggybackedReceive;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftParts;
import io.sluice.node.raft.api.TabletStore;
import io.sluice.node.raft.api.Tablets;
import io.sluice.node.raft.log.LogRetention;
import io.sluice.node.raft.propose.Batch;
import io.sluice.node.raft.propose.Failures;
import io.sluice.node.raft.propose.LogClock;
import io.sluice.node.raft.propose.LogSubmit;
import io.sluice.node.raft.propose.Proposer;
import io.sluice.node.raft.propose.TabletMeters;
import io.sluice.node.raft.ratis.LogLoads;
import io.sluice.node.raft.read.ReadThreads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A replica on this node with all its components. */
public final class HostedTablet implements Proposer.ProposalTarget, TabletStateMachine.Hooks {

    private static final Logger LOG = LoggerFactory.getLogger(HostedTablet.class);

    private final TabletId tablet;
    private final RaftGroupId group;
    private final RaftParts parts;
    private final ReplicaFailures failures;
    private final LogSubmit submit;
    private final CallbackThread channel;
    private final ReadThreads reads;
    private final DiskGuard guard;
    private final LogClock clock;
    private final Machine machine;
    private final ReplicaStore store;
    private final Installer installer;
    private final LogRetention retention;
    private final ReplicaProgress progress;
    private final Standstill standstill = new Standstill();
    private final TabletNotifier notifier;
    private final TabletStateMachine stateMachine;
    private final TabletMeters meters;
    private final Proposer proposer;
    private final Voters voters;
    private volatile boolean retired;

    HostedTablet(
            TabletId tablet,
            RaftGroupId group,
            RaftConfig config,
            RaftParts parts,
            LogSubmit submit,
            CallbackThread callbacks,
            Executor fetching,
            ReadThreads reads,
            FreeSpace space,
            LogLoads loads) {
        this.tablet = tablet;
        this.group = group;
        this.failures = new ReplicaFailures(tablet, config, parts.fatal());
        this.parts = parts.withFatal(failures);
        this.submit = submit;
        this.channel = callbacks;
        this.reads = reads;
        this.progress = new ReplicaProgress(tablet, submit);
        this.guard = new DiskGuard(space, this::votingNodes, this::queryStale, this::answered);
        this.clock = new LogClock(parts.clockMillis(), () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        this.machine = parts.machines().apply(tablet);
        this.store = new ReplicaStore(tablet, parts.stores());
        this.installer = new Installer(tablet, this.parts, fetching);
        this.retention = new LogRetention(config.limits(), space::isLow);
        this.notifier = new TabletNotifier(tablet, parts.listener(), callbacks, this::startTerm);
        this.stateMachine = new TabletStateMachine(
                tablet, machine, store, clock, installer, retention, loads, notifier, failures, this);
        this.meters = new TabletMeters(parts.meters(), config.node(), tablet);
        this.proposer = new Proposer(this, config.limits(), clock, callbacks, meters);
        this.voters = new Voters(stateMachine, submit);
        measure();
    }

    public TabletStateMachine stateMachine() {
        return stateMachine;
    }

    TabletMeters meters() {
        return meters;
    }

    Proposer proposer() {
        return proposer;
    }

    TabletId tablet() {
        return tablet;
    }

    LogRetention retention() {
        return retention;
    }

    Standstill standstill() {
        return standstill;
    }

    Installer installer() {
        return installer;
    }

    Voters voters() {
        return voters;
    }

    RaftGroupId group() {
        return group;
    }

    boolean diskLow() {
        return guard.isDiskLow();
    }

    boolean leads() {
        return notifier.leading();
    }

    /** Whether it has caught up once, and has not been closed since. */
    boolean isRunning() {
        RaftServer.Division division = stateMachine.division();
        return division != null && division.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING;
    }

    boolean isClosed() {
        RaftServer.Division division = stateMachine.division();
        return isRetired()
                || (division != null && division.getInfo().getLifeCycleState().isClosingOrClosed());
    }

    boolean isRetired() {
        return retired || failures.isDamaged();
    }

    ReplicaFailures failures() {
        return failures;
    }

    public List<NodeId> votingNodes() {
        RaftServer.Division division = stateMachine.division();
        return division == null
                ? List.of()
                : division.getRaftConf().getCurrentPeers().stream()
                        .flatMap(peer -> node(peer.getId()).stream())
                        .toList();
    }

    int format() {
        return machine.format();
    }

    CompletableFuture<Reply> propose(RequestId requestId, Command command, byte[] encodedItem) {
        if (!notifier.leading()) {
            return CompletableFuture.failedFuture(notLeader());
        }
        if (command.formatMin() > format()) {
            return CompletableFuture.failedFuture(ProposeFailure.laterFormat(tablet, command.formatMin(), format()));
        }
        // The router repeats a waiting call many times, and the log would get its payload each time.
        if ((command.addsData() || command instanceof TabletCommand.Accept)
                && machine.mustWait(command, clock.millis())) {
            return CompletableFuture.completedFuture(new Reply.Rejected(RejectionCode.RELOCATING));
        }
        Optional<ProposeFailure> full = guard.refusal(requestId, command);
        return full.isPresent()
                ? CompletableFuture.failedFuture(full.get())
                : proposer.propose(requestId, command, encodedItem);
    }

    @Override
    public @Nullable ProposeFailure refusal() {
        return notifier.proposes() ? null : notLeader();
    }

    private ProposeFailure notLeader() {
        return ProposeFailure.notLeader("this node does not lead " + tablet, leader());
    }

    @Override
    public List<PiggybackedReceive> piggybackedReceives(List<Entry.Item> entry) {
        return parts.listener().piggybackedReceives(tablet, entry);
    }

    @Override
    public CompletableFuture<RaftClientReply> append(Batch batch) {
        try {
            return submit.append(server(), group, batch);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void replied(Batch batch, List<Reply> replies) {
        proposer.replied(batch, replies);
    }

    @Override
    public void schedule(Runnable task, long delayNanos) {
        channel.schedule(task, delayNanos);
    }

    private void startTerm(long term) {
        if (format() < Format.LOWEST_SERVED) {
            LOG.info("upgrading the data format tablet={} from={} to={}", tablet, format(), Format.LOWEST_SERVED);
        }
        new TermStart(term, machine::format, notifier, proposer, this).run();
    }

    @Override
    public void leadLost() {
        proposer.leadershipChanged();
    }

    /** Answers a query after a majority has confirmed that this node still leads. */
    CompletableFuture<Reply> query(Query query) {
        if (!notifier.leading()) {
            return CompletableFuture.failedFuture(notLeader());
        }
        CompletableFuture<RaftClientReply> barrier;
        try {
            barrier = submit.barrier(server(), group);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(Failures.ofRead(null, e));
        }
        if (barrier.isDone() && !query.scans()) {
            return barrier.handle((reply, thrown) -> answer(query, reply, thrown));
        }
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        // The barrier completes on a thread of Ratis, which may hold locks, so failures leave that thread too.
        var unused = barrier.whenComplete((reply, thrown) -> {
            if (query.scans() && Failures.cause(reply, thrown) == null) {
                reads.scan(answer, goesOn -> scan(query, goesOn));
            } else {
                reads.run(answer, () -> answer(query, reply, thrown));
            }
        });
        return answer;
    }

    private Reply answer(Query query, @Nullable RaftClientReply reply, @Nullable Throwable thrown) {
        if (Failures.cause(reply, thrown) != null) {
            throw Failures.ofRead(reply, thrown);
        }
        return queryStale(query)
                .orElseThrow(() -> ProposeFailure.notLeader("the replica of " + tablet + " is closed", leader()));
    }

    private Reply scan(Query query, BooleanSupplier goesOn) {
        return guarded(() -> store.scanIfOpen(view -> machine.scan(view, query, clock.millis(), goesOn)))
                .orElseThrow(() -> ProposeFailure.notLeader("the replica of " + tablet + " is closed", leader()));
    }

    Optional<Reply> queryStale(Query query) {
        return guarded(() -> store.readIfOpen(view -> machine.query(view, query, clock.millis())));
    }

    private <R> Optional<R> guarded(Supplier<Optional<R>> asking) {
        try {
            // The rows of a damaged replica no longer follow its log.
            return asking.get().filter(answer -> !failures.isDamaged());
        } catch (RuntimeException e) {
            failures.accept(new IllegalStateException("tablet " + tablet + ": cannot answer a query", e));
            if (failures.isDamaged()) {
                return Optional.empty();
            }
            throw ProposeFailure.unknown("the query failed");
        }
    }

    boolean answered(RequestId requestId) {
        return guarded(() -> store.readIfOpen(view -> machine.answered(requestId)))
                .orElse(false);
    }

    /** Current log time, epoch milliseconds: the stamp that an entry would get now. */
    long logMillis() {
        return clock.millis();
    }

    List<Effect> hints() {
        List<Effect> hints = new ArrayList<>();
        // On a snapshot: it reads rows of every resource, and entries must not wait for that.
        return guarded(() -> store.scanIfOpen(view -> {
                    machine.hints(view, clock.millis(), hints::add);
                    return hints;
                }))
                .orElse(List.of());
    }

    Optional<NodeId> leader() {
        RaftServer.Division division = stateMachine.division();
        return division == null ? Optional.empty() : node(division.getInfo().getLeaderId());
    }

    Optional<Tablets.Replica> replica() {
        RaftServer.Division division = stateMachine.division();
        if (division == null) {
            return Optional.empty();
        }
        DivisionInfo info = division.getInfo();
        boolean running = info.getLifeCycleState() == LifeCycle.State.RUNNING;
        return Optional.of(new Tablets.Replica(
                tablet,
                running && (info.isLeader() || voters.hasJoined(division))
                        ? info.getCurrentRole().name()
                        : Tablets.Replica.STARTING,
                notifier.leading(),
                info.getCurrentTerm(),
                node(info.getLeaderId()),
                running ? division.getRaftLog().getLastCommittedIndex() : LogPosition.START.index(),
                stateMachine.applied().index(),
                stateMachine.durable().index(),
                format(),
                voters.committed()));
    }

    /** Serves a checkpoint to a follower and keeps the log after it, which the follower will need next. */
    <R> R giveCheckpoint(CheckpointSource.Use<R> use) throws IOException {
        retention.checkpointGiven(stateMachine.applied().index());
        return withCheckpoint(use);
    }

    <R> R withCheckpoint(CheckpointSource.Use<R> use) throws IOException {
        return installer.withCheckpoint(store, stateMachine::applied, use);
    }

    /** Reads a copy of the rows that is as new as this call, or slightly newer. */
    <R> R readCopy(CopyReader<R> read) throws IOException {
        return withCheckpoint((directory, atLeast) -> {
            try (TabletStore copy = parts.stores().openToRead(tablet, directory)) {
                return copy.read(view -> read.at(LogPosition.applied(machine, view), view));
            }
        });
    }

    CompletableFuture<Void> rebuild(NodeId from) {
        return installer.betweenFetches(
                () -> new ReplicaRebuild(tablet, parts, stateMachine, store, installer, retention.readers()).run(from));
    }

    /**
     * Checks whether a running replica makes progress.
     *
     * @param stalled gets the voters before a leader that commits nothing steps down
     */
    void checkForStandstill(RaftServer.Division division, Consumer<List<NodeId>> stalled) throws IOException {
        standstill.check(division, stateMachine.applied().index(), installer.isInstalling());
        progress.check(division, votingNodes(), stalled);
        voters.endInterruptedChange(division);
    }

    /** Steps down if this replica leads, ready or not. Needs no write. */
    public void stepDownAsUnfit() throws IOException {
        RaftServer.Division division = stateMachine.division();
        if (division != null && division.getInfo().isLeader()) {
            progress.stepDownAsUnfit(division);
        }
    }

    /**
     * Aligns the known role with the one that Ratis reports. Needed because Ratis's notifications arrive on several
     * threads and may be out of order.
     */
    void reconcile() {
        RaftServer.Division division = stateMachine.division();
        // Read before the role: otherwise a leader that is deposed in between looks like one that is just elected.
        boolean knownToLead = notifier.leading();
        boolean leads = division != null && division.getInfo().isLeader();
        if (knownToLead && !leads) {
            notifier.lost(this::leadLost);
        } else if (division != null && leads && division.getInfo().isLeaderReady() && !knownToLead) {
            notifier.ready(division.getInfo().getCurrentTerm());
        }
    }

    void close() {
        notifier.lost(this::leadLost);
    }

    /** Announces that the replica is closed on purpose while the node goes on. */
    void retire() {
        retired = true;
    }

    /** Frees what Ratis does not free when it removes the group. */
    void release() {
        close();
        installer.close();
        store.close();
        meters.remove();
    }

    private void measure() {
        meters.gauge("leading", "1 where this node leads the tablet", notifier, each -> each.leading() ? 1 : 0);
        meters.gauge(
                "applied",
                "index applied to the rows",
                stateMachine,
                each -> each.applied().index());
        meters.gauge(
                "flushed",
                "index up to which the rows are on disk",
                stateMachine,
                each -> each.durable().index());
        meters.gauge(
                "unapplied.bytes",
                "entries in the heap that are in the log of this replica and not in its rows",
                stateMachine,
                TabletStateMachine::unappliedBytes);
        meters.counter(
                "entries.over.limit",
                "entries that took more work than their limit",
                stateMachine,
                TabletStateMachine::entriesOverLimit);
        meters.gauge(
                "stalled.seconds",
                "for how long this replica has applied nothing though there is something to apply",
                standstill,
                Standstill::checks);
        meters.gauge(
                "time.ahead.seconds",
                "by how much log time is ahead of the cluster's clock, and is slowed until they agree",
                clock,
                each -> each.aheadMillis() / 1000.0);
    }

    private RaftServer server() throws IOException {
        RaftServer server = stateMachine.getServer().getNow(null);
        if (server == null) {
            throw new IOException("the replica of " + tablet + " has not started");
        }
        return server;
    }

    private static Optional<NodeId> node(@Nullable RaftPeerId peer) {
        return peer == null || peer.toString().isEmpty()
                ? Optional.empty()
                : Optional.of(PeerId.parse(peer.toString()).node());
    }
}
