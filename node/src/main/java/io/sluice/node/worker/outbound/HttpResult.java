package io.sluice.node.worker.outbound;

import io.sluice.node.api.stream.HandlerSettings;
import java.net.URI;
import java.util.Optional;

/**
 * What came of a request over HTTP.
 *
 * @param status 0 if there was none
 * @param body as much as was read
 * @param problem why it is not complete
 * @param functionError whether it has Lambda's header for an exception
 */
public record HttpResult(
        End end,
        int status,
        String body,
        String problem,
        boolean functionError,
        long retryAfterMillis,
        Optional<Throwable> cause) {
    /** How a call has ended. */
    public enum End {
        COMPLETE,
        /** There was no connection, so the other side has seen nothing. */
        NOT_SENT,
        /** By a timeout, a closed connection, or a body above the limit. */
        BROKEN,
        /** By this node, which is stopping or has no memory for the response. */
        ABANDONED
    }

    public static HttpResult without(End end, String problem) {
        return new HttpResult(end, 0, "", problem, false, 0, Optional.empty());
    }

    /** For a log or a last error: without the path and the query of the URL, which may hold a token. */
    public String describe(URI url) {
        return HandlerSettings.origin(url.toString()) + " " + (end == End.COMPLETE ? "answered " + status : problem);
    }
}
