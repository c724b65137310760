package io.sluice.client.transport;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A unary call: attempts on one node after another with the same request, and therefore the same request id. The
 * deadline and the pauses between attempts limit their number.
 */
final class UnaryRun<Q, R> implements Connections.Retry {
    private final Connections connections;
    private final MethodDescriptor<Q, R> method;
    private final Q request;
    private final CallSpec spec;
    private final long deadlineNanos;
    private final long attemptNanos;
    private final CompletableFuture<R> result = new CompletableFuture<>();
    // Written by one attempt at a time; each attempt happens-before the next.
    private int failedAttempts;
    private @Nullable Endpoint avoided;
    private @Nullable Status lastFailure;
    private boolean lateAttempt;
    private volatile @Nullable CompletableFuture<ClientCall<Q, R>> open;

    UnaryRun(Connections connections, MethodDescriptor<Q, R> method, Q request, CallSpec spec) {
        this.connections = connections;
        this.method = method;
        this.request = request;
        this.spec = spec;
        this.deadlineNanos = System.nanoTime() + spec.timeout().toNanos();
        this.attemptNanos =
                connections.config().attemptTimeout().toNanos() + spec.heldFor().toNanos();
        CompletableFuture<R> unused = result.whenComplete((answer, failure) -> {
            if (result.isCancelled()) {
                abandon();
            }
        });
    }

    CompletableFuture<R> result() {
        return result;
    }

    @Override
    public void attempt() {
        if (result.isDone()) {
            return;
        }
        if (connections.isClosed()) {
            closed();
            return;
        }
        long remainingNanos = Math.max(1, deadlineNanos - System.nanoTime());
        lateAttempt = remainingNanos < spec.timeout().toNanos() / 4;
        Endpoint endpoint = connections.pick(spec.leaderKey(), avoided);
        ClientCall<Q, R> call = endpoint.channel()
                .newCall(
                        method,
                        CallOptions.DEFAULT.withDeadlineAfter(
                                Math.min(remainingNanos, attemptNanos), TimeUnit.NANOSECONDS));
        // Other threads cancel the call only once it is sent: gRPC throws at a sender whose call was cancelled.
        CompletableFuture<ClientCall<Q, R>> sent = new CompletableFuture<>();
        open = sent;
        Runnable leave = () -> cancel(sent, "the node is in doubt");
        if (!spec.heldFor().isZero()) {
            endpoint.hold(leave);
        }
        call.start(new Attempt(endpoint, leave), new Metadata());
        // Request one more than the single response, so that the end of the call is reported without another request.
        call.request(2);
        call.sendMessage(request);
        call.halfClose();
        sent.complete(call);
    }

    @Override
    public void closed() {
        result.completeExceptionally(new CallFailure.Closed("the client is closed"));
    }

    private void abandon() {
        @Nullable CompletableFuture<ClientCall<Q, R>> sent = open;
        if (sent != null) {
            cancel(sent, "given up by the caller");
        }
    }

    private void cancel(CompletableFuture<ClientCall<Q, R>> sent, String why) {
        var unused = sent.thenAccept(call -> call.cancel(why, null));
    }

    private void failed(Endpoint endpoint, Status status, Metadata trailers) {
        if (connections.isClosed()) {
            closed();
            return;
        }
        Verdict verdict = Verdict.of(status, trailers);
        if (verdict == Verdict.FINAL) {
            result.completeExceptionally(Verdict.rejection(status, trailers));
            return;
        }
        long nowNanos = System.nanoTime();
        boolean leave = verdict == Verdict.TRY_ANOTHER
                ? status.getCode() == Status.Code.DEADLINE_EXCEEDED
                : endpoint.onlyRefuses(nowNanos);
        if (leave) {
            endpoint.reconnect(nowNanos);
        }
        if (verdict == Verdict.TRY_ANOTHER) {
            connections.doubt(endpoint, spec.leaderKey());
            Optional<String> missingTls = connections.missingTls(endpoint, status);
            if (missingTls.isPresent()) {
                result.completeExceptionally(new CallFailure.Unavailable(missingTls.get()));
                return;
            }
        } else if (verdict == Verdict.TRY_AGAIN) {
            connections.leaders().forget(spec.leaderKey(), endpoint.name());
        }
        connections.leaders().learn(spec.leaderKey(), trailers);
        avoided = verdict == Verdict.TRY_LATER && !leave ? null : endpoint;
        failedAttempts++;
        long pauseNanos = connections.pauseNanos(failedAttempts);
        if (System.nanoTime() + pauseNanos - deadlineNanos >= 0) {
            // That a late retry ran out of time says less than why the attempt before it failed.
            boolean cutShort = lateAttempt && status.getCode() == Status.Code.DEADLINE_EXCEEDED;
            result.completeExceptionally(exhausted(cutShort && lastFailure != null ? lastFailure : status));
            return;
        }
        lastFailure = status;
        connections.later(this, pauseNanos);
    }

    private CallFailure exhausted(Status status) {
        String what = method.getBareMethodName() + " has no answer after " + failedAttempts + " attempts in "
                + spec.timeout().toMillis() + " ms on " + connections.names() + "; last: " + Verdict.text(status);
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED
                ? new CallFailure.TimedOut(what)
                : new CallFailure.Unavailable(what);
    }

    private final class Attempt extends ClientCall.Listener<R> {
        private final Endpoint endpoint;
        private final Runnable leave;
        private @Nullable R answer;

        Attempt(Endpoint endpoint, Runnable leave) {
            this.endpoint = endpoint;
            this.leave = leave;
        }

        @Override
        public void onHeaders(Metadata headers) {
            connections.leaders().learn(spec.leaderKey(), headers);
        }

        @Override
        public void onMessage(R message) {
            answer = message;
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            open = null;
            if (!spec.heldFor().isZero()) {
                endpoint.letGo(leave);
            }
            if (!status.isOk() || answer == null) {
                failed(endpoint, status.isOk() ? Status.INTERNAL.withDescription("no answer") : status, trailers);
                return;
            }
            endpoint.answered();
            connections.leaders().learn(spec.leaderKey(), trailers);
            result.complete(answer);
        }
    }
}
