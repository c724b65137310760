package io.sluice.node.edge.queue.message;

import com.google.protobuf.Message;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.message.ReservedAttributes;
import io.sluice.node.api.resource.BatchRules;
import io.sluice.node.edge.call.EmptyTexts;
import io.sluice.node.edge.queue.routing.QueueErrors;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Checks a batch as a whole: the number of entries, their ids, and their total size. */
public final class Batches {
    private static final int BATCH_BYTES_MAX = 1 << 20;
    /** Maximum number of UTF-8 bytes per Java char. */
    private static final int BYTES_PER_CHAR_MAX = 3;

    private Batches() {}

    /**
     * The error that makes the whole batch invalid; null if there is none. Entries of all types must have their id in
     * the same protobuf field.
     *
     * @param type AWS's name of the entry type, for the error text
     */
    public static <E extends Message> @Nullable ApiError problem(
            ApiCall call, List<E> entries, Function<E, String> id, String type) {
        return BatchRules.problem(call, entries, id, (problem, i) -> switch (problem) {
            case EMPTY ->
                new ApiError(
                        ErrorShape.EMPTY_BATCH_REQUEST, "There should be at least one " + type + " in the request.");
            case TOO_MANY ->
                new ApiError(
                        ErrorShape.TOO_MANY_ENTRIES_IN_BATCH_REQUEST,
                        "Maximum number of entries per request are " + BatchRules.entriesMax(call) + ". You have sent "
                                + entries.size() + ".");
            case INVALID_ID ->
                id.apply(entries.get(i)).isEmpty()
                                && !EmptyTexts.isIn(entries.get(i), SendMessageBatchRequestEntry.ID_FIELD_NUMBER)
                        ? QueueErrors.missing(type + "." + (i + 1) + ".Id")
                        : new ApiError(
                                ErrorShape.INVALID_BATCH_ENTRY_ID,
                                "A batch entry id can only contain alphanumeric characters, hyphens and"
                                        + " underscores. It can be at most 80 letters long.");
            case REPEATED_ID ->
                new ApiError(ErrorShape.BATCH_ENTRY_IDS_NOT_DISTINCT, "Id " + id.apply(entries.get(i)) + " repeated.");
        });
    }

    /**
     * The error if the messages of a batch are too large together, regardless of the queue's limit for each; null if
     * they are not.
     */
    static @Nullable ApiError tooLong(List<SendMessageBatchRequestEntry> entries) {
        if (!mayBeTooLong(entries)) {
            return null;
        }
        long bytes = 0;
        for (SendMessageBatchRequestEntry entry : entries) {
            bytes += sizeBytes(entry.getMessageBody(), entry.getMessageAttributesMap());
        }
        return bytes <= BATCH_BYTES_MAX
                ? null
                : new ApiError(
                        ErrorShape.BATCH_REQUEST_TOO_LONG,
                        "Batch requests cannot be longer than 1048576 bytes. You have sent " + bytes + " bytes.");
    }

    /** The size of a message as AWS counts it. */
    public static long sizeBytes(String body, Map<String, MessageAttributeValue> attributes) {
        long bytes = bytes(body);
        for (Map.Entry<String, MessageAttributeValue> attribute : attributes.entrySet()) {
            if (attribute.getKey().equals(ReservedAttributes.IDEMPOTENCY_KEY)) {
                continue;
            }
            MessageAttributeValue value = attribute.getValue();
            bytes += bytes(attribute.getKey())
                    + bytes(value.getDataType())
                    + bytes(value.getStringValue())
                    + value.getBinaryValue().size();
        }
        return bytes;
    }

    /** A cheap upper bound, so that most batches need no exact count. */
    private static boolean mayBeTooLong(List<SendMessageBatchRequestEntry> entries) {
        long chars = 0;
        for (SendMessageBatchRequestEntry entry : entries) {
            chars += entry.getMessageBody().length();
            if (entry.getMessageAttributesCount() > 0) {
                return true;
            }
        }
        return chars * BYTES_PER_CHAR_MAX > BATCH_BYTES_MAX;
    }

    private static long bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
