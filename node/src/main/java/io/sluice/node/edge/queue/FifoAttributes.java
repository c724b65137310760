package io.sluice.node.edge.queue;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.QueueAttribute;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Checks the attributes that only FIFO queues have, each by itself. The queue checks their combinations. */
final class FifoAttributes {

    private FifoAttributes() {}

    /** The error for an invalid value on a FIFO queue; null if it is valid. */
    static @Nullable ApiError problem(QueueAttribute attribute, String value) {
        if (attribute.allows(canonical(attribute, value))) {
            return null;
        }
        return attribute == QueueAttribute.FIFO_QUEUE
                ? QueueErrors.queueType()
                : QueueErrors.attributeValue(attribute.awsName());
    }

    /** The error for setting such an attribute on a standard queue, whatever its value. */
    static ApiError elsewhere(QueueAttribute attribute) {
        return switch (attribute) {
            case DEDUPLICATION_SCOPE, FIFO_THROUGHPUT_LIMIT ->
                QueueErrors.attributeName(
                        "You can specify the " + attribute.awsName() + " only when FifoQueue is set to true.");
            default -> QueueErrors.unknownAttribute(attribute.awsName());
        };
    }

    /** Normalizes a value: flags become lower case, other values are case-sensitive. */
    static String canonical(QueueAttribute attribute, String value) {
        return switch (attribute) {
            case FIFO_QUEUE, CONTENT_BASED_DEDUPLICATION -> value.toLowerCase(Locale.ROOT);
            default -> value;
        };
    }
}
