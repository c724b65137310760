package io.sluice.node.worker.outbound;

import com.linecorp.armeria.client.UnprocessedRequestException;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpObject;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.TimeoutException;
import com.linecorp.armeria.common.util.TimeoutMode;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Calls the handlers of pipes. Unlike for a web hook, only a complete response counts. Thread-safe. */
public final class HandlerClient {
    static final int BODY_BYTES_MAX = 1 << 20;

    private final HttpPoster poster;

    HandlerClient(HttpPoster poster) {
        this.poster = poster;
    }

    /** How a call has ended. */
    public enum End {
        COMPLETE,
        /** There was no connection, so the handler has seen nothing. */
        NOT_SENT,
        /** By a timeout, a closed connection, or a body above the limit. */
        BROKEN,
        /** By this node, which is stopping or has no memory for the response. */
        ABANDONED
    }

    /**
     * What came back.
     *
     * @param status 0 if there was none
     * @param problem why it is not complete
     * @param functionError whether it has Lambda's header for an exception
     */
    public record Response(
            End end, int status, String body, String problem, boolean functionError, long retryAfterMillis) {}

    /** A running call. Its response never fails. */
    public static final class Call {
        private final HttpResponse stream;
        private final CompletableFuture<Response> response;
        private final CompletableFuture<?> written;

        private Call(HttpResponse stream, CompletableFuture<Response> response, CompletableFuture<?> written) {
            this.written = CompletableFuture.anyOf(written, response);
            this.stream = stream;
            this.response = response;
        }

        public CompletableFuture<Response> response() {
            return response;
        }

        /** Completes when the request has left this process, or never will. */
        public CompletableFuture<?> written() {
            return written;
        }

        /** Closes the connection. */
        public void abort() {
            response.complete(new Response(End.ABANDONED, 0, "", "", false, 0));
            stream.abort();
        }
    }

    /** @param memory reserves so many bytes for the response, and tells whether it could */
    public Call post(URI url, Map<String, String> headers, byte[] body, Duration timeout, LongPredicate memory) {
        Reader reader = new Reader(timeout, memory);
        CompletableFuture<Void> written = new CompletableFuture<>();
        HttpResponse stream = poster.execute(url, headers, body, context -> {
            var unused = context.log().whenRequestComplete().thenRun(() -> written.complete(null));
            context.setWriteTimeout(timeout);
            context.setResponseTimeout(TimeoutMode.SET_FROM_START, timeout);
        });
        stream.subscribe(reader);
        return new Call(stream, reader.response, written);
    }

    private static final class Reader implements Subscriber<HttpObject> {
        /** The buffer, which doubles, and its text. */
        private static final int COPIES = 3;

        private final CompletableFuture<Response> response = new CompletableFuture<>();
        private final ByteArrayOutputStream body = new ByteArrayOutputStream();
        private final Duration timeout;
        private final LongPredicate memory;
        private Optional<ResponseHeaders> headers = Optional.empty();
        private Runnable cancel = () -> {};

        Reader(Duration timeout, LongPredicate memory) {
            this.timeout = timeout;
            this.memory = memory;
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            cancel = subscription::cancel;
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(HttpObject part) {
            if (part instanceof ResponseHeaders given && !given.status().isInformational()) {
                headers = Optional.of(given);
            } else if (part instanceof HttpData data) {
                long bytes = (long) body.size() + data.length();
                if (bytes > BODY_BYTES_MAX) {
                    end(End.BROKEN, "answered with more than 1 MiB");
                    cancel.run();
                } else if (memory.test(COPIES * bytes)) {
                    body.writeBytes(data.array());
                } else {
                    end(End.ABANDONED, "the node had no memory for the response");
                    cancel.run();
                }
            }
        }

        @Override
        public void onError(Throwable thrown) {
            if (thrown instanceof UnprocessedRequestException) {
                end(End.NOT_SENT, "is unreachable: " + Answer.failed(thrown).text());
            } else if (thrown instanceof TimeoutException) {
                end(End.BROKEN, "did not answer within " + timeout.toSeconds() + " s");
            } else {
                end(End.BROKEN, "broke off its response: " + thrown.getClass().getSimpleName());
            }
        }

        @Override
        public void onComplete() {
            long announced = headers.map(ResponseHeaders::contentLength).orElse(-1L);
            if (headers.isEmpty()
                    || (announced > body.size() && !headers.get().status().isContentAlwaysEmpty())) {
                end(End.BROKEN, "broke off its response");
            } else {
                end(End.COMPLETE, "");
            }
        }

        private void end(End end, String problem) {
            response.complete(new Response(
                    end,
                    headers.map(given -> given.status().code()).orElse(0),
                    body.toString(StandardCharsets.UTF_8),
                    problem,
                    headers.filter(given -> given.contains("x-amz-function-error"))
                            .isPresent(),
                    headers.map(HttpPoster::retryAfterMillis).orElse(0L)));
        }
    }
}
