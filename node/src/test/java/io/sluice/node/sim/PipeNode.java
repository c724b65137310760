package io.sluice.node.sim;

import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.OutboundBudget;
import io.sluice.node.edge.EdgeConfig;
import io.sluice.node.edge.call.AuditLog;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.call.UnaryCalls;
import io.sluice.node.edge.channel.ChannelEndpoint;
import io.sluice.node.edge.firehose.FirehoseEndpoint;
import io.sluice.node.edge.queue.Pauses;
import io.sluice.node.edge.queue.QueueEndpoint;
import io.sluice.node.edge.queue.message.Receipts;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.edge.stream.StreamEndpoint;
import io.sluice.node.edge.stream.group.GroupEndpoint;
import io.sluice.node.edge.stream.group.HandlerAccess;
import io.sluice.node.edge.stream.shard.BacklogPacer;
import io.sluice.node.edge.stream.shard.LocalShards;
import io.sluice.node.edge.streamqueue.StreamQueueEndpoint;
import io.sluice.node.edge.wire.shape.Models;
import io.sluice.node.leader.stream.tier.MeteredStore;
import io.sluice.node.leader.stream.tier.TierReader;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.worker.PipeServices;
import io.sluice.node.worker.PipeWorkers;
import io.sluice.node.worker.firehose.DeliveryBudget;
import io.sluice.node.worker.firehose.DeliveryServices;
import io.sluice.node.worker.firehose.Destinations;
import io.sluice.node.worker.firehose.FirehoseDestinations;
import io.sluice.node.worker.firehose.bucket.Bucket;
import io.sluice.node.worker.firehose.bucket.Buckets;
import io.sluice.node.worker.link.Remote;
import io.sluice.node.worker.link.Remotes;
import io.sluice.node.worker.outbound.HttpClient;
import io.sluice.node.worker.pipe.RunningSteps;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** One process of a simulated node, with the real API and the real workers of pipes. */
final class PipeNode {
    static final String REGION = "us-east-1";
    static final String REMOTE = "far";

    final SimulatedProcess process;
    final PipeWorkers workers;
    final MeterRegistry meters = new SimpleMeterRegistry();

    private final List<ServerServiceDefinition> services;

    /**
     * What a node reaches outside the cluster.
     *
     * @param steps the file that outlasts its process
     */
    record Outside(HttpClient http, Bucket bucket, ByteBuffer steps) {}

    PipeNode(SimulatedRouter cluster, int index, SimulatedProcess process, Outside outside) {
        this.process = process;
        NodeId id = new NodeId("n" + index);

        ServiceParts parts = new ServiceParts(
                process,
                REGION,
                (headers, attributes) -> new CompletableFuture<>(),
                new CallIds(new Random(cluster.random.below(Integer.MAX_VALUE))),
                EdgeConfig.listening("", 0, "").times(),
                NodeId::value,
                process.timer(),
                () -> cluster.tasks.nowMillis() + cluster.clockAheadMillis,
                new MemoryBudget(256 << 20),
                new PayloadCipher(),
                AuditLog.Gate.OPEN);
        QueueEndpoint queues = queues(id, parts);
        StreamEndpoint streams = new StreamEndpoint(parts, replicas(cluster, index), meters);
        Remotes remotes = remotes(outside.http(), queues, parts);
        var access = new HandlerAccess(any -> true, remotes, SimulatedRouter.ACCOUNT, SecretSeal.none());
        GroupEndpoint groups = streams.groups(QueueRouting.POLICIES, access, meters, Duration.ofMillis(900));
        var buckets = new Buckets(
                Map.of("lake", new Buckets.Configured(outside.bucket(), List.of())),
                Optional.empty(),
                SimulatedRouter.ACCOUNT);
        var destinations = new Destinations(new FirehoseDestinations(SecretSeal.none(), REGION), buckets);
        workers = new PipeWorkers(new PipeServices(
                groups.services(),
                groups.sessions(),
                queues.consuming(),
                new DeliveryServices(destinations, new DeliveryBudget(parts.memory(), process.threads())),
                remotes,
                outside.http(),
                SecretSeal.none(),
                OutboundBudget.of(8_192, parts.memory()),
                new RunningSteps(outside.steps(), any -> {}),
                meters,
                id,
                () -> TimeUnit.MILLISECONDS.toNanos(cluster.tasks.nowMillis()),
                Optional.of(queues.workPermissions()).filter(any -> cluster.checksPipes)));
        services = bind(Stream.of(
                queues,
                streams,
                groups,
                new FirehoseEndpoint(
                        streams, groups.services(), access, destinations, SecretSeal.none(), Models::firehose),
                new ChannelEndpoint(groups.services(), streams.resources(), destinations, Models::kinesis),
                new StreamQueueEndpoint(
                        groups.services(), streams.resources(), queues.routing(), queues.receipts(), Models::kinesis)));
        groups.start();
        workers.start();
    }

    private static List<ServerServiceDefinition> bind(Stream<ServiceEndpoint> endpoints) {
        return endpoints.map(ServiceEndpoint::bindService).toList();
    }

    private Remotes remotes(HttpClient http, QueueEndpoint queues, ServiceParts parts) {
        var credentials = CompletableFuture.completedFuture(AwsCredentialsIdentity.create("id", "secret"));
        var remote = new Remote(URI.create("http://" + REMOTE + "/"), REGION, () -> credentials, http, List.of());
        return new Remotes(
                Map.of(REMOTE, remote),
                SimulatedRouter.ACCOUNT,
                queues,
                OutboundBudget.of(8_192, parts.memory()),
                parts,
                process.threads());
    }

    private static QueueEndpoint queues(NodeId id, ServiceParts parts) {
        return new QueueEndpoint(new QueueEndpoint.Parts(
                id,
                parts.router(),
                parts.callers(),
                new QueueAddresses("http://localhost", REGION),
                new Receipts(() -> Optional.of("00".repeat(32))),
                parts.ids(),
                parts.times(),
                parts.grpcAddresses(),
                Pauses.KEPT,
                parts.timer(),
                parts.clockMillis(),
                parts.memory(),
                parts.cipher(),
                AuditLog.Gate.OPEN));
    }

    private LocalShards replicas(SimulatedRouter cluster, int index) {
        Function<TabletId, SimulatedReplica> replica =
                tablet -> cluster.tablet(tablet).replicas.get(index);
        return new LocalShards(
                (tablet, query) -> CompletableFuture.completedFuture(Optional.of(replica.apply(tablet))
                        .filter(SimulatedReplica::up)
                        .map(up -> up.query(query, cluster.tasks.nowMillis() + cluster.clockAheadMillis))
                        .map(cluster.localReplies)),
                tablet -> false,
                (tablet, request) -> replica.apply(tablet).answered(request),
                (stream, shard, millis) -> process.receive(() -> cluster.pause(1 + cluster.random.below(1_000))),
                process.threads(),
                new BacklogPacer(() -> true),
                new TierReader(new MeteredStore(Optional.empty(), new SimpleMeterRegistry()), Runnable::run),
                new PayloadCipher());
    }

    @SuppressWarnings("unchecked") // a service binds each method to calls of its own types
    <Q, R> CompletableFuture<R> call(MethodDescriptor<Q, R> method, Q request) {
        var calls = (UnaryCalls<Q, R>) services.stream()
                .flatMap(service -> Stream.ofNullable(service.getMethod(method.getFullMethodName())))
                .findFirst()
                .orElseThrow()
                .getServerCallHandler();
        return calls.begin(
                        request,
                        Caller.development(SimulatedRouter.ACCOUNT),
                        Optional.empty(),
                        MemoryBudget.ofHeap().open(""))
                .reply();
    }
}
