package io.sluice.node.app;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.node.api.encryption.NodeKeys;
import io.sluice.node.app.config.AccessSettings;
import io.sluice.node.app.config.ConfigLoader;
import io.sluice.node.app.config.MemberSettings;
import io.sluice.node.app.config.NodeConfig;
import io.sluice.node.app.config.TlsSettings;
import io.sluice.node.app.config.WatchedConfig;
import io.sluice.node.app.log.LogBuffer;
import io.sluice.node.app.meters.Histograms;
import io.sluice.node.app.meters.ProcessMeters;
import io.sluice.node.app.recovery.Recovery;
import io.sluice.node.app.recovery.RestoreNetwork;
import io.sluice.node.app.routes.HealthFile;
import io.sluice.node.app.routes.Preparation;
import io.sluice.node.app.tasks.PeriodicTasks;
import io.sluice.node.app.tls.NodeTls;
import io.sluice.node.app.tls.TlsException;
import io.sluice.node.app.warmup.ReportedClusterState;
import io.sluice.node.app.warmup.ScratchLoad;
import io.sluice.node.app.warmup.ScratchNodes;
import io.sluice.node.app.warmup.WarmUp;
import io.sluice.node.cluster.Formation;
import io.sluice.node.cluster.ListedMembers;
import io.sluice.node.cluster.disk.SlowDiskWatch;
import io.sluice.node.cluster.fitness.FitnessWatch;
import io.sluice.node.cluster.peer.FormerMembers;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.cluster.peer.Probes;
import io.sluice.node.cluster.peer.RestoreFiles;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.edge.EdgeServer;
import io.sluice.node.edge.EdgeTls;
import io.sluice.node.edge.call.AuditLog;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.file.StoreFiles;
import io.sluice.node.storage.rocks.NativeLibrary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The composition root: creates all components of a node, starts them from storage up to the APIs, and stops them in
 * reverse order.
 */
final class Node {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final long OLDER_NODES_MILLIS = 10_000;

    private final NodeConfig config;
    private final WatchedConfig watchedConfig;
    private final Members members;
    private final FormerMembers formerMembers;
    private final String version;
    private final Fatal fatal;
    private final LogBuffer log;
    private final Clock clock;
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Readiness readiness = new Readiness();
    private final ShutdownSequence shutdown = new ShutdownSequence();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final WarmUp warmUp;

    /** What a node is started for. */
    private enum Use {
        MEMBER,
        ALONE,
        SCRATCH
    }

    /**
     * @param fatal ends the process; passed to the components that can detect a broken invariant
     * @param log belongs to the process
     * @param clock this node's part in the cluster's time
     */
    Node(NodeConfig config, Optional<Path> configFile, String version, Fatal fatal, LogBuffer log, Clock clock) {
        this.config = config;
        this.watchedConfig = new WatchedConfig(new ConfigLoader(System.getenv()), configFile, config);
        this.members = NodeSettings.members(config);
        this.formerMembers = new FormerMembers(configFile, members);
        this.version = version;
        this.fatal = fatal;
        this.log = log;
        this.clock = clock;
        this.warmUp = new WarmUp(config.warmUpMax(), System::nanoTime);
    }

    /** Starts all components and returns when the node runs; it may not be ready yet. */
    void start() throws StartException {
        start(List.of(bindAddress()), Use.MEMBER, Preparation.none());
    }

    /** Starts a node that never has others. Only its public APIs listen on the addresses. */
    void startAlone(List<InetAddress> apis, Preparation preparation) throws StartException {
        readiness.require(preparation::obstacle);
        start(apis, Use.ALONE, preparation);
    }

    List<String> reasonsNotReady() {
        return readiness.reasons();
    }

    private void start(List<InetAddress> apis, Use use, Preparation preparation) throws StartException {
        long began = System.nanoTime();
        writeHealthFile();
        AccessSetup.requireClosedMetrics(config);
        NodeTls tls = certificates();
        DataDir dataDir = DataDir.open(config.dataDir(), config.nodeId());
        shutdown.add("data-dir", dataDir::close);
        ScratchLoad.deleteLeftovers(config);
        PeerSetup peers = PeerSetup.of(config, members, formerMembers, tls.peers(), readiness);
        NodeKeys keys = loadKeys(dataDir);
        measure(dataDir);

        tls.watch(registry);
        shutdown.add("certificate-watch", tls::close);
        // The HTTP port starts first and stops last, so that /readyz can report a long recovery or shutdown.
        HttpApiServer http = startHttp(apis, tls.edge(), preparation);
        NativeLibrary.load(dataDir.path());
        recover(dataDir, new RestoreNetwork(config.bindAddress(), peers.tls()));
        boolean restarted = Files.exists(dataDir.path().resolve("raft"));
        if (use == Use.ALONE) {
            Formation.foundAlone(dataDir.path(), config.nodeId());
        }
        FitnessWatch fitness = newFitnessWatch(dataDir);
        ReplicationServices replication = new ReplicationServices(
                config,
                members,
                formerMembers,
                peers.tls(),
                dataDir.path(),
                keys,
                status -> fitness.addTo(status.setWarmingUp(warmUp.isRunning())),
                version,
                registry,
                clock,
                fatal,
                shutdown);
        readiness.startWaitsFor(replication::waitsFor);
        ReplicationServices.Running running = replication.start(use == Use.SCRATCH);
        watchFitness(fitness, new PeerChannels(members, peers.tls()), running);
        peers.followUpgrade(running);
        watchKeys(keys, running);
        addListedMembers(running);
        deleteOnceAllRun(new RestoreFiles(dataDir.path()).directory(), running);
        reportReadiness(running);
        AuditLog.Gate audit = LogSetup.auditGate(config.logging(), log);
        EdgeServer edge =
                ApiServers.start(config, tls.edge(), dataDir.path(), running, registry, shutdown, http, audit);
        boolean founding = !restarted && members.peer().incarnation().isEmpty();
        warmUp(new ReportedClusterState(running.serving(), founding), edge);
        shutdown.add("hand-over", () -> handOver(running, edge));
        readiness.started();
        sayStarted(dataDir, began);
    }

    private void measure(DataDir dataDir) {
        registry.config().commonTags("node", config.nodeId().value()).meterFilter(new Histograms());
        Gauge.builder("sluice.node.ready", readiness, answer -> answer.reasons().isEmpty() ? 1 : 0)
                .description("1 while the node is ready for work; /readyz tells why it is not")
                .register(registry);
        log.bindTo(registry);
        ProcessMeters meters = new ProcessMeters(registry, dataDir.path(), version);
        shutdown.add("meters", meters::close);
    }

    private void reportReadiness(ReplicationServices.Running running) {
        readiness.require(running.serving()::obstacle);
        readiness.note(running.disks()::notice);
        readiness.note(formerMembers::notice);
        readiness.note(() -> running.tierReport().problems().isEmpty()
                ? Optional.empty()
                : Optional.of("the tier has a problem; see 'sluice tier status'"));
        readiness.note(running.serving()::notice);
        readiness.note(() -> running.serving().stalled().notice());
        readiness.note(running.serving()::damageNotice);
        readiness.note(running.serving()::olderNodes);
        running.tasks()
                .every(
                        OLDER_NODES_MILLIS,
                        "older-nodes",
                        () -> running.serving().olderNodes().ifPresent(LOG::warn));
        readiness.note(() ->
                running.router().origin().filter(CatalogReply.Origin::paused).map(paused -> Recovery.PAUSED));
    }

    private FitnessWatch newFitnessWatch(DataDir dataDir) {
        SlowDiskWatch disk =
                new SlowDiskWatch(dataDir.path().resolve("raft"), config.raft().slowDiskPause(), System::nanoTime);
        return new FitnessWatch(members, disk, config.raft().electionTimeoutMax(), System::nanoTime);
    }

    private void watchFitness(FitnessWatch fitness, PeerChannels forProbes, ReplicationServices.Running running) {
        Probes probes =
                new Probes(members, forProbes, running.tablets().transport().connections());
        shutdown.add("probes", probes::close);
        running.tablets().setAvoidedNodes(running.serving()::preferNotToLead);
        fitness.start(running.serving().reachability(), probes, running.tablets(), registry);
        shutdown.add("fitness-watch", fitness::close);
        readiness.require(fitness::obstacle);
        readiness.note(fitness::notice);
    }

    private void addListedMembers(ReplicationServices.Running running) {
        ListedMembers listed = new ListedMembers(
                () -> NodeSettings.membersToAdd(watchedConfig.current()),
                members,
                running.tablets(),
                running.catalog(),
                running.statusPoll(),
                running.memberAdministration());
        running.tasks().every(ListedMembers.ROUND_MILLIS, "listed-members", listed::round);
    }

    private void writeHealthFile() {
        if (!config.healthFile().isEmpty()) {
            HealthFile file =
                    new HealthFile(Path.of(config.healthFile()), Liveness::deadlockedThreads, readiness::reasons);
            PeriodicTasks tasks = new PeriodicTasks(LOG);
            tasks.once("health-file", file::write);
            tasks.every(HealthFile.WRITE_MILLIS, "health-file", file::write);
            shutdown.add("health-file", tasks::close);
        }
    }

    private void warmUp(ReportedClusterState state, EdgeServer edge) {
        ScratchLoad load = new ScratchLoad(config, (scratch, failed) -> new ScratchNode(scratch, log, failed));
        shutdown.add("warm-up", load::close);
        readiness.require(warmUp::obstacle);
        warmUp.start(load, state, ready -> {
            if (ready) {
                edge.serve();
            } else {
                edge.drain();
            }
        });
    }

    /** Comes first in a stop: while the APIs still answer, their responses lead clients to the new leaders. */
    private void handOver(ReplicationServices.Running running, EdgeServer edge) {
        edge.drain();
        var unused = running.tablets().handOver(); // tried again when Raft stops
    }

    /** Stops all components within {@code stopTimeout}. Can be called repeatedly. */
    void stop() {
        LOG.info("stopping");
        readiness.stopping();
        warmUp.stop();
        fatal.expectStop();
        boolean orderly = shutdown.stop(config.stopTimeout());
        LOG.atInfo().addKeyValue("orderly", orderly).log("stopped");
        stopped.countDown();
    }

    /** Blocks until the node has stopped; throws when it is no longer a member. */
    void awaitStop() throws InterruptedException, StartException {
        while (!stopped.await(1, TimeUnit.SECONDS)) {
            if (members.isRemoved()) {
                throw ReplicationServices.removed(members);
            }
        }
    }

    private void recover(DataDir dataDir, RestoreNetwork network) throws StartException {
        readiness.startWaitsFor(() -> Optional.of("replaying a backup"));
        try {
            new Recovery(dataDir.path(), members, NodeSettings.store(config.storage()), network, Clock.systemUTC())
                    .runIfStaged();
        } catch (IOException | UncheckedIOException | StoreFailure | LaterFormatException e) {
            throw new StartException(ExitCode.DATA_DIR, "cannot restore: " + e.getMessage(), e);
        }
    }

    /** A node that reports its status has ended its part of a restore. */
    private void deleteOnceAllRun(Path published, ReplicationServices.Running running) {
        if (Files.exists(published)) {
            running.tasks().every(TimeUnit.SECONDS.toMillis(10), "restore-files", () -> {
                try {
                    if (running.statusPoll().latest().keySet().containsAll(members.voters())) {
                        StoreFiles.delete(published);
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }

    private InetAddress bindAddress() throws StartException {
        try {
            InetAddress address = InetAddress.getByName(config.bindAddress());
            if (!address.isLoopbackAddress() && config.access().mode() == AccessSettings.Mode.DEVELOPMENT) {
                throw new StartException(
                        ExitCode.CONFIG,
                        "access.mode development requires a loopback bindAddress, but it is " + config.bindAddress()
                                + ": change one of them",
                        null);
            }
            return address;
        } catch (UnknownHostException unknown) {
            throw new StartException(
                    ExitCode.UNAVAILABLE, "cannot resolve bindAddress " + config.bindAddress(), unknown);
        }
    }

    private NodeTls certificates() throws StartException {
        TlsSettings settings = config.tls();
        if (!bindAddress().isLoopbackAddress() && !settings.servesClients()) {
            LOG.atWarn()
                    .addKeyValue("bindAddress", config.bindAddress())
                    .log("traffic between nodes is encrypted, client traffic is not: set tls.certificateFile");
        }
        try {
            return NodeTls.load(settings, members::hosts);
        } catch (TlsException refused) {
            throw new StartException(ExitCode.CONFIG, "tls: " + refused.getMessage(), refused);
        }
    }

    private HttpApiServer startHttp(List<InetAddress> apis, Optional<EdgeTls> tls, Preparation preparation)
            throws StartException {
        List<InetSocketAddress> addresses = apis.stream()
                .map(address -> new InetSocketAddress(address, config.self().httpPort()))
                .toList();
        HttpApiServer http = new HttpApiServer(
                addresses,
                config.http(),
                AccessSetup.needsKeys(config),
                tls,
                registry,
                Liveness::deadlockedThreads,
                readiness,
                preparation);
        http.start();
        shutdown.add("http", http::close);
        return http;
    }

    private String tlsWords() {
        String clients = config.tls().servesClients() ? "clients" : "";
        String peers = config.tls().servesPeers() || AccessSetup.needsKeys(config) ? "peers" : "";
        String both = clients + (clients.isEmpty() || peers.isEmpty() ? "" : "+") + peers;
        return both.isEmpty() ? "none" : both;
    }

    private void sayStarted(DataDir dataDir, long began) {
        MemberSettings self = config.self();
        LOG.atInfo()
                .addKeyValue("node", config.nodeId())
                .addKeyValue("version", version)
                .addKeyValue("pid", ProcessHandle.current().pid())
                .addKeyValue("bind", config.bindAddress())
                .addKeyValue("grpc", self.grpcPort())
                .addKeyValue("http", self.httpPort())
                .addKeyValue("peer", self.peerPort())
                .addKeyValue("tls", tlsWords())
                .addKeyValue("dataDir", dataDir.path().toAbsolutePath())
                .addKeyValue("tookMillis", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began))
                .log("node started");
    }

    private NodeKeys loadKeys(DataDir dataDir) throws StartException {
        try {
            return new NodeKeys(config.encryption().path(), config.encryption().lostKeys(), dataDir.path());
        } catch (IOException e) {
            throw new StartException(ExitCode.CONFIG, String.valueOf(e.getMessage()), e);
        }
    }

    /** A restored node learns only from its catalog which keys it needs. */
    private void watchKeys(NodeKeys keys, ReplicationServices.Running running) throws StartException {
        Supplier<EncryptionKeys> recorded = () -> running.catalog()
                .cluster()
                .map(CatalogReply.Cluster::encryptionKeys)
                .orElse(EncryptionKeys.NONE);
        try {
            keys.follow(recorded.get());
        } catch (IOException e) {
            throw new StartException(ExitCode.CONFIG, String.valueOf(e.getMessage()), e);
        }
        keys.measure(registry);
        keys.cipher().failures().start(() -> running.statusPoll().latest().values(), registry);
        readiness.note(keys::notice);
        readiness.require(keys.cipher()::obstacle);
        running.tasks()
                .every(
                        NodeKeys.RELOAD_MILLIS,
                        "encryption-keys",
                        () -> {
                            keys.reload();
                            try {
                                keys.follow(recorded.get());
                                if (keys.needsConfirmation()) {
                                    keys.confirm(running.memberAdministration()
                                            .describe(System.nanoTime() + TimeUnit.SECONDS.toNanos(5))
                                            .encryptionKeys());
                                }
                            } catch (IOException e) {
                                fatal.broken("cannot use the cluster's encryption keys", e);
                            }
                        },
                        keys::needsConfirmation);
    }

    /** A node of the warm-up. It reports a failure, where a real node ends the process. */
    private static final class ScratchNode implements ScratchNodes.Member {
        private final Node node;
        private final Consumer<String> failed;

        ScratchNode(NodeConfig config, LogBuffer log, Consumer<String> failed) {
            this.failed = failed;
            Fatal fatal = new Fatal(
                    line -> {}, code -> failed.accept("a scratch node has failed; logging.level debug shows why"));
            this.node = new Node(config, Optional.empty(), "scratch", fatal, log, Clock.systemUTC());
        }

        @Override
        public void start() {
            try {
                node.start(List.of(node.bindAddress()), Use.SCRATCH, Preparation.none());
            } catch (StartException | RuntimeException e) {
                failed.accept(e.toString());
            }
        }

        @Override
        public boolean isReady() {
            return node.reasonsNotReady().isEmpty();
        }

        @Override
        public void stop() {
            node.stop();
        }
    }
}
