package io.sluice.node.sim;

import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.GetShardIteratorRequest;
import io.sluice.api.v1.GetShardIteratorResponse;
import io.sluice.api.v1.ListShardsRequest;
import io.sluice.api.v1.ListShardsResponse;
import io.sluice.api.v1.Shard;
import io.sluice.api.v1.ShardFilter;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.EdgeConfig;
import io.sluice.node.edge.call.AuditLog;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.call.EventCalls;
import io.sluice.node.edge.call.EventSource;
import io.sluice.node.edge.call.UnaryCalls;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.edge.stream.StreamEndpoint;
import io.sluice.node.edge.stream.shard.BacklogPacer;
import io.sluice.node.edge.stream.shard.LocalShards;
import io.sluice.node.leader.stream.tier.MeteredStore;
import io.sluice.node.leader.stream.tier.TierReader;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Function;

/** The API of streams on one simulated node, with its own caches. */
final class SimulatedStreams {
    final LocalShards local;
    private final ServerServiceDefinition api;
    private final Map<List<Object>, Reply> frozenAnswers = new HashMap<>();
    private boolean frozen;

    SimulatedStreams(SimulatedRouter router, int node) {
        this(router, node, new MeteredStore(Optional.empty(), new SimpleMeterRegistry()));
    }

    SimulatedStreams(SimulatedRouter router, int node, MeteredStore tier) {
        Function<TabletId, SimulatedReplica> replica =
                tablet -> router.tablet(tablet).replicas.get(node);
        local = new LocalShards(
                (tablet, query) -> CompletableFuture.completedFuture(Optional.of(replica.apply(tablet))
                        .filter(SimulatedReplica::up)
                        .map(up -> up.query(query, router.tasks.nowMillis()))
                        .map(reply -> frozen
                                ? frozenAnswers.computeIfAbsent(List.of(tablet, query), first -> reply)
                                : reply)),
                tablet -> false,
                (tablet, id) -> replica.apply(tablet).answered(id),
                (stream, shard, millis) -> router.pause(1 + router.random.below((int) millis)),
                Runnable::run,
                new BacklogPacer(() -> true),
                new TierReader(tier, Runnable::run),
                new PayloadCipher());
        ServiceParts parts = new ServiceParts(
                router,
                "us-east-1",
                (headers, attributes) -> new CompletableFuture<>(),
                new CallIds(new Random(node)),
                EdgeConfig.listening("", 0, "").times(),
                NodeId::value,
                new ScheduledThreadPoolExecutor(0),
                router.tasks::nowMillis,
                MemoryBudget.ofHeap(),
                new PayloadCipher(),
                AuditLog.Gate.OPEN);
        api = new StreamEndpoint(parts, local, new SimpleMeterRegistry()).bindService();
    }

    /** From now on the node's replicas repeat their first answer to each query, like followers that fall behind. */
    void freezeReplicas() {
        frozen = true;
    }

    @SuppressWarnings("unchecked") // the service binds each method to calls of its own types
    <Q, R> CompletableFuture<R> call(MethodDescriptor<Q, R> method, Q request) {
        return begin(
                (UnaryCalls<Q, R>) api.getMethod(method.getFullMethodName()).getServerCallHandler(), request);
    }

    @SuppressWarnings("unchecked") // as above
    <Q, R> CompletableFuture<EventSource<R>> open(MethodDescriptor<Q, R> method, Q request) {
        return begin(
                ((EventCalls<Q, R>) api.getMethod(method.getFullMethodName()).getServerCallHandler()).opening(),
                request);
    }

    CompletableFuture<List<Shard>> shards(ShardFilter.Builder filter) {
        return call(
                        StreamServiceGrpc.getListShardsMethod(),
                        ListShardsRequest.newBuilder()
                                .setStreamName("s")
                                .setShardFilter(filter)
                                .build())
                .thenApply(ListShardsResponse::getShardsList);
    }

    CompletableFuture<List<Shard>> openShards() {
        return shards(ShardFilter.newBuilder().setType("AT_LATEST"));
    }

    CompletableFuture<String> oldest(String shard) {
        return call(
                        StreamServiceGrpc.getGetShardIteratorMethod(),
                        GetShardIteratorRequest.newBuilder()
                                .setStreamName("s")
                                .setShardId(shard)
                                .setShardIteratorType("TRIM_HORIZON")
                                .build())
                .thenApply(GetShardIteratorResponse::getShardIterator);
    }

    CompletableFuture<GetRecordsResponse> records(String iterator, int limit) {
        return call(
                StreamServiceGrpc.getGetRecordsMethod(),
                GetRecordsRequest.newBuilder()
                        .setShardIterator(iterator)
                        .setLimit(limit)
                        .build());
    }

    private static <Q, R> CompletableFuture<R> begin(UnaryCalls<Q, R> calls, Q request) {
        return calls.begin(
                        request,
                        Caller.development(SimulatedRouter.ACCOUNT),
                        Optional.empty(),
                        MemoryBudget.ofHeap().open(""))
                .reply();
    }
}
