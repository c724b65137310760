package io.sluice.node.edge.wire;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpObject;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.util.TimeoutMode;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.sluice.node.api.call.CallMemory;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import java.util.Arrays;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Reads the body of a request, with or without a content length, into reserved memory. A body that is refused is read
 * to its end and discarded, up to {@link #READ_BYTES_MAX}: a client that is still writing does not read the response,
 * and would report a closed connection as a network error. The server's request timeout begins anew with each part, so
 * a slow upload goes on and a stalled one ends. Reactive Streams signals arrive one at a time.
 */
final class BodyReader implements Subscriber<HttpObject> {
    /** Size beyond which a body is not read to its end; above every configurable limit. */
    static final long READ_BYTES_MAX = 65L << 20;

    /** So long a large upload keeps the memory for its announced size; from then on only for what has come. */
    private static final long ANNOUNCED_MILLIS = 1_000;

    private final ServiceRequestContext context;
    private final Reservation memory;
    private final int bytesMax;
    private final CompletableFuture<HttpData> body = new CompletableFuture<>();

    private byte[] kept = new byte[0];
    private @Nullable Throwable refusal;
    private @Nullable Subscription subscription;
    private long bytes;
    private volatile Future<?> announcement = CompletableFuture.allOf();

    private BodyReader(ServiceRequestContext context, Reservation memory, int bytesMax) {
        this.context = context;
        this.memory = memory;
        this.bytesMax = bytesMax;
    }

    /**
     * Reads the whole body.
     *
     * @param admitted completes when {@code memory} belongs to the right account; if it fails, so does the reading
     * @return fails with {@link ContentEncodings.TooLarge}, with {@link MemoryBudget#exhausted}, or with a {@link
     *     CancellationException} if the request does not arrive, because the client has stalled or is gone
     */
    static CompletableFuture<HttpData> of(
            ServiceRequestContext context,
            HttpRequest request,
            int bytesMax,
            Reservation memory,
            CompletableFuture<?> admitted) {
        long announced = Math.max(0, request.headers().contentLength());
        if (announced > READ_BYTES_MAX) {
            return CompletableFuture.failedFuture(new ContentEncodings.TooLarge(false));
        }
        BodyReader reader = new BodyReader(context, memory, bytesMax);
        CompletableFuture<Void> reserved = announced > bytesMax
                ? CompletableFuture.failedFuture(new ContentEncodings.TooLarge(true))
                : admitted.thenCompose(known -> reader.reserve(CallMemory.ofHttpRequest(announced)));
        var unused = reserved.whenComplete((done, thrown) -> {
            reader.refusal = thrown;
            request.subscribe(reader, context.eventLoop());
        });
        return reader.body;
    }

    /** Large uploads that all began at once would each get a part of the memory, and none enough. */
    private CompletableFuture<Void> reserve(long announced) {
        if (announced <= MemoryBudget.SMALL_BYTES_MAX) {
            return CompletableFuture.allOf();
        }
        return memory.growTo(announced, CallMemory.WAIT_MAX).thenRun(() -> {
            announcement = context.eventLoop()
                    .schedule(
                            () -> memory.shrinkTo(CallMemory.ofHttpRequest(bytes)),
                            ANNOUNCED_MILLIS,
                            TimeUnit.MILLISECONDS);
        });
    }

    private void abort() {
        if (!body.isDone() && refusal == null) {
            discard(MemoryBudget.exhausted());
        }
    }

    @Override
    public void onSubscribe(Subscription begun) {
        memory.awaitCaller(() -> context.eventLoop().execute(this::abort));
        subscription = begun;
        begun.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(HttpObject part) {
        if (!(part instanceof HttpData data)) {
            return; // trailers, which AWS's protocols do not use
        }
        bytes += data.length();
        if (!data.isEndOfStream() && !data.isEmpty() && context.config().requestTimeoutMillis() > 0) {
            context.setRequestTimeoutMillis(
                    TimeoutMode.SET_FROM_NOW, context.config().requestTimeoutMillis());
        }
        if (refusal == null) {
            keep(data);
        }
        if (bytes > READ_BYTES_MAX && subscription != null) {
            subscription.cancel();
            body.completeExceptionally(new ContentEncodings.TooLarge(false));
        }
    }

    private void keep(HttpData data) {
        if (bytes > bytesMax) {
            discard(new ContentEncodings.TooLarge(true));
        } else if (!memory.tryGrowTo(CallMemory.ofHttpRequest(bytes))) {
            discard(MemoryBudget.exhausted());
        } else {
            if (bytes > kept.length) {
                kept = Arrays.copyOf(kept, (int) Math.min(2 * bytes, Math.max(bytes, expectedBytes())));
            }
            System.arraycopy(data.array(), 0, kept, (int) bytes - data.length(), data.length());
        }
    }

    private long expectedBytes() {
        long announced = context.request().headers().contentLength();
        return announced > 0 ? announced : bytesMax;
    }

    private void discard(Throwable why) {
        refusal = why;
        kept = new byte[0];
        memory.close();
    }

    @Override
    public void onError(Throwable thrown) {
        body.completeExceptionally(new CancellationException("the request did not come: " + thrown));
    }

    @Override
    public void onComplete() {
        announcement.cancel(false);
        memory.stopAwaitingCaller();
        if (refusal != null) {
            body.completeExceptionally(refusal);
        } else {
            body.complete(HttpData.wrap(bytes == kept.length ? kept : Arrays.copyOf(kept, (int) bytes)));
        }
    }
}
