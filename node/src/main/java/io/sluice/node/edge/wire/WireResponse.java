package io.sluice.node.edge.wire;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpResponseWriter;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An HTTP response.
 *
 * @param queryError value of {@code x-amzn-query-error}, for clients that expect error codes of the query protocol
 */
record WireResponse(
        int status,
        String contentType,
        HttpData body,
        Optional<String> queryError,
        Optional<Consumer<HttpResponseWriter>> streamed) {
    static final String XML = "text/xml";
    static final String JSON = "application/json";

    WireResponse(int status, String contentType, HttpData body, Optional<String> queryError) {
        this(status, contentType, body, queryError, Optional.empty());
    }

    /** A response without {@code x-amzn-query-error}. */
    static WireResponse of(int status, String contentType, byte[] body) {
        return new WireResponse(status, contentType, HttpData.wrap(body), Optional.empty());
    }
}
