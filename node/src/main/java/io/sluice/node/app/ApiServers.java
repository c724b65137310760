package io.sluice.node.app;

import com.google.common.collect.Lists;
import io.grpc.BindableService;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sluice.api.v1.RestoreNeeds;
import io.sluice.node.api.access.CertificateScopes;
import io.sluice.node.api.encryption.KeySurveys;
import io.sluice.node.app.config.NodeConfig;
import io.sluice.node.app.config.ProviderSettings;
import io.sluice.node.app.meters.MemoryMeters;
import io.sluice.node.app.tasks.PeriodicTasks;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.routing.NearestReplicas;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.edge.AccessMode;
import io.sluice.node.edge.EdgeConfig;
import io.sluice.node.edge.EdgeServer;
import io.sluice.node.edge.EdgeTls;
import io.sluice.node.edge.admin.AccountEndpoint;
import io.sluice.node.edge.admin.AdminBinder;
import io.sluice.node.edge.admin.AdminEndpoint;
import io.sluice.node.edge.admin.BackupEndpoint;
import io.sluice.node.edge.admin.ClusterEndpoint;
import io.sluice.node.edge.admin.EncryptionEndpoint;
import io.sluice.node.edge.admin.PlacementEndpoint;
import io.sluice.node.edge.admin.RestorePause;
import io.sluice.node.edge.admin.RoleEndpoint;
import io.sluice.node.edge.admin.TierEndpoint;
import io.sluice.node.edge.bucket.BucketRoute;
import io.sluice.node.edge.call.ApiMetrics;
import io.sluice.node.edge.call.AuditLog;
import io.sluice.node.edge.call.Authenticator;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.call.CertificateAuthenticator;
import io.sluice.node.edge.call.PauseDetector;
import io.sluice.node.edge.creator.QueuePolicyPermissions;
import io.sluice.node.edge.creator.WorkPermissions;
import io.sluice.node.edge.definition.DefinitionEndpoint;
import io.sluice.node.edge.item.ItemEndpoint;
import io.sluice.node.edge.keys.AccessKeyOperations;
import io.sluice.node.edge.keys.IdentityEndpoint;
import io.sluice.node.edge.keys.RoleOperations;
import io.sluice.node.edge.keys.SealingCheck;
import io.sluice.node.edge.overview.OverviewEndpoint;
import io.sluice.node.edge.queue.Pauses;
import io.sluice.node.edge.queue.QueueEndpoint;
import io.sluice.node.edge.queue.message.Receipts;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.rebalance.RelocationPlans;
import io.sluice.node.edge.resource.PolicyCache;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.edge.stream.ShardScaler;
import io.sluice.node.edge.stream.StreamEndpoint;
import io.sluice.node.edge.stream.shard.BacklogPacer;
import io.sluice.node.edge.stream.shard.LocalShards;
import io.sluice.node.edge.topic.TopicEndpoint;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.edge.wire.AllowedOrigins;
import io.sluice.node.edge.wire.JsonApi;
import io.sluice.node.edge.wire.Proxies;
import io.sluice.node.edge.wire.WireEndpoint;
import io.sluice.node.edge.wire.shape.AwsModels;
import io.sluice.node.edge.wire.shape.ServiceModel;
import io.sluice.node.leader.queue.QueuePermissions;
import io.sluice.node.leader.stream.tier.TierReader;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.Processors;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.Tablets;
import io.sluice.node.worker.outbound.ProviderClients;
import io.sluice.node.worker.outbound.Providers;
import io.sluice.node.worker.topic.DeliveryParts;
import io.sluice.node.worker.topic.EnvelopeSigner;
import io.sluice.node.worker.topic.TopicFanouts;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the public gRPC and AWS APIs and connects them to the replication services. */
final class ApiServers {
    private static final Logger LOG = LoggerFactory.getLogger(ApiServers.class);

    private static final int ADMIN_CALLS_MAX = 8;

    private ApiServers() {}

    static EdgeServer start(
            NodeConfig config,
            Optional<EdgeTls> tls,
            Path dataDir,
            ReplicationServices.Running running,
            MeterRegistry meters,
            ShutdownSequence shutdown,
            HttpApiServer http,
            AuditLog.Gate audit)
            throws StartException {
        EdgeConfig edge = NodeSettings.edge(config, http.bindAddresses(), ConnectionBudget.ofProcess());
        AwsModels models = new AwsModels();
        SecureRandom random = new SecureRandom();
        PeriodicTasks tasks = running.tasks().newGroup();
        shutdown.add("edge-rounds", tasks::close);
        AccessSetup access = AccessSetup.of(config, edge, dataDir, running, random, tasks);
        Authenticator callers = known(
                tls,
                edge.account(),
                NodeSettings.scopes(config.tls()),
                http.preparation().holdBack(access.callers()));
        Executor readers = readers(shutdown); // stops after the timer, which gives it work
        ServiceParts parts = parts(edge, running, callers, callIds(running, random, tasks), timer(shutdown), audit);
        MemoryMeters.register(running.memory(), meters);
        tasks.every(TimeUnit.SECONDS.toMillis(1), "memory-budget", running.memory()::tick);
        http.metricsAccess().use(access.callers(), edge.account());
        QueueEndpoint queues = queues(parts, edge, running, NodeSettings.pauses(config.edge(), access.mode()));
        Optional<WorkPermissions> work = workPermissions(queues, access, running);
        ProviderClients providers = ProviderSetup.open(config.topics(), access.mode(), running.members(), tasks);
        shutdown.add("providers", providers::close);
        DeliveryParts deliveries = deliveries(parts, edge, config.topics(), running, access, providers, http);
        prepareSigner(deliveries.signer(), config, running, tasks);
        TopicEndpoint topics =
                new TopicEndpoint(parts, providers, access.seal(), config.edge().showAddedAttributes());
        TierSetup tier = TierSetup.start(config.tier(), dataDir, running, meters, shutdown);
        StreamEndpoint streams = streams(parts, running, tier.reader(), meters, tasks, readers);
        PipeSetup pipes = PipeSetup.of(
                new PipeSetup.Parts(config, running, parts, access, providers, queues, streams, models, work),
                meters,
                shutdown);
        ItemEndpoint items = new ItemEndpoint(parts);
        IdentityEndpoint identity = new IdentityEndpoint(parts, access.login());
        ApiMetrics metrics = new ApiMetrics(meters);
        List<ServiceEndpoint> services = Lists.newArrayList(queues, topics, streams, pipes.groups(), items, identity);
        services.addAll(List.of(pipes.firehose(), pipes.channels(), pipes.streamQueues()));
        services.add(new DefinitionEndpoint(parts, queues, pipes.groups(), providers));
        services.add(overview(parts, running, tasks, shutdown));
        List<BindableService> administration = administration(config, parts, running, access, tier, shutdown);
        EdgeServer server = new EdgeServer(edge, tls, services, administration, metrics, running.memory());
        listen(server, edge, shutdown);
        pipes.groups().start();
        pipes.workers().start();
        shutdown.add("pipes", () -> pipes.workers().stop(config.stopTimeout().dividedBy(3)));
        List<WireEndpoint.Served> aws = List.of(
                served(models.named("sqs"), queues),
                served(models.named("sns"), topics),
                served(models.named("kinesis"), streams, pipes.channels(), pipes.streamQueues()),
                served(models.named("firehose"), pipes.firehose()),
                served(models.named("dynamodb"), items),
                served(models.named("sts"), identity));
        Stream<BindableService> grpc = Stream.concat(services.stream(), administration.stream());
        serveHttp(config, access, metrics, running.memory(), http, aws, grpc);
        shutdown.add("aws", http::stopServingAws);
        return server;
    }

    private static WireEndpoint.Served served(ServiceModel model, ServiceEndpoint... by) {
        return new WireEndpoint.Served(
                model, Stream.of(by).map(ServiceEndpoint::bindService).toList());
    }

    private static ServiceParts parts(
            EdgeConfig edge,
            ReplicationServices.Running running,
            Authenticator callers,
            CallIds ids,
            ScheduledThreadPoolExecutor timer,
            AuditLog.Gate audit) {
        return new ServiceParts(
                running.router(),
                edge.region(),
                callers,
                ids,
                edge.times(),
                node -> running.members().address(node).grpc(),
                timer,
                running.clock()::millis,
                running.memory(),
                running.cipher(),
                audit);
    }

    private static OverviewEndpoint overview(
            ServiceParts parts, ReplicationServices.Running running, PeriodicTasks tasks, ShutdownSequence shutdown) {
        OverviewEndpoint overview = new OverviewEndpoint(parts, running.tablets());
        shutdown.add("overview", overview::close);
        tasks.every(
                OverviewEndpoint.SAMPLE_MILLIS,
                "rate-history",
                () -> overview.sample(running.serving().obstacle().isEmpty()));
        return overview;
    }

    private static void serveHttp(
            NodeConfig config,
            AccessSetup access,
            ApiMetrics metrics,
            MemoryBudget memory,
            HttpApiServer http,
            List<WireEndpoint.Served> services,
            Stream<BindableService> grpc) {
        WireEndpoint.Parts parts = new WireEndpoint.Parts(
                services,
                metrics,
                new SecureRandom(),
                config.edge().publicUrl().isEmpty() ? NodeSettings.scheme(config) : "",
                access.verifier(),
                access.developmentCaller(),
                new Proxies(config.http().trustedProxies()),
                config.edge().messageBytesMax().bytesAsInt(),
                memory);
        WireEndpoint aws = new WireEndpoint(parts, config.edge().region());
        JsonApi json = new JsonApi(grpc.map(BindableService::bindService).toList(), access.callers(), parts);
        http.limitPages(new AllowedOrigins(access.verifier().isPresent()));
        http.serve((context, request) -> BucketRoute.of(context.path(), context.query())
                .map(route -> json.serveBucketEvents(
                        context, request, route, config.edge().region()))
                .orElseGet(() -> config.http().console() && json.serves(request)
                        ? json.serve(context, request)
                        : aws.serve(context, request)));
        LOG.atInfo()
                .addKeyValue("access", access.mode())
                .addKeyValue("port", config.self().httpPort())
                .log(access.mode().sentence());
    }

    private static void listen(EdgeServer server, EdgeConfig edge, ShutdownSequence shutdown) throws StartException {
        try {
            server.start();
        } catch (IOException e) {
            throw new StartException(
                    ExitCode.UNAVAILABLE, "cannot open gRPC port " + edge.port() + ": " + e.getMessage(), e);
        }
        shutdown.add("edge", server::close);
    }

    private static QueueEndpoint queues(
            ServiceParts parts, EdgeConfig edge, ReplicationServices.Running running, Pauses pauses) {
        return new QueueEndpoint(new QueueEndpoint.Parts(
                running.members().self(),
                parts.router(),
                parts.callers(),
                edge.addresses(),
                new Receipts(() -> secret(running)),
                parts.ids(),
                parts.times(),
                parts.grpcAddresses(),
                pauses,
                parts.timer(),
                parts.clockMillis(),
                parts.memory(),
                running.cipher(),
                parts.audit()));
    }

    /**
     * The first envelope should not wait for its key. A single node derives it as soon as it has the catalog, and so
     * does one that warms up. Any other may be in a hurry, and waits until its processors have room.
     */
    private static void prepareSigner(
            EnvelopeSigner signer, NodeConfig config, ReplicationServices.Running running, PeriodicTasks tasks) {
        Processors processors = new Processors();
        boolean atOnce =
                running.members().others().isEmpty() || !config.warmUpMax().isZero();
        Runnable prepare = () -> {
            if (atOnce || processors.haveRoom()) {
                signer.prepare();
            }
        };
        tasks.until(signer::isPrepared, atOnce ? 50 : TimeUnit.MINUTES.toMillis(1), "envelope-key", prepare);
    }

    /** Lets schedules and moves begin. Empty in development mode. */
    private static Optional<WorkPermissions> workPermissions(
            QueueEndpoint queues, AccessSetup access, ReplicationServices.Running running) {
        Optional<WorkPermissions> work =
                Optional.of(queues.workPermissions()).filter(any -> access.mode() == AccessMode.KEYS);
        running.queuePermissions()
                .complete(work.<QueuePermissions>map(checked -> new QueuePolicyPermissions(checked, running.tablets()))
                        .orElse(QueuePermissions.UNCHECKED));
        return work;
    }

    /** Lets the deliveries of topics begin. */
    private static DeliveryParts deliveries(
            ServiceParts parts,
            EdgeConfig edge,
            ProviderSettings settings,
            ReplicationServices.Running running,
            AccessSetup access,
            Providers providers,
            HttpApiServer http) {
        EnvelopeSigner signer =
                new EnvelopeSigner(() -> secret(running).map(secret -> EnvelopeSigner.seed(secret, access.seal())));
        http.serveCertificate(signer::certificate);
        Optional<PolicyCache> policies = access.mode() == AccessMode.KEYS
                ? Optional.of(new PolicyCache(parts.router(), QueueRouting.POLICIES))
                : Optional.empty();
        Optional<WorkPermissions> subscriptions = policies.map(
                any -> new WorkPermissions(parts.router(), parts.region(), parts.clockMillis(), TopicRouting.POLICIES));
        DeliveryParts delivery = new DeliveryParts(
                parts.router(),
                edge.region(),
                edge.publicUrl(),
                Optional.of(settings.signingCertUrl()).filter(url -> !url.isEmpty()),
                signer,
                policies,
                subscriptions,
                providers,
                access.seal(),
                parts.clockMillis(),
                running.cipher());
        running.fanouts().complete(new TopicFanouts(delivery));
        return delivery;
    }

    private static StreamEndpoint streams(
            ServiceParts parts,
            ReplicationServices.Running running,
            TierReader tier,
            MeterRegistry meters,
            PeriodicTasks tasks,
            Executor readers) {
        Tablets tablets = running.tablets();
        BacklogPacer pacer = new BacklogPacer(new Processors()::haveRoom);
        tasks.every(
                () -> pacer.isIdle() ? PeriodicTasks.TICK_MILLIS : BacklogPacer.TICK_MILLIS,
                "backlog-pacer",
                pacer::tick);
        NearestReplicas nearest = new NearestReplicas(tablets, parts.router());
        LocalShards local = new LocalShards(
                nearest::query,
                nearest::isRemote,
                tablets::answered,
                running.shardWatch()::nextChange,
                readers,
                pacer,
                tier,
                running.cipher());
        ShardScaler scaler = new ShardScaler(parts.router(), local, parts.clockMillis());
        tasks.every(ShardScaler.ROUND_MILLIS, "shard-scaler", () -> {
            if (tablets.leads(TabletId.CATALOG)) {
                scaler.round().join();
            }
        });
        return new StreamEndpoint(parts, local, meters);
    }

    private static Optional<String> secret(ReplicationServices.Running running) {
        return running.catalog().cluster().map(CatalogReply.Cluster::secret);
    }

    /** Reads of shards may wait for the disk, so they leave the network's threads. */
    private static Executor readers(ShutdownSequence shutdown) {
        ExecutorService readers = Executors.newFixedThreadPool(
                Runtime.getRuntime().availableProcessors(), new DefaultThreadFactory("shard-reader", true));
        shutdown.add("shard-readers", readers::shutdownNow);
        return readers;
    }

    /** If clients may present certificates, a certificate identifies the caller before anything else does. */
    private static Authenticator known(
            Optional<EdgeTls> tls, String account, CertificateScopes scopes, Authenticator otherwise) {
        return tls.flatMap(EdgeTls::clients).isPresent()
                ? new CertificateAuthenticator(account, scopes, otherwise)
                : otherwise;
    }

    private static ScheduledThreadPoolExecutor timer(ShutdownSequence shutdown) {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, "edge-timer");
            thread.setDaemon(true);
            return thread;
        });
        timer.setRemoveOnCancelPolicy(true);
        shutdown.add("edge-timer", () -> {
            timer.shutdownNow();
            timer.awaitTermination(1, TimeUnit.SECONDS);
        });
        return timer;
    }

    private static List<BindableService> administration(
            NodeConfig config,
            ServiceParts parts,
            ReplicationServices.Running running,
            AccessSetup access,
            TierSetup tier,
            ShutdownSequence shutdown) {
        ExecutorService executor = adminExecutor(shutdown);
        AdminBinder binder = new AdminBinder(
                parts.callers(),
                parts.audit(),
                parts.times(),
                access.developmentCaller().account());
        AccessKeyOperations keys =
                new AccessKeyOperations(running.router(), parts.ids(), access.seal(), new SecureRandom());
        List<String> issuers = config.access().issuerNames();
        SealingCheck sealing = access.sealingCheck(config, running);
        PeriodicTasks checks = running.tasks().newGroup();
        shutdown.add("sealing-check", checks::close);
        checks.every(AccessSetup.SEALING_CHECK_MILLIS, "sealing-check", sealing::log);
        return List.of(
                new AdminEndpoint(running.administration(), parts.ids(), binder, access.mode(), keys),
                new RoleEndpoint(
                        new RoleOperations(
                                running.router(), parts.ids(), access.seal(), keys, issuers, new SecureRandom()),
                        binder),
                new AccountEndpoint(
                        running.router(),
                        parts.ids(),
                        parts.clockMillis(),
                        config.cluster().dedicatedTabletsPerAccount(),
                        binder),
                new EncryptionEndpoint(
                        running.members(),
                        running.memberAdministration(),
                        running.statusPoll(),
                        new KeySurveys(running.router()),
                        keys,
                        binder,
                        executor),
                new TierEndpoint(tier.description(), tier.objects(), running.statusPoll(), binder, executor),
                new PlacementEndpoint(
                        running.placement(), new RelocationPlans(running.router(), parts.region()), binder),
                new ClusterEndpoint(running.memberAdministration(), running.placement(), binder, executor),
                new BackupEndpoint(
                        running.snapshots(),
                        running.logEnds(),
                        running.tablets().copies(),
                        running.lastBackup(),
                        new RestorePause(running.router(), running.tablets(), sealing),
                        deadlineNanos -> restoreNeeds(running, sealing, tier, deadlineNanos),
                        binder,
                        executor));
    }

    private static ExecutorService adminExecutor(ShutdownSequence shutdown) {
        ExecutorService executor = new ThreadPoolExecutor(
                0,
                ADMIN_CALLS_MAX,
                1,
                TimeUnit.MINUTES,
                new SynchronousQueue<>(),
                new DefaultThreadFactory("admin", true),
                (task, pool) -> {
                    throw ProposeFailure.overloaded(ADMIN_CALLS_MAX + " administrative calls are running");
                });
        shutdown.add("admin", executor::shutdownNow);
        return executor;
    }

    /** Nobody has executed retries while a cluster's only node was paused. */
    private static CallIds callIds(ReplicationServices.Running running, SecureRandom random, PeriodicTasks tasks) {
        PauseDetector pauses = new PauseDetector(System::nanoTime);
        tasks.every(PauseDetector.TICK_MILLIS, "pause-detector", pauses::tick);
        return new CallIds(
                random,
                running.cipher()::fingerprint,
                () -> pauses.hasJustResumed() && !running.members().others().isEmpty());
    }

    private static RestoreNeeds restoreNeeds(
            ReplicationServices.Running running, SealingCheck sealing, TierSetup tier, long deadlineNanos) {
        return RestoreNeeds.newBuilder()
                .addAllKeyIds(running.memberAdministration()
                        .describe(deadlineNanos)
                        .encryptionKeys()
                        .needed())
                .setTierLocation(tier.description().getLocation())
                .setTierListed(true)
                .setSealingFile(!sealing.file().isEmpty())
                .setSealingPath(sealing.file())
                .build();
    }
}
