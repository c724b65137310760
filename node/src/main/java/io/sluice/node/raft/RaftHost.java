package io.sluice.node.raft;

import com.google.common.base.Throwables;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.raft.api.ContextThreads;
import io.sluice.node.raft.api.LeaderFitness;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftParts;
import io.sluice.node.raft.api.RaftPeers;
import io.sluice.node.raft.api.Tablets;
import io.sluice.node.raft.propose.Failures;
import io.sluice.node.raft.propose.LogSubmit;
import io.sluice.node.raft.ratis.GroupIds;
import io.sluice.node.raft.ratis.LogLoads;
import io.sluice.node.raft.ratis.RaftSettings;
import io.sluice.node.raft.ratis.RaftTransport;
import io.sluice.node.raft.ratis.RatisMeters;
import io.sluice.node.raft.ratis.RatisReplacements;
import io.sluice.node.raft.read.ReadThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.ExitUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The RaftServer of this node with all its tablets. A replica is created only by {@link #create} and is reopened at a
 * restart. A node whose disk was wiped therefore holds none.
 */
public final class RaftHost implements Tablets, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftHost.class);

    /** Consecutive checks without progress, one per second, after which a replica is reported as stalled. */
    private static final int STALLED_CHECKS = 10;

    /** Time for the new leaders' first entries to arrive after leadership was transferred. */
    private static final long NEW_LEADER_MILLIS = 200;

    private final RaftConfig config;
    private final RaftParts parts;
    private final GroupIds groups;
    private final LogSubmit submit = new LogSubmit(ClientId.randomId(), new AtomicLong());
    private final List<CallbackThread> callbackses;
    private final FetchThreads fetching = new FetchThreads();

    /**
     * Flushes rows. A {@link SnapshotScheduler} starts no flush before its previous one has ended, so at most one task
     * per tablet is queued.
     */
    private final ExecutorService flushing = Executors.newSingleThreadExecutor(new ContextThreads("raft-flush"));

    private final ConcurrentSkipListMap<TabletId, HostedTablet> hosted = new ConcurrentSkipListMap<>();
    private final ReplicaCopies copies;
    private final Set<RaftGroupId> creating = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ReadThreads reads;
    private final FreeSpace space;
    private final LogLoads loads = new LogLoads();
    private final RaftTransport transport;
    private final RaftServer server;
    private final ReplicaWatchdog watchdog;
    private final ReplicaLifecycle lifecycle;
    private final PlacedVoters placedVoters;
    private volatile Supplier<Set<NodeId>> avoidedNodes = Set::of;
    private volatile LeaderFitness fitness = new LeaderFitness() {};

    private RaftHost(
            RaftConfig config,
            RaftParts parts,
            PlacedVoters placedVoters,
            Map<TabletId, ReplicaFailures.Damage> damaged)
            throws IOException {
        this.placedVoters = placedVoters;
        this.config = config;
        this.parts = parts;
        this.groups = new GroupIds(config.clusterId());

        this.copies = new ReplicaCopies(this::hosted);
        this.callbackses = IntStream.range(0, config.limits().replyThreads())
                .mapToObj(number -> new CallbackThread("raft-lane-" + number, parts.fatal()))
                .toList();
        this.reads = new ReadThreads(parts.meters(), new Processors()::haveRoom);
        this.space = new FreeSpace(config.directory(), config.limits().freeBytesMin(), config.node());
        RaftProperties settings = RaftSettings.of(config);
        PeerId self = config.peers().get().self();
        this.transport = new RaftTransport(
                config,
                (threads, candidacies) ->
                        new RaftRequests(self, threads, candidacies, this::stateMachineOf, creating::contains));
        Parameters parameters = transport.register(settings);
        this.server = RaftServer.newBuilder()
                .setServerId(GroupIds.peerId(self))
                .setProperties(settings)
                .setParameters(parameters)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachineRegistry(this::newStateMachine)
                .build();
        this.lifecycle = new ReplicaLifecycle(config, server, submit, hosted, creating, damaged);
        this.watchdog = new ReplicaWatchdog(
                server,
                hosted.values(),
                this::mayLoseVote,
                this::newDuty,
                space,
                config.limits().standstillMax(),
                led -> giveAway(led, space::hasRoom),
                (tablet, voters) -> fitness.stalled(tablet, voters),
                parts.fatal());
    }

    /**
     * Starts the server and all replicas found on disk.
     *
     * @throws IOException if a single node's replica is damaged
     */
    public static RaftHost start(RaftConfig config, RaftParts parts) throws IOException {
        RatisReplacements.requireLoadedBy(RaftServer.class.getClassLoader());
        Files.createDirectories(config.directory());
        PlacedVoters placedVoters = new PlacedVoters(config.directory());
        ReplicaFolders.repairAll(config, placedVoters);
        return start(config, parts, placedVoters, new TreeMap<>());
    }

    /**
     * Makes Ratis throw where it would end the process. This also replaces the handler of uncaught exceptions, so set
     * that afterwards.
     */
    public static void preventExits() {
        ExitUtils.disableSystemExit();
    }

    /** Ratis starts all replicas or none, so after a failure this starts again without the damaged ones. */
    private static RaftHost start(
            RaftConfig config,
            RaftParts parts,
            PlacedVoters placedVoters,
            Map<TabletId, ReplicaFailures.Damage> damaged)
            throws IOException {
        RaftHost host = new RaftHost(config, parts, placedVoters, damaged);
        RatisMeters.inUse().attach(config.node(), parts.meters());
        try {

            host.server.start();
            host.space.check();
            host.watchdog.start(() -> {
                host.lifecycle.closeDamaged();
                host.lifecycle.reopenClosed(host::mayLoseVote);
            });
            return host;
        } catch (IOException | RuntimeException e) {
            host.close();
            Map<TabletId, ReplicaFailures.Damage> found = host.lifecycle.setAsideAfterFailedStart();
            if (found.size() > damaged.size()) {
                return start(config, parts, placedVoters, found);
            }
            throw new IOException(
                    "cannot start the replicas: " + Throwables.getRootCause(e).getMessage(), e);
        }
    }

    @Override
    public List<TabletId> held() {
        return List.copyOf(hosted.keySet());
    }

    @Override
    public boolean diskLow() {
        return space.isLow();
    }

    /**
     * Records which nodes report low disks. They are given no leadership, and if the others are no majority, commands
     * that add data are refused.
     */
    public void noteLowDisks(Set<NodeId> nodes) {
        space.heard(nodes);
    }

    /** Sets who tells which nodes should take over a leadership from this one only if no other can. */
    public void setAvoidedNodes(Supplier<Set<NodeId>> nodes) {
        avoidedNodes = nodes;
    }

    /** Sets who tells which nodes are unfit to lead. Until then, none is. */
    public void follow(LeaderFitness judge) {
        fitness = judge;
        transport.candidacies().standOnlyIf(group -> judge.mayStand(GroupIds.numberOf(group)));
    }

    /** Begins to transfer a leadership to one of these nodes. Does not block; a failure is logged. */
    public void transferToOneOf(TabletId tablet, Set<NodeId> nodes) {
        Executor mayBlock = transport.connections().threads().blocking();
        hosted(tablet).ifPresent(led -> mayBlock.execute(() -> giveAway(led, nodes::contains)));
    }

    /** The nodes whose disks are nearly full, if they are so many that commands which add data are refused. */
    public Optional<Set<NodeId>> fullDisks() {
        return hosted.values().stream()
                .flatMap(each -> space.fullMajority(each::votingNodes).stream())
                .findFirst();
    }

    @Override
    public List<TabletId> stalled() {
        return hosted.values().stream()
                .filter(each -> each.standstill().checks() >= STALLED_CHECKS)
                .map(HostedTablet::tablet)
                .toList();
    }

    @Override
    public Optional<Replica> replica(TabletId tablet) {
        return Optional.ofNullable(hosted.get(tablet)).flatMap(HostedTablet::replica);
    }

    @Override
    public boolean leads(TabletId tablet) {
        HostedTablet found = hosted.get(tablet);
        return found != null && found.leads();
    }

    @Override
    public boolean follows(TabletId tablet) {
        HostedTablet found = hosted.get(tablet);
        return found != null && found.isRunning();
    }

    @Override
    public int format(TabletId tablet) {
        HostedTablet found = hosted.get(tablet);
        return found == null ? Format.FIRST : found.format();
    }

    @Override
    public OptionalLong appliedIndex(TabletId tablet) {
        HostedTablet found = hosted.get(tablet);
        return found == null
                ? OptionalLong.empty()
                : OptionalLong.of(found.stateMachine().writtenIndex());
    }

    @Override
    public Optional<NodeId> leaderOf(TabletId tablet) {
        return Optional.ofNullable(hosted.get(tablet)).flatMap(HostedTablet::leader);
    }

    @Override
    public CompletableFuture<Reply> propose(TabletId tablet, RequestId requestId, Command command, byte[] encodedItem) {
        HostedTablet found = hosted.get(tablet);
        return found == null ? notHeld(tablet) : found.propose(requestId, command, encodedItem);
    }

    @Override
    public CompletableFuture<Reply> query(TabletId tablet, Query query) {
        HostedTablet found = hosted.get(tablet);
        return found == null ? notHeld(tablet) : found.query(query);
    }

    @Override
    public Optional<Reply> queryStale(TabletId tablet, Query query) {
        return Optional.ofNullable(hosted.get(tablet)).flatMap(found -> found.queryStale(query));
    }

    @Override
    public long logMillis(TabletId tablet) {
        return hosted(tablet).map(HostedTablet::logMillis).orElse(0L);
    }

    @Override
    public List<Effect> hints(TabletId tablet) {
        return Optional.ofNullable(hosted.get(tablet)).map(HostedTablet::hints).orElse(List.of());
    }

    @Override
    public boolean answered(TabletId tablet, RequestId requestId) {
        HostedTablet found = hosted.get(tablet);
        return found != null && found.answered(requestId);
    }

    @Override
    public CompletableFuture<Void> create(TabletId tablet, List<NodeId> members) {
        return lifecycle.create(tablet, members);
    }

    public ReplicaLifecycle lifecycle() {
        return lifecycle;
    }

    ReplicaWatchdog watchdog() {
        return watchdog;
    }

    public ReplicaReplacement replacement() {
        return new ReplicaReplacement(config, parts, lifecycle);
    }

    public ReplicaGenerations generations() {
        return new ReplicaGenerations(config, parts);
    }

    public PlacedVoters placedVoters() {
        return placedVoters;
    }

    /** Gives up the lead of a tablet, which cancels a change of its voters that has not reached the log. */
    public void stepDown(TabletId tablet) {
        hosted(tablet).ifPresent(found -> found.voters().cancelChange());
    }

    @Override
    public CompletableFuture<Void> transfer(TabletId tablet, NodeId to) {
        HostedTablet found = hosted.get(tablet);
        return found == null ? notHeld(tablet) : LeadershipTransfer.to(to, found, server, submit);
    }

    public RaftTransport transport() {
        return transport;
    }

    /** Changes the voters of a tablet that this node leads, unless they differ from {@code before}. */
    public CompletableFuture<Void> changeVoters(TabletId tablet, List<PeerId> before, List<PeerId> after) {
        return hosted(tablet).map(found -> found.voters().change(before, after)).orElseGet(() -> notHeld(tablet));
    }

    /** Ratis closes a replica that loses its vote, which is no failure. This node may hear of its move only later. */
    private boolean mayLoseVote(TabletId tablet) {
        RaftPeers peers = config.peers().get();
        return peers.leaving()
                || placedVoters.find(tablet).isPresent()
                || !peers.voters().contains(peers.self())
                || peers.addresses().size() > Placement.REPLICAS_DEFAULT;
    }

    public ReplicaCopies copies() {
        return copies;
    }

    /** Transfers all leaderships as far as other nodes accept them in time, then stops. Can be repeated. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        lifecycle.stop();
        watchdog.stop();
        handOver()
                .ifPresentOrElse(
                        reason -> LOG.info(
                                "stopping while still leading tablets, because no other node took over reason={}",
                                reason),
                        RaftHost::awaitFirstEntries);
        reads.endScans();
        try {
            server.close();
        } catch (IOException | RuntimeException e) {
            LOG.warn("the Raft server did not close cleanly", e);
        }
        transport.close();
        hosted.values().forEach(HostedTablet::close);
        callbackses.forEach(CallbackThread::close);
        reads.close();
        fetching.close();
        flushing.shutdownNow();
        RatisMeters.inUse().detach(config.node(), parts.meters());
    }

    /** This node's replica of a tablet, if it holds one. */
    public Optional<HostedTablet> hosted(TabletId tablet) {
        return Optional.ofNullable(hosted.get(tablet));
    }

    /** Transfers all leaderships as far as other nodes accept them in time; returns why not all. Blocks. */
    public Optional<String> handOver() {
        CompletableFuture<?>[] offers = hosted.values().stream()
                .filter(HostedTablet::leads)
                .map(led -> offer(led, space::hasRoom))
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(offers).get(config.limits().closeMax().toMillis(), TimeUnit.MILLISECONDS);
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        } catch (ExecutionException | TimeoutException e) {
            return Optional.of(Failures.text(e));
        }
    }

    /**
     * A new leader's first entry starts a new segment, which makes Ratis evict cached ones. If the log is closed
     * meanwhile, the two deadlock (SegmentedRaftLog.close joins the thread that waits for its lock).
     */
    private static void awaitFirstEntries() {
        try {
            Thread.sleep(NEW_LEADER_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void giveAway(HostedTablet led, Predicate<NodeId> eligible) {
        CompletableFuture<Void> unused = offer(led, eligible).whenComplete((done, thrown) -> {
            // A node that nobody can call does not learn that its transfer has succeeded.
            if (thrown != null && led.leads()) {
                LOG.warn("no other node took over leadership tablet={} reason={}", led.tablet(), Failures.text(thrown));
            }
        });
    }

    private CompletableFuture<Void> offer(HostedTablet led, Predicate<NodeId> eligible) {
        return LeadershipTransfer.toNearest(led, server, submit, eligible, fitness.unfitNodes(), avoidedNodes.get());
    }

    private Optional<TabletStateMachine> stateMachineOf(RaftGroupId group) {
        return hosted(GroupIds.numberOf(group))
                .filter(each -> each.group().equals(group))
                .map(HostedTablet::stateMachine);
    }

    private StateMachine newStateMachine(RaftGroupId group) {
        TabletId tablet = groups.tabletOf(group);
        CallbackThread callbacks = callbackses.get(tablet.value() % callbackses.size());
        Executor fetches = fetching.of(
                tablet,
                () -> placedVoters
                        .find(tablet)
                        .filter(voters -> !voters.contains(config.peers().get().self()))
                        .isPresent());
        HostedTablet made =
                new HostedTablet(tablet, group, config, parts, submit, callbacks, fetches, reads, space, loads);
        hosted.put(tablet, made);
        return made.stateMachine();
    }

    private SnapshotScheduler newDuty(HostedTablet of) {
        return new SnapshotScheduler(of, config, parts.withFatal(of.failures()), submit, flushing, System.nanoTime());
    }

    private <T> CompletableFuture<T> notHeld(TabletId tablet) {
        return CompletableFuture.failedFuture(
                ProposeFailure.notLeader("this node does not lead " + tablet, leaderOf(tablet)));
    }
}
