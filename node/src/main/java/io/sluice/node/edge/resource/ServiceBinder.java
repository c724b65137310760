package io.sluice.node.edge.resource;

import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.sluice.node.api.access.Action;
import io.sluice.node.edge.call.AuditLog;
import io.sluice.node.edge.call.Authenticator;
import io.sluice.node.edge.call.CallDeadlines;
import io.sluice.node.edge.call.EventCalls;
import io.sluice.node.edge.call.EventSource;
import io.sluice.node.edge.call.LeaderAddresses;
import io.sluice.node.edge.call.UnaryCalls;
import io.sluice.node.edge.protection.Protections;
import io.sluice.node.model.ResourceKind;
import java.util.function.ToLongFunction;

/** Binds the methods of a gRPC service to operations, with authentication, deadlines and leader hints. */
public final class ServiceBinder {
    private final ServerServiceDefinition.Builder service;
    private final ResourceKind kind;
    private final String region;
    private final Authenticator callers;
    private final AuditLog.Gate audit;
    private final CallDeadlines times;
    private final LeaderAddresses leaders;
    private final Protections protections;

    public ServiceBinder(
            ServiceDescriptor descriptor,
            ResourceKind kind,
            String region,
            Authenticator callers,
            AuditLog.Gate audit,
            CallDeadlines times,
            LeaderAddresses leaders,
            Protections protections) {
        this.service = ServerServiceDefinition.builder(descriptor);
        this.kind = kind;
        this.region = region;
        this.callers = callers;
        this.audit = audit;
        this.times = times;
        this.leaders = leaders;
        this.protections = protections;
    }

    public <Q, R> void unary(MethodDescriptor<Q, R> method, UnaryCalls.Operation<Q, R> operation) {
        unary(method, request -> times.deadlineNanos(), operation);
    }

    /** Binds a method whose deadline depends on the request. */
    public <Q, R> void unary(
            MethodDescriptor<Q, R> method, ToLongFunction<Q> deadlineNanos, UnaryCalls.Operation<Q, R> operation) {
        unary(method, Action.of(kind, String.valueOf(method.getBareMethodName())), deadlineNanos, operation);
    }

    /** Binds a method that needs the permission of another. */
    public <Q, R> void unaryAs(MethodDescriptor<Q, R> method, Action action, UnaryCalls.Operation<Q, R> operation) {
        unary(method, action, request -> times.deadlineNanos(), operation);
    }

    private <Q, R> void unary(
            MethodDescriptor<Q, R> method,
            Action action,
            ToLongFunction<Q> deadlineNanos,
            UnaryCalls.Operation<Q, R> operation) {
        service.addMethod(
                method,
                new UnaryCalls<>(
                        callers,
                        audit,
                        action,
                        deadlineNanos,
                        leaders,
                        protections.guard(new RegionHint<>(operation, region))));
    }

    /** Binds a method with one request and many responses. */
    public <Q, R> void events(MethodDescriptor<Q, R> method, UnaryCalls.Operation<Q, EventSource<R>> operation) {
        Action action = Action.of(kind, String.valueOf(method.getBareMethodName()));
        service.addMethod(
                method,
                new EventCalls<>(
                        callers,
                        new UnaryCalls<>(
                                callers,
                                audit,
                                action,
                                request -> times.deadlineNanos(),
                                leaders,
                                new RegionHint<>(operation, region))));
    }

    /** Binds a method that authenticates its caller itself. */
    public <Q, R> ServiceBinder streaming(MethodDescriptor<Q, R> method, ServerCallHandler<Q, R> calls) {
        service.addMethod(method, calls);
        return this;
    }

    public ServerServiceDefinition build() {
        return service.build();
    }
}
