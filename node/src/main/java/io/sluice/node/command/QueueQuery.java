package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.GroupState;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseFilter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Queries of queues. */
public sealed interface QueueQuery extends Query {

    <T, R> R accept(Rules<T, R> rules, T read);

    /** Visitor with one rule per query. */
    interface Rules<T, R> {
        R countMessages(CountMessages query, T read);

        R describeQueue(DescribeQueue query, T read);

        R peek(Peek query, T read);

        R readLeased(ReadLeased query, T read);

        R listMoves(ListMoves query, T read);

        R describeDelivery(DescribeDelivery query, T read);

        R listGroups(ListGroups query, T read);

        R listTags(ListTags query, T read);

        R getSchedule(GetSchedule query, T read);

        R listSchedules(ListSchedules query, T read);

        R dueSchedules(DueSchedules query, T read);

        R trace(Trace query, T read);

        R browse(Browse query, T read);

        R counts(CountDeadLetters query, T read);
    }

    /** Reads the attributes and exact counters of a queue. Replies with {@link QueueReply.QueueDescribed}. */
    record DescribeQueue(ResourceId queue) implements QueueQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.describeQueue(this, read);
        }
    }

    /**
     * Asks whether a receive would return messages now, and when it next would. Replies with {@link
     * QueueReply.Readiness}.
     */
    record Peek(ResourceId resource) implements QueueQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.peek(this, read);
        }
    }

    /** Reads the messages that a {@link QueueReply.Received} has omitted. Replies with another one. */
    record ReadLeased(ResourceId queue, List<QueueReply.ReceivedOne> messages) implements QueueQuery {
        public ReadLeased {
            messages = List.copyOf(messages);
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.readLeased(this, read);
        }
    }

    /** Lists the remembered move tasks of a queue. Replies with {@link QueueReply.Moves}. */
    record ListMoves(ResourceId queue) implements QueueQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.listMoves(this, read);
        }
    }

    /** Reads the delivery settings of a queue. Replies with {@link QueueReply.DeliveryDescribed}. */
    record DescribeDelivery(ResourceId queue) implements QueueQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.describeDelivery(this, read);
        }
    }

    /**
     * Lists the message groups of a FIFO queue or the tenants of a standard queue. Replies with {@link
     * QueueReply.Groups}.
     *
     * @param state only groups in this state; absent for all
     * @param after only groups with a greater number; 0 to start at the first
     */
    record ListGroups(
            ResourceId queue, @Proto(custom = "state") Optional<GroupState> state, long after, int groupsMax)
            implements QueueQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.listGroups(this, read);
        }
    }

    /** Reads the tags of a queue. Replies with {@link Reply.Tags}. */
    record ListTags(ResourceId queue) implements QueueQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.listTags(this, read);
        }
    }

    /** Reads a schedule with its message. Replies with {@link QueueReply.Schedules} that has one entry, or rejects. */
    record GetSchedule(ResourceId queue, String id) implements QueueQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.getSchedule(this, read);
        }
    }

    /**
     * Lists the schedules of a queue by due time and number. Replies with {@link QueueReply.Schedules}.
     *
     * @param afterMillis due time of the last schedule of the previous page, together with {@code afterNumber}; both
     *     are 0 for the first page
     */
    record ListSchedules(ResourceId queue, long afterMillis, long afterNumber, int schedulesMax) implements QueueQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.listSchedules(this, read);
        }
    }

    /**
     * Lists the due schedules from a position on, as many as one entry runs. Replies with {@link QueueReply.Schedules}.
     * Only a leader asks, and only its own replica.
     */
    @Proto("due_schedules_from")
    record DueSchedules(ResourceId queue, long fromMillis, long fromNumber) implements QueueQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.dueSchedules(this, read);
        }
    }

    /**
     * Reads the trace of a message. Replies with {@link QueueReply.Traced}.
     *
     * @param originQueue queue that the message was sent to
     * @param originSequence sequence of the message in that queue
     */
    record Trace(ResourceId queue, ResourceId originQueue, long originSequence) implements QueueQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.trace(this, read);
        }
    }

    /**
     * Reads messages of a queue without receiving them. Replies with {@link QueueReply.Browsed} or rejects.
     *
     * @param from where to start, unless {@code newest} is present
     * @param newest start so that at most this many messages are left, the newest ones
     * @param messagesMax messages in the reply
     * @param bytesMax total payload in the reply in bytes; the first message is returned whatever its size
     * @param scannedMax messages to scan
     */
    record Browse(
            ResourceId queue,
            @Proto(inline = true) BrowseFilter filter,
            BrowseCursor from,
            OptionalLong newest,
            int messagesMax,
            int bytesMax,
            int scannedMax)
            implements QueueQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.browse(this, read);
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
        public <T, R> R accept(Rules<T, R> rules, T view) {
            return rules.counts(this, view);
        }

        @Override
        public boolean scans() {
            return true;
        }
    }

    /**
     * Reads the counters of the queues whose ids follow {@code after}, used or not. Replies with {@link
     * QueueReply.Counted}.
     */
    record CountMessages(long after, int countMax) implements QueueQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T read) {
            return rules.countMessages(this, read);
        }
    }
}
