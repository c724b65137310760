package io.sluice.node.model.stream;

import java.util.List;

/**
 * The HTTP endpoints that a pipe calls, as its creator gave them. An empty text or 0 stands for the default. URLs
 * with secrets may be sealed.
 *
 * @param concurrency calls at a time for each URL
 * @param attemptsMax how often a record of a stream may fail before it goes to {@code deadLetterQueue}
 */
public record PipeHandler(
        List<String> urls,
        String format,
        String contentType,
        int batchSize,
        int windowSeconds,
        int concurrency,
        int timeoutSeconds,
        int attemptsMax,
        String deadLetterQueue) {
    public PipeHandler {
        urls = List.copyOf(urls);
    }

    public PipeHandler withUrls(List<String> others) {
        return new PipeHandler(
                others,
                format,
                contentType,
                batchSize,
                windowSeconds,
                concurrency,
                timeoutSeconds,
                attemptsMax,
                deadLetterQueue);
    }
}
