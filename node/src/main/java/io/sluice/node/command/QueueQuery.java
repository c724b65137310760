package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.GroupState;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseFilter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Queries of queues. */
public sealed interface QueueQuery extends Query {
    @Override
    default Optional<ResourceId> addressee() {
        return switch (this) {
            case DescribeQueue query -> Optional.of(query.queue());
            case Peek query -> Optional.of(query.resource());
            case ReadLeased query -> Optional.of(query.queue());
            case ListMoves query -> Optional.of(query.queue());
            case DescribeDelivery query -> Optional.of(query.queue());
            case ListGroups query -> Optional.of(query.queue());
            case ListTags query -> Optional.of(query.queue());
            case GetSchedule query -> Optional.of(query.queue());
            case ListSchedules query -> Optional.of(query.queue());
            case DueSchedules query -> Optional.of(query.queue());
            case Trace query -> Optional.of(query.queue());
            case Browse query -> Optional.of(query.queue());
            case CountDeadLetters query -> Optional.of(query.read().queue());
            case CountMessages _ -> Optional.empty();
        };
    }

    /** Reads the attributes and exact counters of a queue. Replies with {@link QueueReply.QueueDescribed}. */
    record DescribeQueue(ResourceId queue) implements QueueQuery {}

    /**
     * Asks whether a receive would return messages now, and when it next would. Replies with {@link
     * QueueReply.Readiness}.
     */
    record Peek(ResourceId resource) implements QueueQuery {}

    /** Reads the messages that a {@link QueueReply.Received} has omitted. Replies with another one. */
    record ReadLeased(ResourceId queue, List<QueueReply.ReceivedOne> messages) implements QueueQuery {
        public ReadLeased {
            messages = List.copyOf(messages);
        }
    }

    /** Lists the remembered move tasks of a queue. Replies with {@link QueueReply.Moves}. */
    record ListMoves(ResourceId queue) implements QueueQuery {}

    /** Reads the delivery settings of a queue. Replies with {@link QueueReply.DeliveryDescribed}. */
    record DescribeDelivery(ResourceId queue) implements QueueQuery {}

    /**
     * Lists the message groups of a FIFO queue or the tenants of a standard queue. Replies with {@link
     * QueueReply.Groups}.
     *
     * @param state only groups in this state; absent for all
     * @param after only groups with a greater number; 0 to start at the first
     */
    record ListGroups(
            ResourceId queue, @Proto(custom = "state") Optional<GroupState> state, long after, int groupsMax)
            implements QueueQuery {}

    /** Reads the tags of a queue. Replies with {@link Reply.Tags}. */
    record ListTags(ResourceId queue) implements QueueQuery {}

    /** Reads a schedule with its message. Replies with {@link QueueReply.Schedules} that has one entry, or rejects. */
    record GetSchedule(ResourceId queue, String id) implements QueueQuery {}

    /**
     * Lists the schedules of a queue by due time and number. Replies with {@link QueueReply.Schedules}.
     *
     * @param afterMillis due time of the last schedule of the previous page, together with {@code afterNumber}; both
     *     are 0 for the first page
     */
    record ListSchedules(ResourceId queue, long afterMillis, long afterNumber, int schedulesMax)
            implements QueueQuery {}

    /**
     * Lists the due schedules from a position on, as many as one entry runs. Replies with {@link QueueReply.Schedules}.
     * Only a leader asks, and only its own replica.
     */
    @Proto("due_schedules_from")
    record DueSchedules(ResourceId queue, long fromMillis, long fromNumber) implements QueueQuery {}

    /**
     * Reads the trace of a message. Replies with {@link QueueReply.Traced}.
     *
     * @param originQueue queue that the message was sent to
     * @param originSequence sequence of the message in that queue
     */
    record Trace(ResourceId queue, ResourceId originQueue, long originSequence) implements QueueQuery {}

    /**
     * Reads messages of a queue without receiving them. Replies with {@link QueueReply.Browsed} or rejects.
     *
     * @param from where to start, unless {@code newest} is present
     * @param newest start so that at most this many messages are left, the newest ones
     * @param messagesMax messages in the reply
     * @param bytesMax total payload in the reply in bytes; the first message is returned whatever its size
     * @param scannedMax messages to scan
     * @param until messages from this position on are left out
     */
    record Browse(
            ResourceId queue,
            @Proto(inline = true) BrowseFilter filter,
            BrowseCursor from,
            OptionalLong newest,
            int messagesMax,
            int bytesMax,
            int scannedMax,
            Optional<BrowseCursor> until)
            implements QueueQuery {
        /** Reads up to the end of the queue. */
        public Browse(
                ResourceId queue,
                BrowseFilter filter,
                BrowseCursor from,
                OptionalLong newest,
                int messagesMax,
                int bytesMax,
                int scannedMax) {
            this(queue, filter, from, newest, messagesMax, bytesMax, scannedMax, Optional.empty());
        }

        @Override
        public boolean scans() {
            return true;
        }
    }

    /**
     * Counts dead letters by source queue and reason. Replies with {@link QueueReply.DeadLetterCounts} or rejects.
     *
     * @param read which messages to count and where to start; its limits on messages and bytes are ignored
     */
    @Proto("graves")
    record CountDeadLetters(Browse read) implements QueueQuery {

        @Override
        public boolean scans() {
            return true;
        }
    }

    /**
     * Reads the counters of the queues whose ids follow {@code after}, used or not. Replies with {@link
     * QueueReply.Counted}.
     */
    record CountMessages(long after, int countMax) implements QueueQuery {}
}
