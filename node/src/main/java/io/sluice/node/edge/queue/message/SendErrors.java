package io.sluice.node.edge.queue.message;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.Limits;

/** Error texts of sends with options that AWS does not have: idempotency keys and a time to live. */
final class SendErrors {
    private SendErrors() {}

    /** An invalid idempotency window, or one without a key. */
    static ApiError window(int seconds) {
        return QueueErrors.value(
                seconds,
                "IdempotencyWindowSeconds",
                "Must be between 1 and " + Limits.KEY_WINDOW_MILLIS_MAX / 1000 + ", 7 days, with an IdempotencyKey.");
    }

    /** An invalid time to live. */
    static ApiError lifetime(int seconds) {
        return QueueErrors.value(
                seconds,
                "TimeToLiveSeconds",
                "Must be at least 1 and no more than the queue's MessageRetentionPeriod.");
    }
}
