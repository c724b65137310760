package io.sluice.node.worker.firehose;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.firehose.format.ObjectFormat;
import io.sluice.node.worker.firehose.format.UserRecord;
import io.sluice.node.worker.pipe.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** Sorts the records of one plan into objects, and encodes those one at a time. Each record ends up in exactly one. */
final class BatchObjects {
    private static final JsonFactory JSON = new JsonFactory().setRootValueSeparator("");

    private final Destination destination;
    private final BatchPlan plan;
    private final long nowMillis;

    /** Different partition keys can give one key, and must then share its object. */
    private final Map<Map<String, String>, String> keys = new HashMap<>();

    private final NavigableMap<String, List<UserRecord>> good = new TreeMap<>();
    private final NavigableMap<ErrorType, List<Rejected>> bad = new TreeMap<>();
    private long read;
    private int accepted;
    private int rejected;
    private String firstReason = "";

    record Encoded(String bucket, String key, Bytes content) {}

    private record Rejected(UserRecord record, String reason) {}

    BatchObjects(Destination destination, BatchPlan plan, long nowMillis) {
        this.nowMillis = nowMillis;
        this.destination = destination;
        this.plan = plan;
    }

    void add(List<ShardRecord> page) {
        read += page.size();
        for (ShardRecord record : page) {
            if (destination.format().refusesWhole(record.getData())) {
                reject(
                        ErrorType.PROCESSING,
                        UserRecord.of(record),
                        "The record has too many values for these columns.");
                continue;
            }
            destination
                    .processing()
                    .run(record, this::accept, (part, reason) -> reject(ErrorType.PROCESSING, part, reason));
        }
    }

    private void accept(UserRecord record, Map<String, String> partitionKeys) {
        String key = keys.computeIfAbsent(
                partitionKeys,
                any -> destination.objects().keys().keyOf(new KeyTemplate.Values(plan, "", partitionKeys)));
        good.computeIfAbsent(key, any -> new ArrayList<>()).add(record);
        accepted++;
    }

    private void reject(ErrorType type, UserRecord record, String given) {
        String reason = Reasons.shortened(given);
        bad.computeIfAbsent(type, any -> new ArrayList<>()).add(new Rejected(record, reason));
        accepted -= type == ErrorType.PROCESSING ? 0 : 1;
        if (rejected++ == 0) {
            firstReason = reason;
        }
    }

    /** Removes the records that were accepted, for an HTTP endpoint. */
    List<UserRecord> takeRecords() {
        List<UserRecord> all = good.values().stream().flatMap(List::stream).toList();
        good.clear();
        return all;
    }

    /** The endpoint has not taken them. */
    void rejectAll(String reason) {
        takeRecords().forEach(record -> reject(ErrorType.ENDPOINT, record, reason));
    }

    /**
     * Encodes an object and forgets its records. Errors come last, because a conversion adds to them.
     *
     * @param grown see {@link ObjectFormat#encode}
     */
    Optional<Encoded> next(LongConsumer grown) throws IOException {
        for (var entry = good.pollFirstEntry(); entry != null; entry = good.pollFirstEntry()) {
            Optional<byte[]> content = destination
                    .format()
                    .encode(entry.getValue(), (record, reason) -> reject(ErrorType.CONVERSION, record, reason), grown);
            if (content.isPresent()) {
                return Optional.of(
                        new Encoded(destination.objects().bucket(), entry.getKey(), new Bytes(content.get())));
            }
        }
        var errors = bad.pollFirstEntry();
        if (errors == null) {
            return Optional.empty();
        }
        String type = errors.getKey().text();
        return Optional.of(new Encoded(
                destination.errors().bucket(),
                destination.errors().keys().keyOf(new KeyTemplate.Values(plan, type, Map.of())),
                lines(errors.getKey(), errors.getValue())));
    }

    /** How many objects are left, unless a conversion fails. */
    int count() {
        return good.size() + bad.size();
    }

    /** Records of the plan that were no longer in the shard. */
    long expired() {
        return plan.end() - plan.first() - read;
    }

    Outcome outcome() {
        List<Outcome.Result> results = new ArrayList<>(Collections.nCopies(accepted, Outcome.Result.DELIVERED));
        results.addAll(Collections.nCopies(rejected, Outcome.Result.FAILED));
        return new Outcome(results, rejected == 0 ? "" : "records went under the error prefix: " + firstReason, "", 0);
    }

    private Bytes lines(ErrorType type, List<Rejected> records) throws IOException {
        ByteString.Output lines = ByteString.newOutput();
        try (JsonGenerator json = JSON.createGenerator(lines)) {
            for (Rejected one : records) {
                json.writeStartObject();
                json.writeNumberField("arrivalTimestamp", one.record().arrivalMillis());
                json.writeStringField(
                        "sequenceNumber", one.record().sequenceNumber().toStringUtf8());
                json.writeStringField("errorCode", type.text());
                json.writeStringField("errorMessage", one.reason());
                if (type == ErrorType.CONVERSION) {
                    // AWS has other names for this type of error.
                    json.writeNumberField("attemptsMade", 1);
                    json.writeNumberField("attemptEndingTimestamp", nowMillis);
                    json.writeStringField("lastErrorCode", "DataFormatConversion.MalformedData");
                    json.writeStringField("lastErrorMessage", one.reason());
                }
                json.writeBinaryField("rawData", one.record().data().toByteArray());
                json.writeEndObject();
                json.writeRaw('\n');
            }
        }
        return new Bytes(lines.toByteString().toByteArray());
    }
}
