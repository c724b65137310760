package io.sluice.node.edge.wire;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpResponseWriter;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * An HTTP response.
 *
 * @param headers those that only some protocols have
 */
record WireResponse(
        int status,
        String contentType,
        HttpData body,
        Map<String, String> headers,
        Optional<Consumer<HttpResponseWriter>> streamed) {
    static final String XML = "text/xml";
    static final String JSON = "application/json";

    static WireResponse of(int status, String contentType, byte[] body) {
        return new WireResponse(status, contentType, HttpData.wrap(body), Map.of(), Optional.empty());
    }

    WireResponse withHeader(String name, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(name, value);
        return new WireResponse(status, contentType, body, more, streamed);
    }
}
