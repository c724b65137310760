package io.sluice.node.edge.resource;

import io.grpc.ServiceDescriptor;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.edge.call.AuditLog;
import io.sluice.node.edge.call.Authenticator;
import io.sluice.node.edge.call.CallDeadlines;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.call.UnaryCalls;
import io.sluice.node.edge.protection.Protections;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceKind;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** What the API of a kind is built from. */
public record ServiceParts(
        Router router,
        String region,
        Authenticator callers,
        CallIds ids,
        CallDeadlines times,
        Function<NodeId, String> grpcAddresses,
        ScheduledExecutorService timer,
        LongSupplier clockMillis,
        MemoryBudget memory,
        PayloadCipher cipher,
        AuditLog.Gate audit) {
    public ServiceBinder binder(ServiceDescriptor service, ResourceKind kind) {
        return new ServiceBinder(
                service,
                kind,
                region,
                callers,
                audit,
                times,
                tablet -> router.leaderOf(tablet).map(grpcAddresses),
                new Protections(cipher));
    }

    public ResourceAuthorizer authorizer(PolicyCache.Source policies) {
        return new ResourceAuthorizer(router, region, policies, timer, clockMillis);
    }

    /** For an operation that every authenticated caller may use, and that no tablet serves. */
    public <Q, R> UnaryCalls<Q, R> local(Action action, BiFunction<ApiCall, Q, R> operation) {
        return new UnaryCalls<>(
                callers,
                audit,
                action,
                request -> times.deadlineNanos(),
                tablet -> Optional.empty(),
                new Protections(cipher)
                        .guard((call, request) -> CompletableFuture.completedFuture(operation.apply(call, request))));
    }
}
