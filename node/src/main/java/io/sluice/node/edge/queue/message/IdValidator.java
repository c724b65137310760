package io.sluice.node.edge.queue.message;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.resource.Names;
import io.sluice.node.edge.queue.routing.QueueErrors;
import org.jspecify.annotations.Nullable;

/**
 * Checks group ids, deduplication ids, receive attempt ids and idempotency keys: 1 to 128 letters, digits and ASCII
 * punctuation. On a standard queue, the group id names the tenant of a fair queue.
 */
final class IdValidator {
    private static final String GROUP = "MessageGroupId";
    private static final String DEDUPLICATION = "MessageDeduplicationId";

    private IdValidator() {}

    /** The error for an invalid group id; null if it is valid or empty. */
    static @Nullable ApiError problem(String group) {
        return problem(group, GROUP);
    }

    /** The error for an invalid deduplication id; null if it is valid or empty. */
    static @Nullable ApiError deduplicationProblem(String deduplicationId) {
        return problem(deduplicationId, DEDUPLICATION);
    }

    /** The error for an invalid receive attempt id; null if it is valid or empty. */
    static @Nullable ApiError attemptProblem(String attemptId) {
        return problem(attemptId, "ReceiveRequestAttemptId");
    }

    /** The error for an invalid idempotency key; null if it is valid or empty. */
    static @Nullable ApiError keyProblem(String key) {
        return problem(key, "IdempotencyKey");
    }

    /**
     * The error for ids that were sent as empty strings; null if none was.
     *
     * @param group whether the group id was sent empty
     * @param deduplicationId whether the deduplication id was sent empty
     */
    static @Nullable ApiError emptyProblem(boolean group, boolean deduplicationId, boolean fifo) {
        if (group) {
            return fifo ? QueueErrors.missing(GROUP) : characters("", GROUP);
        }
        if (!deduplicationId) {
            return null;
        }
        return fifo ? characters("", DEDUPLICATION) : QueueErrors.deduplicationOnStandard();
    }

    private static @Nullable ApiError problem(String id, String parameter) {
        return Names.isId(id) ? null : characters(id, parameter);
    }

    private static ApiError characters(String id, String parameter) {
        return QueueErrors.value(
                id,
                parameter,
                parameter + " can only include alphanumeric and punctuation characters. 1 to 128 in length.");
    }
}
