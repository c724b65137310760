package io.sluice.node.cluster.routing;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.sluice.node.cluster.peer.Failures;
import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.cluster.routing.PostponedQueries.Postponed;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.command.codec.QueryCodec;
import io.sluice.node.command.codec.ReplyCodec;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.peer.v1.ForwardRequest;
import io.sluice.peer.v1.ForwardResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The calls that one peer forwards to this node over one stream. gRPC would buffer without limit the responses that a
 * peer does not read. So they are queued here, and when the queue is full, further results are replaced by short
 * failures. Large responses to queries take only half of the queue, so that readers cannot stop writers.
 */
public final class ForwardedCalls implements StreamObserver<ForwardRequest> {
    /**
     * Encoded responses that may be queued for one peer. Above this limit new calls are refused, and completed calls
     * are answered as unknown; a retry with the same request id gets the result.
     */
    public static final long ANSWER_BYTES_MAX = 32L << 20;

    /**
     * Response bytes that gRPC may buffer before it stops asking for more. The default of 32 KiB is less than one
     * response to a batch.
     */
    private static final int READY_BYTES = 1 << 20;

    private final LocalTablets local;
    private final ServerCallStreamObserver<ForwardResponse> responses;
    private final Map<Long, PendingCall> calls = new ConcurrentHashMap<>();

    /** Responses that gRPC does not accept yet; guarded by {@link #responses}. */
    private final Deque<ForwardResponse> waiting = new ArrayDeque<>();

    /** Size of the queued responses; changed only under the same lock. */
    private final AtomicLong waitingBytes = new AtomicLong();

    private final PostponedQueries postponed = new PostponedQueries(ANSWER_BYTES_MAX / 2, waitingBytes::get);

    /** Runs on the calling thread, but without recursion: a query can complete at once, and resume the next. */
    private final Executor resuming = MoreExecutors.newSequentialExecutor(MoreExecutors.directExecutor());

    /**
     * A call that is not answered yet.
     *
     * @param callerGone for a long poll, which is told that its caller has gone and still answers; empty for calls that
     *     are simply cancelled
     */
    private record PendingCall(CompletableFuture<Reply> reply, Optional<CompletableFuture<Void>> callerGone) {
        void leave() {
            callerGone.ifPresentOrElse(gone -> gone.complete(null), () -> reply.cancel(false));
        }
    }

    public ForwardedCalls(LocalTablets local, ServerCallStreamObserver<ForwardResponse> responses) {
        this.local = local;
        this.responses = responses;
        responses.setOnReadyThreshold(READY_BYTES);
        responses.setOnReadyHandler(this::onReady);
        responses.setOnCancelHandler(this::abandon);
    }

    @Override
    public void onNext(ForwardRequest request) {
        long correlation = request.getCorrelation();
        if (request.getCancel()) {
            cancel(correlation);
        } else if (isFull()) {
            send(failure(
                    correlation,
                    ProposeFailure.overloaded(
                            "more than " + ANSWER_BYTES_MAX + " bytes of answers wait for one node to read them")));
        } else if (request.hasQuery()) {
            run(request, response -> sendOrPostpone(request, response));
        } else {
            run(request, this::send);
        }
    }

    private void cancel(long correlation) {
        PendingCall call = calls.get(correlation);
        if (call != null) {
            call.leave();
        } else if (postponed.remove(correlation)) {
            // The peer counts a call until its response arrives.
            send(failure(correlation, new CancellationException()));
        }
    }

    private void run(ForwardRequest request, Consumer<ForwardResponse> onResponse) {
        long correlation = request.getCorrelation();
        PendingCall call = begin(request);
        if (!call.reply().isDone()) {
            calls.put(correlation, call);
        }
        var unused = call.reply().whenComplete((reply, thrown) -> {
            calls.remove(correlation);
            onResponse.accept(thrown == null ? result(correlation, reply) : failure(correlation, thrown));
        });
    }

    private static PendingCall failed(ProposeFailure failure) {
        return new PendingCall(CompletableFuture.failedFuture(failure), Optional.empty());
    }

    private PendingCall begin(ForwardRequest request) {
        TabletId tablet = new TabletId(request.getTablet());
        try {
            if (request.hasQuery()) {
                return new PendingCall(local.query(tablet, QueryCodec.decode(request.getQuery())), Optional.empty());
            }
            byte[] bytes = request.getCommand().toByteArray();
            Entry.Item item = EntryCodec.decodeItem(bytes);
            long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(request.getTimeoutMillis());
            OptionalLong waitMillis =
                    request.hasWaitMillis() ? OptionalLong.of(request.getWaitMillis()) : OptionalLong.empty();
            ForwardedCommand call =
                    new ForwardedCommand(item.requestId(), item.command(), new Bytes(bytes), deadlineNanos, waitMillis);
            return new PendingCall(
                    local.execute(tablet, call), item.command().polledResource().map(resource -> call.callerGone()));
        } catch (IllegalArgumentException | LaterFormatException e) {
            // An exception here would end the stream and all other calls of that node.
            return failed(ProposeFailure.notUnderstood("the leader does not understand the call: " + e.getMessage()));
        }
    }

    private ForwardResponse result(long correlation, Reply reply) {
        if (isFull()) {
            return failure(correlation, ProposeFailure.unknown("the answer found too many before it"));
        }
        return ForwardResponse.newBuilder()
                .setCorrelation(correlation)
                .setReply(UnsafeByteOperations.unsafeWrap(ReplyCodec.encode(reply)))
                .build();
    }

    private static ForwardResponse failure(long correlation, Throwable thrown) {
        return ForwardResponse.newBuilder()
                .setCorrelation(correlation)
                .setFailure(Failures.toRecord(Failures.of(thrown)))
                .build();
    }

    private void sendOrPostpone(ForwardRequest query, ForwardResponse response) {
        // Under the lock, so that two responses cannot take the same room.
        synchronized (responses) {
            if (!postponed.postponeIfNoRoom(query, response.getSerializedSize())) {
                enqueue(response);
            }
        }
        resumePostponed();
    }

    private void send(ForwardResponse response) {
        enqueue(response);
        resumePostponed();
    }

    private void enqueue(ForwardResponse response) {
        synchronized (responses) {
            waiting.add(response);
            waitingBytes.addAndGet(response.getSerializedSize());
            answerMore();
        }
    }

    private void onReady() {
        answerMore();
        resumePostponed();
    }

    /** Must follow each step that postpones a query or can free room. */
    private void resumePostponed() {
        if (!postponed.isEmpty()) {
            resuming.execute(this::repeatWhileRoom);
        }
    }

    private void repeatWhileRoom() {
        for (Optional<Postponed> next = postponed.reserveNext(); next.isPresent(); next = postponed.reserveNext()) {
            Postponed query = next.get();
            run(query.request(), response -> sendRepeated(query, response));
        }
    }

    private void sendRepeated(Postponed query, ForwardResponse response) {
        enqueue(response);
        postponed.release(query);
        resumePostponed();
    }

    private boolean isFull() {
        return waitingBytes.get() > ANSWER_BYTES_MAX;
    }

    private void answerMore() {
        synchronized (responses) {
            if (responses.isCancelled()) {
                waiting.clear();
                waitingBytes.set(0);
            }
            while (!waiting.isEmpty() && responses.isReady()) {
                ForwardResponse next = waiting.remove();
                waitingBytes.addAndGet(-next.getSerializedSize());
                responses.onNext(next);
            }
        }
    }

    @Override
    public void onError(Throwable thrown) {
        abandon();
    }

    @Override
    public void onCompleted() {
        abandon();
        synchronized (responses) {
            waiting.clear();
            waitingBytes.set(0);
            if (!responses.isCancelled()) {
                responses.onCompleted();
            }
        }
    }

    /**
     * Cancels all calls after the peer has gone, so that waiting long polls take no messages for callers that are gone.
     */
    private void abandon() {
        postponed.clear();
        calls.values().forEach(call -> call.reply().cancel(false));
        calls.clear();
    }
}
