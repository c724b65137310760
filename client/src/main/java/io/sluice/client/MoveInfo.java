package io.sluice.client;

import java.time.Instant;

/**
 * A task that moves messages out of a queue.
 *
 * @param taskHandle handle to cancel the task; empty unless it is running
 * @param status {@code RUNNING}, {@code COMPLETED}, {@code CANCELLING}, {@code CANCELLED} or {@code FAILED}
 * @param sourceArn the queue that messages are moved out of
 * @param destinationArn the target queue; empty when each message returns to the queue that it comes from
 * @param messagesPerSecond the requested rate; 0 when none was requested
 * @param moved number of messages moved so far
 * @param toMove number of messages available when the task started
 * @param failureReason why the task failed, or why a running one may not move messages now; otherwise empty
 * @param started when the task started
 * @param redriveHandle for a redrive of selected dead letters, the handle to undo it; otherwise empty
 * @param scanned number of messages that such a redrive has read
 * @param leftBehind number of dead letters that such a redrive could not move because they, or earlier messages of
 *     their group, were in flight or delayed; while it runs, it tries them again
 * @param creator ARN of the user or role on whose behalf it runs; empty if that is not known
 */
public record MoveInfo(
        String taskHandle,
        String status,
        String sourceArn,
        String destinationArn,
        int messagesPerSecond,
        long moved,
        long toMove,
        String failureReason,
        Instant started,
        String redriveHandle,
        long scanned,
        long leftBehind,
        String creator) {}
