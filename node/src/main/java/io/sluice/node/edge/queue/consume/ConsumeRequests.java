package io.sluice.node.edge.queue.consume;

import io.sluice.api.v1.ConsumeAcknowledge;
import io.sluice.api.v1.ConsumeCredit;
import io.sluice.api.v1.ConsumeDeleteAndSend;
import io.sluice.api.v1.ConsumeExtend;
import io.sluice.api.v1.ConsumeRelease;
import io.sluice.api.v1.ConsumeStart;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.queue.UnsettledMessages;
import io.sluice.node.edge.queue.message.TraceOperations;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.Limits;
import org.jspecify.annotations.Nullable;

/** Validates the requests of a consumer's stream. Each method returns the error, or null if the request is valid. */
public final class ConsumeRequests {
    /** Maximum credit in messages. */
    static final int CREDIT_MAX = 10_000;

    private static final int VISIBILITY_SECONDS_MAX = 43_200;

    /** Shortest heartbeat timeout of a session, long enough for a change of leader. */
    private static final int HEARTBEAT_SECONDS_MIN = 3;

    private static final int HEARTBEAT_SECONDS_MAX = 300;

    private ConsumeRequests() {}

    static @Nullable ApiError start(ConsumeStart start) {
        if (start.getCredit() < 0 || start.getCredit() > CREDIT_MAX) {
            return QueueErrors.value(start.getCredit(), "Credit", "Must be between 0 and 10000.");
        }
        int heartbeat = start.getHeartbeatSeconds();
        if (heartbeat != 0 && (heartbeat < HEARTBEAT_SECONDS_MIN || heartbeat > HEARTBEAT_SECONDS_MAX)) {
            return QueueErrors.value(heartbeat, "HeartbeatSeconds", "Must be between 3 and 300, or 0 for no session.");
        }
        ApiError error = TraceOperations.consumer(start.getConsumerName());
        return error == null ? visibility(start.getVisibilityTimeout(), 0) : error;
    }

    /** Limits the messages of a session to those that it can track, because it must extend the lease of each. */
    static @Nullable ApiError room(ConsumeCredit credit, int outstanding, UnsettledMessages held) {
        return held.isSession() && credit.getMessages() + outstanding + held.size() > UnsettledMessages.HELD_MAX
                ? QueueErrors.value(
                        credit.getMessages(),
                        "Messages",
                        "A session has at most " + UnsettledMessages.HELD_MAX + " messages: settle some first.")
                : null;
    }

    static @Nullable ApiError credit(ConsumeCredit credit, int outstanding) {
        if (credit.getMessages() < 1 || credit.getMessages() > CREDIT_MAX) {
            return QueueErrors.value(credit.getMessages(), "Messages", "Must be between 1 and 10000.");
        }
        return credit.getMessages() + outstanding <= CREDIT_MAX
                ? null
                : QueueErrors.value(
                        credit.getMessages(), "Messages", "More than 10000 messages of credit would be outstanding.");
    }

    static @Nullable ApiError acknowledge(ConsumeAcknowledge step) {
        return handles(step.getReceiptHandlesCount());
    }

    static @Nullable ApiError deleteAndSend(ConsumeDeleteAndSend step) {
        return handles(step.getEntriesCount());
    }

    static @Nullable ApiError extend(ConsumeExtend step) {
        ApiError error = handles(step.getReceiptHandlesCount());
        return error == null ? visibility(step.getVisibilityTimeout(), 1) : error;
    }

    static @Nullable ApiError release(ConsumeRelease step) {
        ApiError error = handles(step.getReceiptHandlesCount());
        if (error == null) {
            error = TraceOperations.reason(step.getReason());
        }
        return error == null ? visibility(step.getVisibilityTimeout(), 0) : error;
    }

    private static @Nullable ApiError visibility(int seconds, int least) {
        return seconds >= least && seconds <= VISIBILITY_SECONDS_MAX
                ? null
                : QueueErrors.value(seconds, "VisibilityTimeout", "Must be between " + least + " and 43200.");
    }

    private static @Nullable ApiError handles(int count) {
        return count <= Limits.BATCH_ENTRIES_MAX
                ? null
                : QueueErrors.invalid(
                        "Maximum number of receipt handles per step are 100. You have sent " + count + ".");
    }
}
