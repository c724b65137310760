package io.sluice.node.command;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Replies of queues. */
public sealed interface QueueReply extends Reply {
    @Override
    default <R> R match(Cases<R> cases) {
        return cases.queue(this);
    }

    <R> R accept(Visitor<R> visitor);

    /** One method per reply. */
    interface Visitor<R> {
        R sentOne(SentOne reply);

        R sent(Sent reply);

        R counts(DeadLetterCounts reply);

        R pick(SelectiveMoveStep reply);

        R received(Received reply);

        R settled(Settled reply);

        R queueDescribed(QueueDescribed reply);

        R readiness(Readiness reply);

        R moveStarted(MoveStarted reply);

        R moveCancelled(MoveCancelled reply);

        R groupChanged(GroupChanged reply);

        R deliveryDescribed(DeliveryDescribed reply);

        R groups(Groups reply);

        R moves(Moves reply);

        R scheduled(Scheduled reply);

        R schedules(Schedules reply);

        R ran(Ran reply);

        R traced(Traced reply);

        R browsed(Browsed reply);
    }

    /**
     * Result of sending one message.
     *
     * @param replayed true if this is the result of an earlier send with the same idempotency key
     */
    record SentOne(long sequence, boolean replayed) implements QueueReply {
        public SentOne(long sequence) {
            this(sequence, false);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.sentOne(this);
        }
    }

    /** One result per message, in order: {@link SentOne} or {@link Rejected}. */
    record Sent(List<Reply> messages) implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.sent(this);
        }

        public Sent {
            messages = List.copyOf(messages);
        }
    }

    /** Dead letters counted by reason and source queue, largest count first. */
    record DeadLetterCounts(
            List<DeadLetterCount> counts, BrowseCursor next, boolean more, long scanned, long failed, long atMillis)
            implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.counts(this);
        }

        public DeadLetterCounts {
            counts = List.copyOf(counts);
        }
    }

    /**
     * The next step of a selective move: the leader browses the queue and proposes {@link QueueCommand.MoveSelected}.
     *
     * @param most how many messages may be moved now
     */
    record SelectiveMoveStep(long number, SelectiveMove selection, int most) implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.pick(this);
        }
    }

    /**
     * A received message.
     *
     * @param lease number of this receive, which is also the receive count
     * @param sentMillis added by the leader when it replies, like payload and origin; stored replies omit them, because
     *     the tablet's rows contain them
     * @param origin present if the message was sent to another queue
     */
    record ReceivedOne(
            long sequence,
            long lease,
            long firstReceivedMillis,
            long sentMillis,
            Bytes payload,
            Optional<MessageOrigin> origin) {
        /** A message that was sent to the queue from which it is received. */
        public ReceivedOne(long sequence, long lease, long firstReceivedMillis, long sentMillis, Bytes payload) {
            this(sequence, lease, firstReceivedMillis, sentMillis, payload, Optional.empty());
        }
    }

    /**
     * The received messages, if any, and why there are not more.
     *
     * @param omitted further leased messages, whose payloads did not fit; {@link QueueQuery.ReadLeased} reads them
     * @param nextReadBytes the payloads that such a read of all omitted messages returns; 0 from earlier releases
     */
    record Received(List<ReceivedOne> messages, ThrottleReason reason, List<ReceivedOne> omitted, long nextReadBytes)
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

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.received(this);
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
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.settled(this);
        }

        public Settled {
            receipts = List.copyOf(receipts);
        }
    }

    /**
     * Attributes and counters of a queue, exact at one applied index and log time.
     *
     * @param keys number of remembered idempotency keys
     * @param withheld visible messages that the owner's pause or limits hold back; may lag behind clean-up that is due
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
            long withheld)
            implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.queueDescribed(this);
        }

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
    record Readiness(boolean exists, boolean ready, long nextDueMillis, long waitMillis) implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.readiness(this);
        }
    }

    /** A move task has started. Its number counts the tasks of the queue from 1. */
    record MoveStarted(long number) implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.moveStarted(this);
        }
    }

    /** A move task was cancelled after this many messages had arrived. */
    record MoveCancelled(long moved) implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.moveCancelled(this);
        }
    }

    /**
     * Message groups were changed manually.
     *
     * @param messages how many messages were affected
     * @param skipped the message that was removed from its group, if any
     */
    record GroupChanged(long messages, Optional<MessageOrigin> skipped) implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.groupChanged(this);
        }
    }

    /**
     * Delivery settings of a queue.
     *
     * @param reason what would throttle a receive now
     * @param nextMillis log time at which the rate allows the next message; 0 if the rate does not throttle
     */
    record DeliveryDescribed(DeliverySettings delivery, ThrottleReason reason, long nextMillis) implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.deliveryDescribed(this);
        }
    }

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

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.groups(this);
        }
    }

    /** Move tasks of a queue, newest first. */
    record Moves(List<MoveEntry> moves) implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.moves(this);
        }

        public Moves {
            moves = List.copyOf(moves);
        }
    }

    /** A schedule was created or changed. It next sends at {@code dueMillis}. */
    record Scheduled(String id, long dueMillis) implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.scheduled(this);
        }
    }

    /** A page of schedules by due time; {@code more} is true if later ones exist, {@code total} counts all. */
    record Schedules(List<ScheduleEntry> entries, boolean more, long total) implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.schedules(this);
        }

        public Schedules {
            entries = List.copyOf(entries);
        }
    }

    /** How many due runs were processed. */
    record Ran(long runs) implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.ran(this);
        }
    }

    /** Events of a message in order; {@code kept} is false if its queue keeps no traces. */
    record Traced(boolean kept, List<TraceEvent> events) implements QueueReply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.traced(this);
        }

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
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.browsed(this);
        }

        public Browsed {
            messages = List.copyOf(messages);
        }
    }
}
