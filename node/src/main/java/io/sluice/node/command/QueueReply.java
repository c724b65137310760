package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.DeliverySettings;
import io.sluice.node.model.queue.GroupEntry;
import io.sluice.node.model.queue.GroupPolicy;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.QueueCount;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.ScheduleEntry;
import io.sluice.node.model.queue.ThrottleReason;
import io.sluice.node.model.queue.TraceEvent;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseEntry;
import io.sluice.node.model.queue.browse.DeadLetterCount;
import io.sluice.node.model.queue.browse.MoveEntry;
import io.sluice.node.model.queue.browse.SelectiveMove;
import io.sluice.node.model.quota.ResourceSize;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Replies of queues. */
public sealed interface QueueReply extends Reply {

    /**
     * Result of sending one message.
     *
     * @param replayed true if this is the result of an earlier send with the same idempotency key
     */
    record SentOne(long sequence, boolean replayed) implements QueueReply {
        public SentOne(long sequence) {
            this(sequence, false);
        }
    }

    /** One result per message, in order: {@link SentOne} or {@link Rejected}. */
    record Sent(List<Reply> messages) implements QueueReply {

        public Sent {
            messages = List.copyOf(messages);
        }

        @Override
        public int carriedBytes() {
            return Reply.bytesBeyondTen(messages);
        }
    }

    /** Dead letters counted by reason and source queue, largest count first. */
    @Proto("graves")
    record DeadLetterCounts(
            @Proto("graves") List<DeadLetterCount> counts,
            BrowseCursor next,
            boolean more,
            long scanned,
            long failed,
            long atMillis)
            implements QueueReply {

        public DeadLetterCounts {
            counts = List.copyOf(counts);
        }
    }

    /**
     * The next step of a selective move: the leader browses the queue and proposes {@link QueueCommand.MoveSelected}.
     *
     * @param most how many messages may be moved now
     */
    @Proto("pick")
    record SelectiveMoveStep(long number, @Proto("picking") SelectiveMove selection, int most) implements QueueReply {}

    /** A step of a selective move has not got as far as its messages yet. The leader proposes the same step again. */
    record NotReached() implements QueueReply {}

    /**
     * A received message.
     *
     * @param lease number of this lease, from 1
     * @param sentMillis added by the leader when it replies, like payload and origin; stored replies omit them, because
     *     the tablet's rows contain them
     * @param origin present if the message was sent to another queue
     * @param unseen how many of the earlier leases do not count as receives
     * @param endMillis when its own lifetime ends; 0 if it has none. The leader adds this and the priority.
     */
    record ReceivedOne(
            long sequence,
            long lease,
            long firstReceivedMillis,
            long sentMillis,
            @Proto(readBy = "slice") Bytes payload,
            Optional<MessageOrigin> origin,
            Optional<MessageOrigin> movedAs,
            long unseen,
            long endMillis,
            @Proto(absent = "" + Limits.PRIORITY_DEFAULT) int priority) {
        /** Without a lifetime or a priority. */
        public ReceivedOne(
                long sequence,
                long lease,
                long firstReceivedMillis,
                long sentMillis,
                Bytes payload,
                Optional<MessageOrigin> origin,
                Optional<MessageOrigin> movedAs,
                long unseen) {
            this(
                    sequence,
                    lease,
                    firstReceivedMillis,
                    sentMillis,
                    payload,
                    origin,
                    movedAs,
                    unseen,
                    0,
                    Limits.PRIORITY_DEFAULT);
        }

        public ReceivedOne(
                long sequence,
                long lease,
                long firstReceivedMillis,
                long sentMillis,
                Bytes payload,
                Optional<MessageOrigin> origin) {
            this(sequence, lease, firstReceivedMillis, sentMillis, payload, origin, Optional.empty(), 0);
        }

        /** A message that was sent to the queue from which it is received. */
        public ReceivedOne(long sequence, long lease, long firstReceivedMillis, long sentMillis, Bytes payload) {
            this(sequence, lease, firstReceivedMillis, sentMillis, payload, Optional.empty());
        }
    }

    /**
     * The received messages, if any, and why there are not more.
     *
     * @param omitted further leased messages, whose payloads did not fit; {@link QueueQuery.ReadLeased} reads them
     * @param nextReadBytes the payloads that such a read of all omitted messages returns
     */
    record Received(
            List<ReceivedOne> messages,
            @Proto("withheld") ThrottleReason reason,
            List<ReceivedOne> omitted,
            long nextReadBytes)
            implements QueueReply {
        public Received(List<ReceivedOne> messages, ThrottleReason reason) {
            this(messages, reason, List.of(), 0);
        }

        public Received(List<ReceivedOne> messages) {
            this(messages, ThrottleReason.NOTHING);
        }

        @Override
        public boolean isKept() {
            return !messages.isEmpty();
        }

        @Override
        public boolean isUndoable() {
            return true;
        }

        public Received {
            messages = List.copyOf(messages);
            omitted = List.copyOf(omitted);
        }

        /** How many messages were leased, including the omitted ones. */
        public int count() {
            return messages.size() + omitted.size();
        }

        /** The receipts of all leased messages, including the omitted ones. */
        public List<Receipt> receipts() {
            return Stream.concat(messages.stream(), omitted.stream())
                    .map(one -> new Receipt(one.sequence(), one.lease()))
                    .toList();
        }
    }

    /** One result per receipt, in order: {@link Done} or {@link Rejected}. */
    record Settled(List<Reply> receipts) implements QueueReply {

        public Settled {
            receipts = List.copyOf(receipts);
        }
    }

    /**
     * Attributes and counters of a queue, exact at one applied index and log time.
     *
     * @param keys number of remembered idempotency keys
     * @param withheld visible messages that the owner's pause or limits hold back; may lag behind clean-up that is due
     * @param waiting those of {@code inFlight} that no consumer has, because they wait for a retry
     */
    record QueueDescribed(
            String name,
            SortedMap<String, String> attributes,
            long createdMillis,
            long modifiedMillis,
            long visible,
            long inFlight,
            long delayed,
            long oldestMillis,
            long keys,
            long withheld,
            @Proto(absent = "EMPTY") ResourceSize size,
            long waiting)
            implements QueueReply {

        public QueueDescribed {
            attributes = new TreeMap<>(attributes);
        }
    }

    /**
     * Whether a receive would return messages.
     *
     * @param exists false if the tablet does not have the resource
     * @param ready true if messages are visible now
     * @param nextDueMillis log time at which a message next becomes visible; {@link Long#MAX_VALUE} for never
     * @param waitMillis default wait time of long polls on this resource
     */
    record Readiness(boolean exists, boolean ready, long nextDueMillis, long waitMillis) implements QueueReply {}

    /** A move task has started. Its number counts the tasks of the queue from 1. */
    record MoveStarted(long number) implements QueueReply {}

    /** A move task was cancelled after this many messages had arrived. */
    record MoveCancelled(long moved) implements QueueReply {}

    /**
     * Message groups were changed manually.
     *
     * @param messages how many messages were affected
     * @param skipped the message that was removed from its group, if any
     */
    record GroupChanged(long messages, Optional<MessageOrigin> skipped) implements QueueReply {}

    /**
     * Delivery settings of a queue.
     *
     * @param reason what would throttle a receive now
     * @param nextMillis log time at which the rate allows the next message; 0 if the rate does not throttle
     */
    record DeliveryDescribed(
            DeliverySettings delivery, @Proto("withheld") ThrottleReason reason, long nextMillis)
            implements QueueReply {}

    /**
     * A page of message groups.
     *
     * @param parked number of parked groups in the queue
     * @param next number of the last scanned group if there may be more; otherwise 0
     */
    record Groups(GroupPolicy policy, long parked, List<GroupEntry> groups, long next) implements QueueReply {
        public Groups {
            groups = List.copyOf(groups);
        }
    }

    /** Move tasks of a queue, newest first. */
    record Moves(List<MoveEntry> moves) implements QueueReply {

        public Moves {
            moves = List.copyOf(moves);
        }
    }

    /** A schedule was created or changed. It next sends at {@code dueMillis}. */
    record Scheduled(String id, long dueMillis) implements QueueReply {}

    /** A page of schedules by due time; {@code more} is true if later ones exist, {@code total} counts all. */
    record Schedules(List<ScheduleEntry> entries, boolean more, long total) implements QueueReply {

        public Schedules {
            entries = List.copyOf(entries);
        }
    }

    /** How many due runs were processed. */
    record Ran(long runs) implements QueueReply {}

    /** Events of a message in order; {@code kept} is false if its queue keeps no traces. */
    record Traced(boolean kept, List<TraceEvent> events) implements QueueReply {

        public Traced {
            events = List.copyOf(events);
        }
    }

    /**
     * Messages that a browse found at one applied index.
     *
     * @param next where to continue
     * @param more true if messages are left after {@code next}
     * @param scanned number of scanned messages
     * @param failed number of scanned messages for which the expression could not be evaluated
     * @param atMillis log time of the browse
     */
    record Browsed(
            List<BrowseEntry> messages, BrowseCursor next, boolean more, long scanned, long failed, long atMillis)
            implements QueueReply {

        public Browsed {
            messages = List.copyOf(messages);
        }
    }

    /** The counters of many queues, in the order of their ids. */
    record Counted(List<QueueCount> queues) implements QueueReply {}
}
