package io.sluice.client.cli.stream;

import io.sluice.client.HttpHandler;
import io.sluice.client.cli.support.Seconds;
import io.sluice.client.file.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a pipe's handler. Those that are not given keep their value. */
final class HandlerOptions {
    @Option(names = "--url", paramLabel = "URL", description = "Post to this URL; repeatable.")
    private @Nullable List<String> urls;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "plain (default for a queue), lambda (for a stream) or lambda-sns.")
    private @Nullable String format;

    @Option(
            names = "--content-type",
            paramLabel = "TYPE",
            description = "Of plain requests (default: application/json).")
    private @Nullable String contentType;

    @Option(
            names = "--batch-size",
            paramLabel = "N",
            description = "Of lambda events (default: 10 of a queue, 100 of a stream).")
    private @Nullable Integer batchSize;

    @Option(
            names = "--window",
            paramLabel = "SECONDS",
            converter = Seconds.class,
            description = "How long a batch may wait to fill (default: 0).")
    private @Nullable Integer windowSeconds;

    @Option(
            names = "--concurrency",
            paramLabel = "N",
            description = "Calls at a time for each URL, in the whole cluster (default: 1).")
    private @Nullable Integer concurrency;

    @Option(
            names = "--handler-timeout",
            paramLabel = "SECONDS",
            converter = Seconds.class,
            description = "How long a call may take (default: 30).")
    private @Nullable Integer timeoutSeconds;

    @Option(
            names = "--max-attempts",
            paramLabel = "N",
            description = "For a stream's record (default: until it expires).")
    private @Nullable Integer maxAttempts;

    @Option(
            names = "--dead-letter-queue",
            paramLabel = "QUEUE",
            description = "Gets a stream's records after their last attempt.")
    private @Nullable String deadLetterQueue;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "Has the key that signs its calls: whsec_ and base64 (default: a random one).")
    private @Nullable Path secretFile;

    /** Empty if none is given. */
    String secret() throws IOException {
        return secretFile == null ? "" : SavedText.read(secretFile).strip();
    }

    /** Empty if there was no handler and no option is given. */
    Optional<HttpHandler> appliedTo(Optional<HttpHandler> before) {
        HttpHandler old = before.orElseGet(HttpHandler::at);
        HttpHandler changed = old.withUrls(Objects.requireNonNullElse(urls, old.urls()))
                .withFormat(Objects.requireNonNullElse(format, old.format()))
                .withContentType(Objects.requireNonNullElse(contentType, old.contentType()))
                .withBatchSize(Objects.requireNonNullElse(batchSize, old.batchSize()))
                .withWindow(windowSeconds == null ? old.window() : Duration.ofSeconds(windowSeconds))
                .withConcurrency(Objects.requireNonNullElse(concurrency, old.concurrency()))
                .withTimeout(timeoutSeconds == null ? old.timeout() : Duration.ofSeconds(timeoutSeconds))
                .withMaxAttempts(Objects.requireNonNullElse(maxAttempts, old.maxAttempts()))
                .withDeadLetterQueue(Objects.requireNonNullElse(deadLetterQueue, old.deadLetterQueue()));
        return changed.equals(old) ? before : Optional.of(changed);
    }
}
