package io.sluice.client.cli.stream;

import io.sluice.client.HttpHandler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The settings of a handler by their keys in a resource file. */
public final class HandlerFields {
    private HandlerFields() {}

    /** Those that differ from their defaults. */
    public static Map<String, Object> of(HttpHandler handler) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("url", handler.urls().size() == 1 ? handler.urls().get(0) : handler.urls());
        fields.put("format", handler.format());
        fields.put("contentType", handler.contentType());
        fields.put("batchSize", handler.batchSize());
        fields.put("windowSeconds", (int) handler.window().toSeconds());
        fields.put("concurrency", handler.concurrency());
        fields.put("timeoutSeconds", (int) handler.timeout().toSeconds());
        fields.put("maxAttempts", handler.maxAttempts());
        fields.put("deadLetterQueue", handler.deadLetterQueue());
        fields.values().removeAll(List.of("", 0));
        return fields;
    }
}
