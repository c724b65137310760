package io.sluice.node.edge.call;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.Failures;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Serves a gRPC method with one request and a stream of responses, no faster than the caller reads.
 *
 * @param opening checks the request; AWS's protocol begins there too
 */
public record EventCalls<Q, R>(Authenticator callers, UnaryCalls<Q, EventSource<R>> opening)
        implements ServerCallHandler<Q, R> {
    @Override
    public ServerCall.Listener<Q> startCall(ServerCall<Q, R> call, Metadata headers) {
        // Called for each event, because the caller's key may be deleted while the call lasts.
        Supplier<CompletableFuture<Caller>> caller = () -> callers.of(headers, call.getAttributes());
        return ServerCalls.<Q, R>asyncServerStreamingCall(
                        (request, responses) -> serve(caller, request, (ServerCallStreamObserver<R>) responses))
                .startCall(call, headers);
    }

    private void serve(Supplier<CompletableFuture<Caller>> caller, Q request, ServerCallStreamObserver<R> responses) {
        AtomicReference<CompletableFuture<Void>> ready = new AtomicReference<>(new CompletableFuture<>());
        Runnable check = () -> {
            CompletableFuture<Void> awaited = Objects.requireNonNull(ready.get());
            if (responses.isCancelled()) {
                awaited.cancel(false);
            } else if (responses.isReady()) {
                awaited.complete(null);
            }
        };
        responses.setOnReadyHandler(check);
        responses.setOnCancelHandler(check);
        Reservation memory = GrpcAdmission.current().memory();
        var unused = caller.get()
                .thenCompose(known ->
                        opening.begin(request, known, Optional.empty(), memory).reply())
                .thenCompose(events -> events.checkedBy(caller::get).run(event -> {
                    responses.onNext(event);
                    CompletableFuture<Void> next = new CompletableFuture<>();
                    ready.set(next);
                    check.run();
                    return next;
                }))
                .whenComplete((done, thrown) -> {
                    if (thrown == null) {
                        responses.onCompleted();
                    } else {
                        responses.onError(StatusMapping.exception(Failures.error(thrown)));
                    }
                });
    }
}
