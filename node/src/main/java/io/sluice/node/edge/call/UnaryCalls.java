package io.sluice.node.edge.call;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.CallMemory;
import io.sluice.node.api.call.Failures;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Serves one unary operation. It never blocks, and cancels the work when the caller disconnects. The response names the
 * tablet's leader, so that a client can send its next call there. gRPC's own {@code ServerCalls} cannot do this: it
 * sets no header after the tablet is known.
 */
public final class UnaryCalls<Q, R> implements ServerCallHandler<Q, R> {
    /** Response header with the gRPC address of the node that leads the resource's tablet. */
    public static final Metadata.Key<String> LEADER =
            Metadata.Key.of("sluice-leader", Metadata.ASCII_STRING_MARSHALLER);

    private final Authenticator callers;
    private final AuditLog.Gate audit;
    private final Action action;
    private final boolean administrative;
    private final ToLongFunction<Q> deadlineNanos;
    private final LeaderAddresses leaders;
    private final Operation<Q, R> operation;

    /**
     * Serves this operation.
     *
     * @param callers authenticates the caller
     * @param action the operation, as policies name it
     * @param deadlineNanos computes the deadline of a request, on {@link System#nanoTime()}; runs in the call's gRPC
     *     context
     */
    public UnaryCalls(
            Authenticator callers,
            AuditLog.Gate audit,
            Action action,
            ToLongFunction<Q> deadlineNanos,
            LeaderAddresses leaders,
            Operation<Q, R> operation) {
        this.callers = callers;
        this.audit = audit;
        this.action = action;
        this.administrative = AuditLog.isAdministrative(action);
        this.deadlineNanos = deadlineNanos;
        this.leaders = leaders;
        this.operation = operation;
    }

    /** Executes a request. The future fails with an exception that {@link Failures} can convert. */
    @FunctionalInterface
    public interface Operation<Q, R> {
        /** Starts the work and returns without blocking. */
        CompletableFuture<R> run(ApiCall call, Q request);
    }

    /** A running call and its future response. */
    public record Begun<R>(ApiCall call, CompletableFuture<R> reply) {}

    /**
     * Starts a call of any protocol.
     *
     * @param origin see {@link ApiCall#origin}
     */
    public Begun<R> begin(Q request, Caller caller, Optional<String> origin, Reservation memory) {
        return begin(request, new ApiCall(deadlineNanos.applyAsLong(request), caller, action, origin, false, memory));
    }

    /** Starts a call of the gRPC API that came as JSON. */
    public Begun<R> beginAsGrpc(Q request, Caller caller, Reservation memory) {
        return begin(
                request,
                new ApiCall(deadlineNanos.applyAsLong(request), caller, action, Optional.empty(), true, memory));
    }

    /** Runs a call that {@link ApiCall#ignoresLimits}, and that nobody cancels. The memory stays the caller's. */
    public CompletableFuture<R> runIgnoringLimits(Q request, Caller caller, Reservation memory) {
        ApiCall call = new ApiCall(deadlineNanos.applyAsLong(request), caller, action, Optional.empty(), true, memory);
        call.ignoreLimits();
        return begin(request, call).reply();
    }

    private Begun<R> begin(Q request, ApiCall begun) {
        if (administrative && !audit.isOpen()) {
            return new Begun<>(begun, ApiFailure.future(AuditLog.STALLED));
        }
        CompletableFuture<R> reply = execute(request, begun);
        if (administrative || !begun.caller().identity().trusted()) {
            var unused = reply.whenComplete(
                    (response, thrown) -> AuditLog.ended(begun, administrative, request, response, thrown));
        }
        return new Begun<>(begun, reply);
    }

    private CompletableFuture<R> execute(Q request, ApiCall begun) {
        try {
            begun.setRequestChecksum(RequestChecksum.of((Message) request));
            return operation.run(begun, request);
        } catch (RuntimeException e) {
            // Outermost frame of the call: the caller must get a response even after a bug.
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public ServerCall.Listener<Q> startCall(ServerCall<Q, R> call, Metadata headers) {
        GrpcAdmission admission = GrpcAdmission.current();
        Reservation memory = admission.memory();
        CompletableFuture<Caller> caller = callers.of(headers, call.getAttributes());
        var unused = caller.thenAccept(known -> memory.assignTo(known.account()));
        Listener listener = new Listener(call, caller, memory, admission::disconnect);
        admission.onRefusal(listener::refuseRequest);
        // Request two messages, so that a second one is noticed and rejected.
        call.request(2);
        return listener;
    }

    private final class Listener extends ServerCall.Listener<Q> {
        private final ServerCall<Q, R> call;
        private final CompletableFuture<Caller> caller;
        private final Reservation memory;
        private final Runnable disconnect;
        private volatile @Nullable ApiCall work;
        private @Nullable Q request;
        private boolean refused;

        Listener(ServerCall<Q, R> call, CompletableFuture<Caller> caller, Reservation memory, Runnable disconnect) {
            this.disconnect = disconnect;
            this.call = call;
            this.caller = caller;
            this.memory = memory;
        }

        void refuseRequest(ApiError error) {
            if (!refused) {
                refused = true;
                refuse(new ApiFailure(error), new Metadata());
            }
        }

        @Override
        public void onMessage(Q message) {
            if (request != null && !refused) {
                refused = true;
                call.close(Status.INTERNAL.withDescription("more than one request"), new Metadata());
            }
            request = message;
        }

        @Override
        public void onHalfClose() {
            Q message = request;
            // Release the request, which may be a megabyte, while the call waits.
            request = null;
            if (refused) {
                return;
            }
            if (message == null) {
                call.close(Status.INTERNAL.withDescription("no request"), new Metadata());
                return;
            }
            // Computed here because this thread has the call's context; the authentication may complete on another
            // thread.
            long deadline = deadlineNanos.applyAsLong(message);
            var unused = caller.whenComplete((known, thrown) -> run(message, deadline, known, thrown));
        }

        private void run(Q message, long deadline, @Nullable Caller known, @Nullable Throwable thrown) {
            if (known == null) {
                refuse(thrown == null ? new IllegalStateException("no caller") : thrown, new Metadata());
                return;
            }
            Begun<R> begun = begin(message, new ApiCall(deadline, known, action, Optional.empty(), true, memory));
            work = begun.call();
            if (call.isCancelled()) {
                begun.call().cancel();
            }
            var unused = begun.reply().whenComplete((response, failure) -> answer(begun.call(), response, failure));
        }

        @Override
        public void onCancel() {
            ApiCall begun = work;
            if (begun != null) {
                begun.cancel();
            }
        }

        @Override
        public void onComplete() {
            ApiCall begun = work;
            if (begun != null) {
                begun.end();
            }
        }

        private void answer(ApiCall begun, @Nullable R response, @Nullable Throwable thrown) {
            if (call.isCancelled()) {
                return;
            }
            if (response == null) {
                Metadata trailers = new Metadata();
                tell(begun, trailers);
                refuse(thrown == null ? new IllegalStateException("no reply") : thrown, trailers);
                return;
            }
            if (!CallMemory.admitResponse(begun, ((MessageLite) response).getSerializedSize(), 1)) {
                refuse(MemoryBudget.exhausted(), new Metadata());
                return;
            }
            Metadata headers = new Metadata();
            tell(begun, headers);
            memory.awaitCaller(disconnect);
            call.sendHeaders(headers);
            call.sendMessage(response);
            call.close(Status.OK, new Metadata());
        }

        private void refuse(Throwable thrown, Metadata trailers) {
            if (call.isCancelled()) {
                return;
            }
            ApiError error = Failures.error(thrown);
            trailers.merge(StatusMapping.trailers(error));
            call.close(StatusMapping.status(error), trailers);
        }

        private void tell(ApiCall begun, Metadata metadata) {
            begun.tablet().flatMap(leaders::of).ifPresent(address -> metadata.put(LEADER, address));
        }
    }
}
