package io.sluice.node.edge.stream.group;

import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.ConsumeStreamRequest;
import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.StreamPipe;
import io.sluice.node.api.access.Caller;
import io.sluice.node.edge.resource.ServiceBinder;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code ConsumerGroupService}. Does not block. */
public final class GroupEndpoint implements ServiceEndpoint {
    private static final Logger LOG = LoggerFactory.getLogger(GroupEndpoint.class);
    private static final int CALLS_MAX = 5_000;

    private final GroupServices services;
    private final GroupOperations groups;
    private final PipeOperations pipes;
    private final GroupSessions sessions;
    private final Set<ConsumeCall> calls = ConcurrentHashMap.newKeySet();
    private volatile boolean stopping;

    public GroupEndpoint(GroupServices services, HandlerAccess shared, PipeResources resources) {
        this.services = services;
        this.groups = new GroupOperations(services, resources);
        this.pipes = new PipeOperations(services, shared, resources);
        this.sessions = new GroupSessions(services);
    }

    public GroupServices services() {
        return services;
    }

    public GroupSessions sessions() {
        return sessions;
    }

    public void start() {
        var unused = services.parts()
                .timer()
                .scheduleWithFixedDelay(this::tick, 0, GroupSession.TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public ServerServiceDefinition bindService() {
        ServiceBinder service =
                services.parts().binder(ConsumerGroupServiceGrpc.getServiceDescriptor(), ResourceKind.STREAM);
        service.unary(ConsumerGroupServiceGrpc.getListConsumerGroupsMethod(), groups::list);
        service.unary(ConsumerGroupServiceGrpc.getDescribeConsumerGroupMethod(), groups::describe);
        service.unary(ConsumerGroupServiceGrpc.getResetConsumerGroupMethod(), groups::reset);
        service.unary(ConsumerGroupServiceGrpc.getDeleteConsumerGroupMethod(), groups::delete);
        service.unary(ConsumerGroupServiceGrpc.getCreatePipeMethod(), pipes::create);
        service.unary(ConsumerGroupServiceGrpc.getUpdatePipeMethod(), pipes::update);
        service.unary(ConsumerGroupServiceGrpc.getSetPipePausedMethod(), pipes::setPaused);
        service.unary(ConsumerGroupServiceGrpc.getListPipesMethod(), pipes::list);
        service.unary(ConsumerGroupServiceGrpc.getDeletePipeMethod(), pipes::delete);
        return service.streaming(
                        ConsumerGroupServiceGrpc.getConsumeStreamMethod(),
                        (call, headers) ->
                                ServerCalls.<ConsumeStreamRequest, ConsumeStreamResponse>asyncBidiStreamingCall(
                                                responses -> open(
                                                        () -> services.parts()
                                                                .callers()
                                                                .of(headers, call.getAttributes()),
                                                        responses))
                                        .startCall(call, headers))
                .build();
    }

    @Override
    public void stopWaiting() {
        stopping = true;
        calls.forEach(call -> call.stop("The node is stopping."));
    }

    private ConsumeCall open(
            Supplier<CompletableFuture<Caller>> caller, StreamObserver<ConsumeStreamResponse> responses) {
        ConsumeCall call = new ConsumeCall(
                services, sessions, caller, (ServerCallStreamObserver<ConsumeStreamResponse>) responses);
        calls.add(call);
        call.start();
        if (stopping || calls.size() > CALLS_MAX) {
            call.stop(stopping ? "The node is stopping." : "A node serves at most " + CALLS_MAX + " members.");
        }
        return call;
    }

    private void tick() {
        try {
            calls.removeIf(ConsumeCall::isClosed);
            calls.forEach(ConsumeCall::tick);
            sessions.tick();
        } catch (RuntimeException e) {
            LOG.warn("cannot serve consumer groups now, will retry", e);
        }
    }

    /** Validates a pipe without creating it. */
    public void check(ResourceName source, StreamPipe pipe) {
        pipes.check(source, pipe);
    }
}
