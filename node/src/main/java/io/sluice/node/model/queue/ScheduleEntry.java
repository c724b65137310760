package io.sluice.node.model.queue;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.Creator;
import java.util.Optional;

/**
 * A schedule in a reply.
 *
 * @param number number in its queue, from 1
 * @param dueMillis time of the next send
 * @param recurrence absent if it sends only once
 * @param runs messages sent so far
 * @param createdMillis log time of the creation
 * @param sizeBytes size of the message as AWS counts it
 * @param groupId message group on a FIFO queue; empty on a standard queue
 * @param payload payload of the message; empty in listings
 */
public record ScheduleEntry(
        String id,
        long number,
        long dueMillis,
        Optional<Recurrence> recurrence,
        long runs,
        long createdMillis,
        int sizeBytes,
        String groupId,
        Bytes payload,
        Optional<Creator> creator) {}
