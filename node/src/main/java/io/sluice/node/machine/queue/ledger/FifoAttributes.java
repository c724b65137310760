package io.sluice.node.machine.queue.ledger;

import io.sluice.node.model.QueueAttribute;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Validates the attributes of FIFO queues in combination. */
public final class FifoAttributes {
    private FifoAttributes() {}

    static boolean deduplicateByGroup(Map<String, String> attributes) {
        return QueueAttribute.DEDUPLICATION_SCOPE.in(attributes).equals("messageGroup");
    }

    /** The first attribute that is invalid in this combination. */
    public static Optional<String> firstInvalid(SortedMap<String, String> all) {
        boolean fifo = QueueAttribute.FIFO_QUEUE.isTrueIn(all);
        for (QueueAttribute attribute : QueueAttribute.values()) {
            String value = all.get(attribute.awsName());
            if (attribute.isOnlyForFifo() && value != null && !(fifo && attribute.allows(value))) {
                return Optional.of(attribute.awsName());
            }
        }
        if (fifo && all.containsKey(QueueAttribute.MESSAGE_PRIORITIES.awsName())) {
            // Order within a group would have to override priority, and groups already take turns.
            return Optional.of(QueueAttribute.MESSAGE_PRIORITIES.awsName());
        }
        return QueueAttribute.FIFO_THROUGHPUT_LIMIT.in(all).equals("perMessageGroupId") && !deduplicateByGroup(all)
                ? Optional.of(QueueAttribute.FIFO_THROUGHPUT_LIMIT.awsName())
                : Optional.empty();
    }

    /** Validates a change, which cannot turn a standard queue into a FIFO queue or back. */
    public static Optional<String> firstInvalid(SortedMap<String, String> stored, SortedMap<String, String> changed) {
        QueueAttribute fifo = QueueAttribute.FIFO_QUEUE;
        return fifo.isTrueIn(stored) == fifo.isTrueIn(changed) ? firstInvalid(changed) : Optional.of(fifo.awsName());
    }
}
