package io.sluice.node.edge.queue.message;

import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.edge.queue.routing.QueueErrors;
import org.jspecify.annotations.Nullable;

/** Checks the numeric parameters of sends and receives. All durations are in seconds. */
final class MessageParameters {
    /** Maximum number of messages per call (AWS: 10). */
    static final int MESSAGES_MAX = 10;

    /** Longest long poll (AWS: 20 seconds). */
    static final int WAIT_SECONDS_MAX = 20;

    static final int DELAY_SECONDS_MAX = 900;

    private static final int VISIBILITY_SECONDS_MAX = 43_200;

    private MessageParameters() {}

    /** The error for an invalid number in a receive; null if all are valid. */
    static @Nullable ApiError problem(ReceiveMessageRequest request) {
        int messages = request.hasMaxNumberOfMessages() ? request.getMaxNumberOfMessages() : 1;
        if (messages < 1 || messages > MESSAGES_MAX) {
            return QueueErrors.value(messages, "MaxNumberOfMessages", "Must be between 1 and 10, if provided.");
        }
        int wait = request.getWaitTimeSeconds();
        if (wait < 0 || wait > WAIT_SECONDS_MAX) {
            return QueueErrors.value(wait, "WaitTimeSeconds", "Must be >= 0 and <= 20, if provided.");
        }
        int visibility = request.getVisibilityTimeout();
        if (!isVisibility(visibility)) {
            return QueueErrors.value(visibility, "VisibilityTimeout", "Must be >= 0 and <= 43200, if provided.");
        }
        return IdValidator.attemptProblem(request.getReceiveRequestAttemptId());
    }

    /** The error for an invalid new visibility timeout; null if it is valid. */
    static @Nullable ApiError hiding(int seconds) {
        return isVisibility(seconds)
                ? null
                : QueueErrors.value(seconds, "VisibilityTimeout", "Must be between 0 and 43200.");
    }

    /** The error for an invalid delay; null if it is valid. */
    static @Nullable ApiError delay(long seconds) {
        return seconds >= 0 && seconds <= DELAY_SECONDS_MAX
                ? null
                : QueueErrors.value(seconds, "DelaySeconds", "DelaySeconds must be >= 0 and <= 900.");
    }

    private static boolean isVisibility(int seconds) {
        return seconds >= 0 && seconds <= VISIBILITY_SECONDS_MAX;
    }
}
