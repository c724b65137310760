package io.sluice.node.app;

import io.micrometer.core.instrument.MeterRegistry;
import io.netty.util.Timer;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sluice.node.api.encryption.NodeKeys;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.app.config.NodeConfig;
import io.sluice.node.app.meters.StoreMeters;
import io.sluice.node.app.tasks.PeriodicTasks;
import io.sluice.node.cluster.Administration;
import io.sluice.node.cluster.BackupSnapshots;
import io.sluice.node.cluster.ClusterAdministration;
import io.sluice.node.cluster.DiskStatus;
import io.sluice.node.cluster.Formation;
import io.sluice.node.cluster.LastBackup;
import io.sluice.node.cluster.LeaderTransfers;
import io.sluice.node.cluster.LogEnds;
import io.sluice.node.cluster.MemberAdministration;
import io.sluice.node.cluster.MemberDiscovery;
import io.sluice.node.cluster.PeerServer;
import io.sluice.node.cluster.ShrinkGuard;
import io.sluice.node.cluster.StatusPoll;
import io.sluice.node.cluster.TicklessTimer;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.OutboundBudget;
import io.sluice.node.cluster.peer.ClockRounds;
import io.sluice.node.cluster.peer.ClusterClock;
import io.sluice.node.cluster.peer.FormerMembers;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.cluster.peer.PeerReplicas;
import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.cluster.placement.CopyPolicy;
import io.sluice.node.cluster.placement.NodeSurvey;
import io.sluice.node.cluster.placement.PlacementAdministration;
import io.sluice.node.cluster.placement.PlacementCatalog;
import io.sluice.node.cluster.placement.PlacementTasks;
import io.sluice.node.cluster.placement.ReplicaKeeper;
import io.sluice.node.cluster.placement.ServingState;
import io.sluice.node.cluster.placement.SpareTablets;
import io.sluice.node.cluster.replica.PeerCheckpoints;
import io.sluice.node.cluster.replica.ReplicaComparison;
import io.sluice.node.cluster.replica.ReplicaDigestSource;
import io.sluice.node.cluster.replica.ReplicaDigests;
import io.sluice.node.cluster.replica.ReplicaFileCheck;
import io.sluice.node.cluster.replica.ReplicaVerifier;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.cluster.routing.TabletRouter;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.edge.queue.browse.PayloadFilters;
import io.sluice.node.leader.CatalogDuties;
import io.sluice.node.leader.FormatDuty;
import io.sluice.node.leader.KindDuties;
import io.sluice.node.leader.Leadership;
import io.sluice.node.leader.MemberDuty;
import io.sluice.node.leader.queue.QueuePermissions;
import io.sluice.node.leader.quota.UsageDuty;
import io.sluice.node.leader.stream.ShardWatch;
import io.sluice.node.leader.stream.tier.TierReader;
import io.sluice.node.leader.stream.tier.TierReport;
import io.sluice.node.leader.topic.Fanout;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.raft.api.LostData;
import io.sluice.node.raft.api.PeerTls;
import io.sluice.node.raft.api.RaftParts;
import io.sluice.node.raft.api.Tablets;
import io.sluice.node.storage.SegmentTransfer;
import io.sluice.node.storage.StoreEngine;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and connects the layers between disk and API: storage, raft, cluster and leader. */
final class ReplicationServices {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationServices.class);

    /** How soon a node creates a replica that the catalog assigns to it. */
    private static final long KEEPER_MILLIS = 500;

    /**
     * How soon a node learns that the disks of other nodes are nearly full; the remaining space must last that long.
     */
    private static final long DISKS_MILLIS = 500;

    /**
     * Each run polls the status of every node. Leadership moves only if two consecutive runs agree, so it follows a
     * change within two runs.
     */
    private static final long DUTIES_MILLIS = 2_000;

    /** How soon a new or upgraded cluster enables the newest format that all nodes support. */
    private static final long FORMAT_MILLIS = 500;

    private static final long SNAPSHOTS_MILLIS = 5_000;
    private static final long DISK_STATUS_MILLIS = 2_000;

    /** How soon each step of a change of members follows the one before. */
    private static final long MEMBERS_MILLIS = 500;

    /** As often as the statuses arrive that tell of new members. */
    private static final long DISCOVERY_MILLIS = 500;

    private final NodeConfig config;
    private final Members members;
    private final FormerMembers formerMembers;
    private final Optional<PeerTls> tls;
    private final Path dataDir;
    private final DiskStatus disk;
    private final CopyPolicy copies;
    private final String version;
    private final PayloadCipher cipher;
    private final MeterRegistry meters;
    private final Clock ownClock;
    private final Fatal fatal;
    private final ShutdownSequence shutdown;
    private final ShardWatch shardWatch = new ShardWatch();
    private final MemoryBudget memory;
    private final OutboundBudget outbound;
    private final TierReport tierReport = new TierReport();
    private final long beganNanos = System.nanoTime();
    private volatile boolean hurried;
    private volatile Optional<Formation> formation = Optional.empty();
    private final CompletableFuture<Tablets> tabletsLater = new CompletableFuture<>();
    private final CompletableFuture<CatalogCache> catalogLater = new CompletableFuture<>();
    private final CompletableFuture<Router> routerLater = new CompletableFuture<>();
    private final CompletableFuture<Fanout.Factory> fanoutsLater = new CompletableFuture<>();
    private final CompletableFuture<QueuePermissions> permissionsLater = new CompletableFuture<>();

    ReplicationServices(
            NodeConfig config,
            Members members,
            FormerMembers formerMembers,
            Optional<PeerTls> tls,
            Path dataDir,
            NodeKeys keys,
            Consumer<StatusResponse.Builder> report,
            String version,
            MeterRegistry meters,
            Clock ownClock,
            Fatal fatal,
            ShutdownSequence shutdown) {
        this.config = config;
        this.memory = MemoryBudget.ofHeapLess(config.tier().location().isEmpty() ? 0 : TierReader.CACHE_BYTES_MAX);
        this.outbound = ConnectionBudget.ofProcess().outbound(memory);
        this.members = members;
        this.formerMembers = formerMembers;
        this.tls = tls;
        this.dataDir = dataDir;
        List<Consumer<StatusResponse.Builder>> reports = List.of(keys::addTo, tierReport::addTo, report);
        this.disk = new DiskStatus(
                dataDir,
                config.raft().freeBytesMin().bytes(),
                config.cluster().zone(),
                reports,
                new LastBackup(dataDir, meters));
        this.copies = new CopyPolicy(
                members,
                () -> catalogLater.join().placement(),
                config.cluster().copyBytesPerSecond().bytes());
        this.version = version;
        this.cipher = keys.cipher();
        this.meters = meters;
        this.ownClock = ownClock;
        this.fatal = fatal;
        this.shutdown = shutdown;
    }

    /** What the API layer needs from the layers below. It completes the futures, which duties wait for. */
    record Running(
            Members members,
            RaftHost tablets,
            CatalogCache catalog,
            Router router,
            Administration administration,
            MemberAdministration memberAdministration,
            PlacementAdministration placement,
            StatusPoll statusPoll,
            PeriodicTasks tasks,
            BackupSnapshots snapshots,
            LogEnds logEnds,
            DiskWatch disks,
            LastBackup lastBackup,
            ClusterClock clock,
            ShardWatch shardWatch,
            MemoryBudget memory,
            OutboundBudget outbound,
            CompletableFuture<Fanout.Factory> fanouts,
            CompletableFuture<QueuePermissions> queuePermissions,
            PayloadCipher cipher,
            TierReport tierReport,
            ServingState serving) {}

    /** What the startup is waiting for, if it waits for other nodes or for an operator. */
    Optional<String> waitsFor() {
        return formation.flatMap(Formation::obstacle);
    }

    /**
     * Starts all components; blocks until this node belongs to a cluster.
     *
     * @param hurried founds the cluster without pauses, as a single node does; for nodes that share a process
     */
    Running start(boolean hurried) throws StartException {
        this.hurried = hurried;
        try {
            return run();
        } catch (IOException e) {
            throw new StartException(ExitCode.UNAVAILABLE, String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartException(ExitCode.UNAVAILABLE, "interrupted while waiting for the cluster to form", e);
        }
    }

    private Running run() throws IOException, InterruptedException, StartException {
        Timer timer = timer();

        PeerChannels channels = new PeerChannels(members, tls);
        shutdown.add("peer-channels", channels::close);
        ClusterClock clock = clock(members);
        Formation formation = formation(members, channels);
        this.formation = Optional.of(formation);
        Reachability reachability = reachability(members);
        PeerServer peers = new PeerServer(
                members, formation, config.bindAddress(), tls, version, this::uptimeMillis, clock, reachability, disk);
        peers.start();
        shutdown.add("peer-server", peers::close);
        ClockRounds clocks = new ClockRounds(members, channels, clock, timer);
        startRounds(clocks);
        String clusterId = formation.await();
        if (members.isRemoved()) {
            throw removed(members);
        }
        SegmentTransfer segments = new SegmentTransfer(startStorage(), Machines.TABLES);
        DutySetup duties = new DutySetup(catalogLater::join, routerLater::join, meters, shutdown);
        Leadership leadership = leadership(duties, timer);
        StoreRepair repair = new StoreRepair(copies::otherHolders, new PeerReplicas(channels), meters);
        RaftHost host = startRaft(clusterId, segments, repair, channels, leadership, clock);

        peers.serve(host.transport().server());
        CatalogCache catalog = new CatalogCache(host);
        catalogLater.complete(catalog);
        tabletsLater.complete(host);
        joinCatalog(formation, host, members);

        ReplicaDigests digests = new ReplicaDigests(new ReplicaDigestSource(host));
        shutdown.add("replica-digests", digests::close);
        ReplicaVerifier verifier = new ReplicaVerifier(new ReplicaFileCheck(host.copies(), segments, repair));
        shutdown.add("replica-verifier", verifier::close);
        int dedicatedTablets = config.cluster().dedicatedTabletsPerAccount();
        UsageDuty usage = duties.usage(host, dedicatedTablets);
        SpareTablets spares = duties.guarded(leadership, host, usage, dedicatedTablets);
        disk.measure(host); // the planner would take a replica without a size for empty
        peers.join(host, spares, host.copies(), segments, repair, digests, verifier);
        Duration electionTimeoutMax = config.raft().electionTimeoutMax();
        TabletRouter router =
                new TabletRouter(members, host, spares, channels, catalog, reachability, timer, electionTimeoutMax);
        routerLater.complete(router);

        shutdown.add("leadership", leadership::close);
        PeriodicTasks tasks = new PeriodicTasks(LOG);
        shutdown.add("rounds", tasks::close);
        repair.start(host, reachability, tasks);
        tasks.every(DISCOVERY_MILLIS, "tablet-outages", router::checkLeaders);
        duties.startTasks(tasks, leadership, host, usage);
        var started =
                new Started(formation, channels, reachability, timer, host, catalog, router, spares, tasks, verifier);
        followMembers(started, clocks);
        BackupSnapshots snapshots = new BackupSnapshots(dataDir.resolve("snapshots"), host, segments, repair);
        return startDuties(started, new StatusPoll(members, channels, peers, reachability), snapshots, digests, clock);
    }

    private StoreEngine startStorage() {
        StoreEngine engine = new StoreEngine(
                NodeSettings.store(config.storage()),
                config.raft().freeBytesMin().bytes());
        shutdown.add("storage", engine::close);
        disk.reportGarbage(() -> engine.garbageBytes(dataDir));
        return engine;
    }

    private RaftHost startRaft(
            String clusterId,
            SegmentTransfer segments,
            StoreRepair repair,
            PeerChannels channels,
            Leadership leadership,
            ClusterClock clock)
            throws IOException {

        RaftHost host = RaftHost.start(
                NodeSettings.raft(config, clusterId, members, dataDir.resolve("raft"), tls),
                new RaftParts(
                        tablet -> Machines.create(new PayloadFilters(cipher)),
                        RocksTabletStore.opener(segments.engine(), new StoreMeters(meters, segments.engine()), repair),
                        leadership,
                        new PeerCheckpoints(channels, segments, repair, copies::bytesPerSecond, meters),
                        clock::millis,
                        meters,
                        cause -> fatal.broken("replication failed", cause)));
        shutdown.add("raft", host::close);

        return host;
    }

    private record Started(
            Formation formation,
            PeerChannels channels,
            Reachability reachability,
            Timer timer,
            RaftHost host,
            CatalogCache catalog,
            Router router,
            SpareTablets spares,
            PeriodicTasks tasks,
            ReplicaVerifier verifier) {}

    static StartException removed(Members members) {
        return new StartException(
                ExitCode.DATA_DIR,
                members.self() + " was removed from its cluster or replaced; to use this machine again, empty its"
                        + " data directory",
                null);
    }

    private void followMembers(Started on, ClockRounds clocks) {
        MemberDiscovery discovery = new MemberDiscovery(members, on.formation, on.channels, on.reachability);
        on.reachability.start(on.channels, on.host.transport().connections(), clocks, discovery::heard);
        on.tasks.every(DISCOVERY_MILLIS, "member-discovery", discovery::round);
        on.tasks.every(
                KEEPER_MILLIS,
                "replica-keeper",
                new ReplicaKeeper(members, on.formation, on.host, on.catalog, new PlacementCatalog(on.router), disk)
                        ::round,
                () -> pollsQuickly(on));
    }

    private Running startDuties(
            Started on, StatusPoll status, BackupSnapshots snapshots, ReplicaDigests digests, ClusterClock clock) {
        LeaderTransfers transfers = new LeaderTransfers(members, on.host, on.channels);
        DiskWatch disks = new DiskWatch(on.reachability, on.host, meters);
        MemberAdministration changes = new MemberAdministration(members, on.formation, on.router, status);

        String clusterId = on.formation.clusterId();
        on.tasks.every(DISKS_MILLIS, "disk-watch", disks::update);
        on.tasks.every(
                DUTIES_MILLIS,
                "catalog-duties",
                new CatalogDuties(members, on.host, on.router, status, transfers, () -> form(clusterId, members))
                        ::round,
                () -> pollsQuickly(on));
        on.tasks.every(
                FORMAT_MILLIS,
                "formats",
                new FormatDuty(members, on.host, on.catalog, on.router, status, on.formation.foundingFormat())::round,
                () -> pollsQuickly(on));

        on.tasks.every(DISK_STATUS_MILLIS, "disk-status", () -> disk.measure(on.host));
        on.tasks.every(SNAPSHOTS_MILLIS, "backup-snapshots", snapshots::expire);
        ReplicaComparison comparison = new ReplicaComparison(members, on.channels, digests, on.timer);
        PlacementAdministration placement = startPlacement(on, status, changes);
        return new Running(
                members,
                on.host,
                on.catalog,
                on.router,
                new ClusterAdministration(
                        members, on.router, status, transfers, comparison, placement::addTablets, on.timer),
                changes,
                placement,
                status,
                on.tasks,
                snapshots,
                new LogEnds(clusterId, members, changes, status, clock, on.router),
                disks,
                disk.lastBackup(),
                clock,
                shardWatch,
                memory,
                outbound,
                fanoutsLater,
                permissionsLater,
                cipher,
                tierReport,
                new ServingState(members, on.host, on.catalog, on.router, on.reachability, System.nanoTime()));
    }

    private PlacementAdministration startPlacement(Started on, StatusPoll status, MemberAdministration changes) {
        NodeSurvey survey = new NodeSurvey(members, config.cluster().repairAfter(), System::nanoTime);
        var placement = new PlacementAdministration(new PlacementCatalog(on.router), status, survey);
        ShrinkGuard shrinks = new ShrinkGuard(members, on.channels, on.reachability, on.host, on.verifier);
        new PlacementTasks(members, on.host, on.catalog, placement, shrinks)
                .start(on.tasks::every, on.tasks::once, on.spares, on.formation.foundingFormat(), meters);
        Supplier<List<PeerId>> deadWithoutReplicas =
                () -> on.catalog.cluster().map(placement::deadWithoutReplicas).orElse(List.of());
        MemberDuty duty = new MemberDuty(members, on.host, changes, deadWithoutReplicas, shrinks);
        on.tasks.every(MEMBERS_MILLIS, "members", duty::round);
        return placement;
    }

    private Leadership leadership(DutySetup duties, Timer timer) {
        ExecutorService leading = Executors.newSingleThreadExecutor(new DefaultThreadFactory("leader", true));
        shutdown.add("leader-work", leading::shutdownNow);
        List<KindDuties> kinds = duties.ofEachKind(fanoutsLater, permissionsLater, shardWatch, memory, outbound);
        return new Leadership(tabletsLater::join, catalogLater::join, routerLater::join, timer, leading, kinds);
    }

    private Timer timer() {
        Timer timer = new TicklessTimer();
        shutdown.add("timer", timer::stop);
        return timer;
    }

    private Reachability reachability(Members members) {
        Reachability reachability = new Reachability(members, System::nanoTime);
        shutdown.add("reachability", reachability::close);
        return reachability;
    }

    private void startRounds(ClockRounds rounds) {
        shutdown.add("clock-rounds", rounds::close);
        rounds.start();
    }

    /** The cluster time that log entries are stamped with; no single node's clock can move it. */
    private ClusterClock clock(Members members) {
        ClusterClock clock =
                new ClusterClock(members.self(), () -> members.voters().size(), ownClock, this::uptimeMillis);
        clock.measure(meters);
        return clock;
    }

    private long uptimeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
    }

    private boolean pollsQuickly(Started on) {
        return (members.others().isEmpty() || hurried)
                && (on.catalog
                                .cluster()
                                .filter(cluster -> cluster.tablets().stream().anyMatch(KnownTablet::servesData))
                                .isEmpty()
                        || on.host.held().stream()
                                .anyMatch(tablet -> on.router.format(tablet) < on.formation.foundingFormat()));
    }

    private Formation formation(Members members, PeerChannels channels) throws StartException {
        try {
            return new Formation(members, channels, dataDir, formerMembers);
        } catch (IllegalStateException | UncheckedIOException unusable) {
            throw new StartException(ExitCode.DATA_DIR, String.valueOf(unusable.getMessage()), unusable);
        }
    }

    private void joinCatalog(Formation formation, RaftHost host, Members members) throws StartException {
        if (!formation.joined()) {
            host.create(TabletId.CATALOG, members.peer().incarnation().isEmpty() ? members.voters() : List.of())
                    .join();
            formation.noteJoined();
        } else if (!host.lifecycle().exists(TabletId.CATALOG)) {
            throw new StartException(
                    ExitCode.UNAVAILABLE, "this node has lost its replica of the catalog: " + LostData.REMEDY, null);
        }
    }

    private CatalogCommand.Form form(String clusterId, Members members) {

        return new CatalogCommand.Form(
                clusterId,
                Formation.newSecret(),
                members.all(),
                config.cluster().dataTablets());
    }
}
