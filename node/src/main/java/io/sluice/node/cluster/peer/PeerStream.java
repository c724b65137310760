package io.sluice.node.cluster.peer;

import io.grpc.stub.StreamObserver;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.ReplyCodec;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.peer.v1.ForwardRequest;
import io.sluice.peer.v1.ForwardResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One stream to a peer and its calls in flight. gRPC buffers without limit what a peer does not read, so the calls in
 * flight are limited here. A call counts until its response arrives, because only then is it certain that the peer has
 * read the request. This includes cancelled calls, which the peer answers too.
 */
final class PeerStream implements StreamObserver<ForwardResponse> {
    /** Calls in flight to one peer; beyond it callers are told to back off. */
    static final int CALLS_MAX = 100_000;

    /** Encoded requests in flight to one peer: as much as may wait for the log of one tablet. */
    static final long REQUEST_BYTES_MAX = 32L << 20;

    /** Calls that add no data may exceed both limits by this fraction. */
    private static final int RESERVE_DIVISOR = 4;

    private final Map<Long, Sent> calls = new ConcurrentHashMap<>();
    private final AtomicLong requestBytes = new AtomicLong();
    private @Nullable StreamObserver<ForwardRequest> requests;
    private volatile boolean broken;

    /** A call in flight. */
    private record Sent(CompletableFuture<Reply> reply, int bytes) {}

    /** Sets where requests are written; must be called before the first {@link #send}. */
    void opened(StreamObserver<ForwardRequest> to) {
        requests = to;
    }

    boolean isBroken() {
        return broken;
    }

    /**
     * Sends a call.
     *
     * @param addsData whether it adds data; other calls, such as deletes, may exceed the limits by a reserve
     */
    CompletableFuture<Reply> send(long correlation, ForwardRequest request, boolean addsData) {
        if (calls.size() >= (addsData ? CALLS_MAX : CALLS_MAX + CALLS_MAX / RESERVE_DIVISOR)) {
            return CompletableFuture.failedFuture(
                    ProposeFailure.overloaded(CALLS_MAX + " calls are on their way to one node"));
        }
        Sent sent = new Sent(new CompletableFuture<>(), request.getSerializedSize());
        long bytesMax = addsData ? REQUEST_BYTES_MAX : REQUEST_BYTES_MAX + REQUEST_BYTES_MAX / RESERVE_DIVISOR;
        if (requestBytes.addAndGet(sent.bytes) > bytesMax) {
            requestBytes.addAndGet(-sent.bytes);
            return CompletableFuture.failedFuture(ProposeFailure.overloaded(
                    "more than " + REQUEST_BYTES_MAX + " bytes of calls are on their way to one node"));
        }
        calls.put(correlation, sent);
        write(request);
        if (broken && take(correlation) != null) {
            sent.reply.completeExceptionally(ProposeFailure.unknown("the stream to the leader's node broke"));
        }
        var unused = sent.reply.whenComplete((done, failure) -> {
            if (sent.reply.isCancelled()) {
                cancel(correlation);
            }
        });
        return sent.reply;
    }

    /**
     * Tells the peer that the caller has gone, unless the call is already answered. The peer still sends a response.
     */
    void cancel(long correlation) {
        if (calls.containsKey(correlation)) {
            write(ForwardRequest.newBuilder()
                    .setCorrelation(correlation)
                    .setCancel(true)
                    .build());
        }
    }

    private void write(ForwardRequest request) {
        StreamObserver<ForwardRequest> open = requests;
        synchronized (this) {
            if (!broken && open != null) {
                try {
                    open.onNext(request);
                } catch (IllegalStateException e) {
                    // The stream was closed concurrently; onError is called too.
                    broken = true;
                }
            }
        }
    }

    @Override
    public void onNext(ForwardResponse response) {
        Sent sent = take(response.getCorrelation());
        if (sent == null || sent.reply.isDone()) {
            return;
        }
        if (response.hasReply()) {
            complete(sent.reply, response);
        } else {
            sent.reply.completeExceptionally(Failures.fromRecord(response.getFailure()));
        }
    }

    /**
     * A reply of a later release that cannot be decoded fails only its own call; an exception here would end the stream
     * and all other calls.
     */
    private static void complete(CompletableFuture<Reply> waiting, ForwardResponse response) {
        Reply reply;
        try {
            reply = ReplyCodec.decode(response.getReply().toByteArray());
        } catch (IllegalArgumentException | IllegalStateException e) {
            waiting.completeExceptionally(
                    ProposeFailure.notUnderstood("the leader's reply is not understood here: " + e.getMessage()));
            return;
        }
        waiting.complete(reply);
    }

    @Override
    public void onError(Throwable thrown) {
        end("the stream to the leader's node broke: " + thrown.getMessage());
    }

    @Override
    public void onCompleted() {
        end("the leader's node ended the stream");
    }

    private void end(String detail) {
        broken = true;
        List.copyOf(calls.keySet()).forEach(correlation -> {
            Sent sent = take(correlation);
            if (sent != null) {
                sent.reply.completeExceptionally(ProposeFailure.unknown(detail));
            }
        });
    }

    private @Nullable Sent take(long correlation) {
        Sent sent = calls.remove(correlation);
        if (sent != null) {
            requestBytes.addAndGet(-sent.bytes);
        }
        return sent;
    }
}
