package io.sluice.client;

import io.sluice.api.v1.PipeHandler;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints that a pipe posts to. An empty text or zero stands for the default. Immutable. */
public final class HttpHandler {
    private final PipeHandler wire;

    HttpHandler(PipeHandler wire) {
        this.wire = wire;
    }

    /** Each batch goes to one of these URLs. */
    public static HttpHandler at(String... urls) {
        return new HttpHandler(PipeHandler.getDefaultInstance()).withUrls(List.of(urls));
    }

    public HttpHandler withUrls(List<String> urls) {
        return new HttpHandler(wire.toBuilder().clearUrls().addAllUrls(urls).build());
    }

    public List<String> urls() {
        return List.copyOf(wire.getUrlsList());
    }

    /** {@code plain} (the default for a queue), {@code lambda} (for a stream) or {@code lambda-sns}. */
    public HttpHandler withFormat(String format) {
        return new HttpHandler(wire.toBuilder().setFormat(format).build());
    }

    public String format() {
        return wire.getFormat();
    }

    /** Of the format {@code plain}; {@code application/json} by default. */
    public HttpHandler withContentType(String contentType) {
        return new HttpHandler(wire.toBuilder().setContentType(contentType).build());
    }

    public String contentType() {
        return wire.getContentType();
    }

    /** Of the format {@code lambda}: up to 1,000; by default 10 of a queue, and 100 of a stream. */
    public HttpHandler withBatchSize(int batchSize) {
        return new HttpHandler(wire.toBuilder().setBatchSize(batchSize).build());
    }

    public int batchSize() {
        return wire.getBatchSize();
    }

    /** How long a batch may wait to fill: up to five minutes, and not at all by default. */
    public HttpHandler withWindow(Duration window) {
        return new HttpHandler(
                wire.toBuilder().setWindowSeconds(Wire.seconds(window)).build());
    }

    public Duration window() {
        return Duration.ofSeconds(wire.getWindowSeconds());
    }

    /** Calls at a time for each URL, in the whole cluster: up to 1,000, and 1 by default. */
    public HttpHandler withConcurrency(int concurrency) {
        return new HttpHandler(wire.toBuilder().setConcurrency(concurrency).build());
    }

    public int concurrency() {
        return wire.getConcurrency();
    }

    /** How long a call may take: up to 30 minutes, and 30 seconds by default. */
    public HttpHandler withTimeout(Duration timeout) {
        return new HttpHandler(
                wire.toBuilder().setTimeoutSeconds(Wire.seconds(timeout)).build());
    }

    public Duration timeout() {
        return Duration.ofSeconds(wire.getTimeoutSeconds());
    }

    /** After so many failures a stream's record goes to the dead-letter queue. By default it never does. */
    public HttpHandler withMaxAttempts(int maxAttempts) {
        return new HttpHandler(wire.toBuilder().setMaxAttempts(maxAttempts).build());
    }

    public int maxAttempts() {
        return wire.getMaxAttempts();
    }

    /** The name of a queue; given together with the number of attempts. */
    public HttpHandler withDeadLetterQueue(String deadLetterQueue) {
        return new HttpHandler(
                wire.toBuilder().setDeadLetterQueue(deadLetterQueue).build());
    }

    public String deadLetterQueue() {
        return wire.getDeadLetterQueue();
    }

    PipeHandler wire() {
        return wire;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof HttpHandler handler && wire.equals(handler.wire);
    }

    @Override
    public int hashCode() {
        return wire.hashCode();
    }

    @Override
    public String toString() {
        return "HttpHandler" + urls();
    }
}
