package io.sluice.node.edge.call;

import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.CallMemory;
import io.sluice.node.api.call.Failures;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reserves memory for the requests of one gRPC call while their bytes arrive, because gRPC does not tell their size
 * before. A call that gets none is throttled, and gRPC drops what it has buffered. Runs on the transport's thread.
 */
public final class GrpcAdmission extends ServerStreamTracer {
    private static final Context.Key<GrpcAdmission> CURRENT = Context.key("sluice.admission");

    private final MemoryBudget budget;
    private final Map<SocketAddress, Runnable> disconnects;
    private volatile @Nullable SocketAddress client;
    private volatile Reservation memory;
    private long wireBytes;
    private long plainBytes;

    /** From an exception gRPC makes the call's status, but without trailers. */
    private Consumer<ApiError> refusal = error -> {
        throw StatusMapping.exception(error);
    };

    private GrpcAdmission(MemoryBudget budget, Map<SocketAddress, Runnable> disconnects) {
        this.disconnects = disconnects;
        this.budget = budget;
        this.memory = budget.open("");
    }

    /** {@code disconnects} closes a client's connection: gRPC has no way to drop a response that it has taken. */
    public static ServerStreamTracer.Factory factory(MemoryBudget budget, Map<SocketAddress, Runnable> disconnects) {
        return new ServerStreamTracer.Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return new GrpcAdmission(budget, disconnects);
            }
        };
    }

    /** That of the call in whose context this runs. */
    static GrpcAdmission current() {
        return Objects.requireNonNull(CURRENT.get(), "the server was built without GrpcAdmission");
    }

    Reservation memory() {
        return memory;
    }

    /** Lets the call answer a refusal itself. It may be told more than once. */
    void onRefusal(Consumer<ApiError> answer) {
        refusal = answer;
    }

    void refuse(ApiError error) {
        refusal.accept(error);
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(CURRENT, this);
    }

    @Override
    public void serverCallStarted(ServerCallInfo<?, ?> call) {
        client = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
    }

    @Override
    public void inboundMessageRead(int number, long wireSize, long plainSize) {
        memory.stopAwaitingCaller();
    }

    /** Closes the connection of this call. Any thread. */
    void disconnect() {
        Optional.ofNullable(client).map(disconnects::get).ifPresent(Runnable::run);
    }

    /** The earlier requests of a stream have been handled. */
    @Override
    public void inboundMessage(int number) {
        if (number > 0) {
            memory.close();
            memory = budget.open("");
            wireBytes = 0;
            plainBytes = 0;
        }
        memory.awaitCaller(this::disconnect);
    }

    @Override
    public void inboundWireSize(long bytes) {
        wireBytes += bytes;
        reserve(wireBytes);
    }

    @Override
    public void inboundUncompressedSize(long bytes) {
        plainBytes += bytes;
        if (plainBytes > wireBytes) {
            reserve(plainBytes);
        }
    }

    @Override
    public void streamClosed(Status status) {
        memory.close();
    }

    private void reserve(long requestBytes) {
        if (!memory.tryGrowTo(CallMemory.ofGrpcRequest(requestBytes))) {
            memory.close();
            refuse(Failures.error(MemoryBudget.exhausted()));
        }
    }
}
