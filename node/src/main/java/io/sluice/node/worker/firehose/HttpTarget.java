package io.sluice.node.worker.firehose;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.firehose.format.PlainFormat;
import io.sluice.node.worker.firehose.format.UserRecord;
import io.sluice.node.worker.outbound.EchoedSecrets;
import io.sluice.node.worker.outbound.HttpResult;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An endpoint that speaks the delivery protocol of Firehose.
 *
 * @param headers those that every request has; throws if this node cannot unseal the access key or the URL
 * @param retryFor after so long without a success, batches go under the error prefix
 * @param backsUpAll whether every batch is also written to the bucket
 */
public record HttpTarget(
        URI url,
        Supplier<Map<String, String>> headers,
        PlainFormat.Compression compression,
        Duration retryFor,
        boolean backsUpAll) {
    static final int RECORDS_MAX = 10_000;
    static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final JsonFactory JSON = new JsonFactory();

    Map<String, String> headersOf(BatchPlan plan) {
        Map<String, String> all = new LinkedHashMap<>(headers.get());
        all.put("Content-Type", "application/json");
        all.put("X-Amz-Firehose-Protocol-Version", "1.0");
        all.put("X-Amz-Firehose-Request-Id", plan.id());
        if (compression == PlainFormat.Compression.GZIP) {
            all.put("Content-Encoding", "gzip");
        }
        return all;
    }

    byte[] body(BatchPlan plan, List<UserRecord> records, long nowMillis) throws IOException {
        ByteString.Output body = ByteString.newOutput();
        try (JsonGenerator json = JSON.createGenerator(body)) {
            json.writeStartObject();
            json.writeStringField("requestId", plan.id());
            json.writeNumberField("timestamp", nowMillis);
            json.writeArrayFieldStart("records");
            for (UserRecord record : records) {
                json.writeStartObject();
                json.writeBinaryField("data", record.data().toByteArray());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        return compression.apply(body.toByteString().toByteArray());
    }

    /** Empty only for a complete 200 that repeats the request's id. */
    Optional<String> failure(BatchPlan plan, HttpResult response) {
        if (response.end() != HttpResult.End.COMPLETE || response.status() != 200) {
            return Optional.of(response.describe(url) + errorMessage(response));
        }
        boolean confirmed = JsonObjects.parseValue(response.body())
                .path("requestId")
                .asText()
                .equals(plan.id());
        return confirmed
                ? Optional.empty()
                : Optional.of(response.describe(url) + " without the requestId"
                        + errorMessage(EchoedSecrets.of(url, headers.get()).removeFrom(response)));
    }

    /** The protocol's field for the endpoint's reason, as one line. */
    private static String errorMessage(HttpResult response) {
        String text = JsonObjects.parseValue(response.body())
                .path("errorMessage")
                .asText("")
                .strip();
        return text.isEmpty() ? "" : ": " + Reasons.shortened(text);
    }
}
