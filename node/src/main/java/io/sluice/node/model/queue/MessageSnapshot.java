package io.sluice.node.model.queue;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A message outside of any queue, with everything that is needed to add it to a queue or to return it.
 *
 * @param sentMillis log time of the send
 * @param receiveCount receive count
 * @param firstReceivedMillis 0 if never received
 * @param lastReceivedMillis 0 if never received
 * @param place position in the queue that it left, if that is a FIFO queue
 * @param history its own lifetime, lease holder and failed receives
 * @param deadLetter how it becomes a dead letter, if it is about to
 * @param tenant message group, if it left a standard queue; empty for none
 * @param priority {@link Limits#PRIORITY_DEFAULT} unless the sender set another
 */
public record MessageSnapshot(
        MessageOrigin origin,
        long sentMillis,
        @Proto("leases") long receiveCount,
        long firstReceivedMillis,
        long lastReceivedMillis,
        Bytes payload,
        Optional<Place> place,
        @Proto(value = "life", absent = "PLAIN") MessageHistory history,
        @Proto("death") Optional<DeadLetterInfo> deadLetter,
        @Proto("group") String tenant,
        @Proto(absent = "" + Limits.PRIORITY_DEFAULT) int priority) {
    public MessageSnapshot(
            MessageOrigin origin,
            long sentMillis,
            long receiveCount,
            long firstReceivedMillis,
            long lastReceivedMillis,
            Bytes payload,
            Optional<Place> place,
            MessageHistory history,
            Optional<DeadLetterInfo> deadLetter) {
        this(
                origin,
                sentMillis,
                receiveCount,
                firstReceivedMillis,
                lastReceivedMillis,
                payload,
                place,
                history,
                deadLetter,
                "",
                Limits.PRIORITY_DEFAULT);
    }

    public MessageSnapshot(
            MessageOrigin origin,
            long sentMillis,
            long receiveCount,
            long firstReceivedMillis,
            long lastReceivedMillis,
            Bytes payload,
            Optional<Place> place) {
        this(
                origin,
                sentMillis,
                receiveCount,
                firstReceivedMillis,
                lastReceivedMillis,
                payload,
                place,
                MessageHistory.PLAIN,
                Optional.empty());
    }

    public MessageSnapshot(
            MessageOrigin origin,
            long sentMillis,
            long receiveCount,
            long firstReceivedMillis,
            long lastReceivedMillis,
            Bytes payload,
            Optional<Place> place,
            MessageHistory history) {
        this(
                origin,
                sentMillis,
                receiveCount,
                firstReceivedMillis,
                lastReceivedMillis,
                payload,
                place,
                history,
                Optional.empty());
    }

    /**
     * Position of a message in a FIFO queue.
     *
     * @param group message group
     * @param sequence sequence in the queue that it left
     */
    public record Place(String group, long sequence) {}

    /** Copy with this origin. */
    public MessageSnapshot from(MessageOrigin newOrigin) {
        return with(newOrigin, payload, history, deadLetter);
    }

    /** Copy without history and dead-letter information, and so without the leases that do not count. */
    public MessageSnapshot plain() {
        return new MessageSnapshot(
                origin,
                sentMillis,
                history.receives(receiveCount),
                firstReceivedMillis,
                lastReceivedMillis,
                payload,
                place,
                MessageHistory.PLAIN,
                Optional.empty(),
                tenant,
                priority);
    }

    public MessageSnapshot withoutPayload() {
        return with(origin, Bytes.EMPTY, history, deadLetter);
    }

    /** Restores the dead letter that a redrive moved, with this payload. Used to undo a redrive. */
    public MessageSnapshot restoredDeadLetter(Bytes body) {
        DeadLetterInfo unknown = new DeadLetterInfo(DeadLetterInfo.Cause.RECEIVES, 0, List.of());
        return with(origin, body, history, origin.deadLetter().or(() -> Optional.of(unknown)));
    }

    /** Copy that is about to become a dead letter. Its failures include those from earlier source queues. */
    public MessageSnapshot asDeadLetter(DeadLetterInfo.Cause cause, long nowMillis) {
        List<ReceiveFailure> failed =
                new ArrayList<>(origin.deadLetter().map(DeadLetterInfo::failed).orElse(List.of()));
        failed.addAll(history.failed());
        int tooMany = Math.max(0, failed.size() - Limits.ATTEMPTS_KEPT_MAX);
        DeadLetterInfo newest = new DeadLetterInfo(cause, nowMillis, failed.subList(tooMany, failed.size()));
        return with(origin, payload, history, Optional.of(newest));
    }

    private MessageSnapshot with(
            MessageOrigin newOrigin,
            Bytes newPayload,
            MessageHistory newHistory,
            Optional<DeadLetterInfo> newDeadLetter) {
        return new MessageSnapshot(
                newOrigin,
                sentMillis,
                receiveCount,
                firstReceivedMillis,
                lastReceivedMillis,
                newPayload,
                place,
                newHistory,
                newDeadLetter,
                tenant,
                priority);
    }

    /** Message group or tenant; empty if there is none. */
    public String group() {
        return place.map(Place::group).orElse(tenant);
    }
}
