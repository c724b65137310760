package io.sluice.node.worker.outbound;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;

/** Posts to handlers and to the endpoints of Firehose. Thread-safe. */
public interface HttpClient {
    /**
     * A running call.
     *
     * @param result never fails
     * @param written completes when the request has left this process, or never will
     * @param close closes the connection
     */
    record Call(CompletableFuture<HttpResult> result, CompletableFuture<?> written, Runnable close) {
        public void abort() {
            result.complete(HttpResult.without(HttpResult.End.ABANDONED, ""));
            close.run();
        }
    }

    /** @param memory reserves so many bytes for the response, and tells whether it could */
    Call call(URI url, Map<String, String> headers, byte[] body, Duration timeout, LongPredicate memory);
}
