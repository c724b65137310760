package io.sluice.node.edge.queue.message;

import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.message.UserAttribute;
import io.sluice.node.edge.queue.routing.QueueErrors;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The only system attribute that users can send: {@code AWSTraceHeader}, the trace header of AWS X-Ray. */
final class TraceHeader {
    static final String NAME = "AWSTraceHeader";

    private static final Set<String> TYPES = Set.of("String", "Number");

    private TraceHeader() {}

    /** The error for invalid system attributes; null if they are valid. */
    static @Nullable ApiError problem(Map<String, MessageAttributeValue> given) {
        for (Map.Entry<String, MessageAttributeValue> entry : given.entrySet()) {
            if (!entry.getKey().equals(NAME)) {
                return QueueErrors.invalid("Message system attribute name '" + entry.getKey() + "' is invalid.");
            }
            MessageAttributeValue value = entry.getValue();
            if (!TYPES.contains(value.getDataType())) {
                return QueueErrors.invalid("The type of message system attribute 'AWSTraceHeader' is invalid. You must"
                        + " use only the following supported type prefixes: String.");
            }
            if (UserAttributes.isList(value)) {
                return QueueErrors.listValues();
            }
            if (value.getStringValue().isEmpty() || value.hasBinaryValue()) {
                return QueueErrors.invalid(
                        "Message system attribute 'AWSTraceHeader' must contain a non-empty value of type 'String'.");
            }
            ApiError illegal = QueueErrors.illegal(value.getStringValue());
            if (illegal != null) {
                return illegal;
            }
        }
        return null;
    }

    /** The trace header; empty if there is none. */
    static String of(Map<String, MessageAttributeValue> given) {
        MessageAttributeValue value = given.get(NAME);
        return value == null ? "" : value.getStringValue();
    }

    /** The trace header as a list of attributes, as the MD5 digest needs it. */
    static List<UserAttribute> asAttributes(Map<String, MessageAttributeValue> given) {
        return given.values().stream()
                .map(value -> new UserAttribute(NAME, value.getDataType(), value.getStringValueBytes(), false))
                .toList();
    }
}
