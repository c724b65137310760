package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Creator;
import io.sluice.node.model.Format;
import io.sluice.node.model.Output;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Deletion;
import io.sluice.node.model.queue.DeliveryLimits;
import io.sluice.node.model.queue.GroupChange;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.VisibilityPurpose;
import io.sluice.node.model.queue.WaitMode;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseFilter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

/** Commands of one queue. Attributes have the names and values of AWS; the {@code edge} layer has validated them. */
public sealed interface QueueCommand extends Command {
    ResourceId queue();

    @Override
    default Optional<ResourceId> addressee() {
        return Optional.of(queue());
    }

    /**
     * A RedrivePolicy after the {@code edge} layer has located the dead-letter queue.
     *
     * @param target the dead-letter queue
     * @param tablet tablet of the dead-letter queue
     * @param receivesMax receive count from which the next receive moves the message instead, 1 to 1000
     * @param name name of the dead-letter queue, used to find its successor if it is deleted and created again
     */
    record Redrive(ResourceId target, TabletId tablet, int receivesMax, String name) {}

    /**
     * Creates the queue. If it exists, only the given attributes are compared.
     *
     * @param redrive present if the attributes contain a RedrivePolicy
     * @param existing true if the catalog has the queue. If the tablet has not, it is being deleted, and this rejects.
     */
    @Proto("queue_create")
    record Create(
            ResourceId queue,
            String name,
            SortedMap<String, String> attributes,
            SortedMap<String, String> tags,
            Optional<Redrive> redrive,
            boolean existing)
            implements QueueCommand {
        public Create {
            attributes = new TreeMap<>(attributes);
            tags = new TreeMap<>(tags);
        }

        public Create(
                ResourceId queue, String name, SortedMap<String, String> attributes, SortedMap<String, String> tags) {
            this(queue, name, attributes, tags, Optional.empty());
        }

        public Create(
                ResourceId queue,
                String name,
                SortedMap<String, String> attributes,
                SortedMap<String, String> tags,
                Optional<Redrive> redrive) {
            this(queue, name, attributes, tags, redrive, false);
        }

        @Override
        public int formatMin() {
            return existing ? Format.QUEUE_EXPIRY : Format.LOWEST_SERVED;
        }

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /**
     * Changes the given attributes. An empty value removes the attribute.
     *
     * @param redrive present if the attributes contain a RedrivePolicy that is not empty
     */
    @Proto("queue_configure")
    record Configure(ResourceId queue, SortedMap<String, String> attributes, Optional<Redrive> redrive)
            implements QueueCommand {
        public Configure {
            attributes = new TreeMap<>(attributes);
        }

        public Configure(ResourceId queue, SortedMap<String, String> attributes) {
            this(queue, attributes, Optional.empty());
        }
    }

    /**
     * Sends messages. Replies with {@link QueueReply.Sent}, which has one result per message.
     *
     * @param stopGroupAtFailure true to reject, in a FIFO queue, what follows a rejected message of its message group
     * @param ignoresLimits true for dead letters and restored messages, which have no sender that could wait
     */
    @Proto("queue_send")
    record Send(ResourceId queue, List<Outgoing> messages, boolean stopGroupAtFailure, boolean ignoresLimits)
            implements QueueCommand {
        public Send {
            messages = List.copyOf(messages);
        }

        public Send(ResourceId queue, List<Outgoing> messages) {
            this(queue, messages, false, false);
        }

        @Override
        public int formatMin() {

            return messages.stream().anyMatch(Outgoing::hasFormerKey) ? Format.FORMER_KEYS : Format.LOWEST_SERVED;
        }

        @Override
        public void addedMessages(ObjIntConsumer<ResourceId> consumer) {
            consumer.accept(
                    queue, (int) messages.stream().filter(Outgoing::isPrompt).count());
        }

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /**
     * Receives messages and leases them. Replies with {@link QueueReply.Received}.
     *
     * @param messagesMax 1 to 10 for a call, up to 1,000 for a stream
     * @param visibilityMillis absent for the queue's visibility timeout
     * @param waitMode whether this is a long poll
     * @param attemptId receive request attempt id on a FIFO queue: a retry with the same id gets the same messages;
     *     empty for none
     * @param consumer name that the consumer gave, for traces; may be empty
     */
    @Proto("queue_receive")
    record Receive(
            ResourceId queue,
            int messagesMax,
            OptionalLong visibilityMillis,
            @Proto(custom = {"patient", "as_the_queue"}) WaitMode waitMode,
            String attemptId,
            String consumer)
            implements QueueCommand {
        /** A receive without an attempt id and a consumer name. */
        public Receive(ResourceId queue, int messagesMax, OptionalLong visibilityMillis, boolean patient) {
            this(queue, messagesMax, visibilityMillis, patient ? WaitMode.LONG : WaitMode.SHORT, "", "");
        }

        @Override
        public boolean mayRepeatPoll() {
            return !attemptId.isEmpty();
        }

        @Override
        public Optional<ResourceId> polledResource() {
            return Optional.of(queue);
        }

        @Override
        public int messagesWanted() {
            return messagesMax;
        }

        /**
         * Makes the leased messages visible again. Those of a receive with an attempt id stay leased: its caller asks
         * for the same batch again.
         */
        @Override
        public Optional<Command> undo(Reply reply, boolean unseen) {
            if (!attemptId.isEmpty() || !(reply instanceof QueueReply.Received received) || received.count() == 0) {
                return Optional.empty();
            }
            List<VisibilityChange> changes = VisibilityChange.releasing(received.receipts());
            return Optional.of(new ChangeVisibility(queue, changes, true, "the consumer was gone", unseen));
        }
    }

    /**
     * Deletes received messages. Replies with {@link QueueReply.Settled}, which has one result per receipt.
     *
     * @param strict true to delete only messages that are still leased under these receipts
     */
    @Proto("queue_delete")
    record Delete(ResourceId queue, List<Receipt> receipts, boolean strict) implements QueueCommand {
        public Delete {
            receipts = List.copyOf(receipts);
        }

        /** Not strict, as in AWS. */
        public Delete(ResourceId queue, List<Receipt> receipts) {
            this(queue, receipts, false);
        }
    }

    /**
     * Deletes received messages and sends their outputs: for each message both, or neither. Replies with {@link
     * QueueReply.Settled}, which has one result per deletion. If there is only one and it is rejected, that rejection
     * is the reply, so that it is not kept.
     *
     * @param strict see {@link Delete}
     */
    record DeleteAndSend(ResourceId queue, List<Deletion> deletions, boolean strict) implements QueueCommand {
        public DeleteAndSend {
            deletions = List.copyOf(deletions);
        }

        public Stream<Output> outputs() {
            return deletions.stream().flatMap(deletion -> deletion.outputs().stream());
        }

        @Override
        public int formatMin() {
            return Format.OUTPUTS;
        }

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /** A receipt and the new visibility timeout of its message from now; 0 makes it visible at once. */
    record VisibilityChange(Receipt receipt, long visibilityMillis) {
        /** The changes that make these messages visible at once. */
        public static List<VisibilityChange> releasing(List<Receipt> receipts) {
            return receipts.stream()
                    .map(receipt -> new VisibilityChange(receipt, 0))
                    .toList();
        }
    }

    /**
     * Changes the visibility timeout of received messages. Replies with {@link QueueReply.Settled}, which has one
     * result per receipt.
     *
     * @param strict true to change only messages that are still leased under these receipts
     * @param reason reason that the consumer gave, for traces; may be empty
     * @param unseen true to return the messages at once, without counting their receives; implies {@code strict}
     * @param purpose earlier releases ignore it, and so do the rules unless the format lets it have an effect. A
     *     rejection implies {@code strict}
     */
    @Proto("queue_hide")
    record ChangeVisibility(
            ResourceId queue,
            @Proto("hidings") List<VisibilityChange> changes,
            boolean strict,
            String reason,
            boolean unseen,
            VisibilityPurpose purpose)
            implements QueueCommand {
        public ChangeVisibility {
            changes = List.copyOf(changes);
            strict |= unseen || purpose == VisibilityPurpose.REJECT;
        }

        public ChangeVisibility(
                ResourceId queue, List<VisibilityChange> changes, boolean strict, String reason, boolean unseen) {
            this(queue, changes, strict, reason, unseen, VisibilityPurpose.SET);
        }

        public ChangeVisibility(ResourceId queue, List<VisibilityChange> changes, boolean strict, String reason) {
            this(queue, changes, strict, reason, false);
        }

        /** Not strict, as in AWS. */
        public ChangeVisibility(ResourceId queue, List<VisibilityChange> changes) {
            this(queue, changes, false, "");
        }
    }

    /**
     * Deletes all messages, including those in flight and delayed ones.
     *
     * @param early true to purge within 60 seconds of the last purge, which is otherwise rejected (AWS)
     */
    @Proto(custom = {"queue_purge", "queue_purge_early"})
    record Purge(ResourceId queue, boolean early) implements QueueCommand {

        @Override
        public long rowBytesMax() {
            return CLEARING_BYTES;
        }
    }

    /**
     * Tells that a consumer uses the queue, so that its idle time begins again. The leader logs this only if it has
     * logged idle time. It holds a call with a wait for that long, and counts the wait as use.
     */
    @Proto("queue_use")
    record Use(ResourceId queue) implements QueueCommand {
        @Override
        public int formatMin() {
            return Format.QUEUE_EXPIRY;
        }
    }

    /** Records the idle time that the leader has seen, if the stored one still has this version. */
    record NoteIdle(ResourceId queue, long version, long idleMillis) implements QueueCommand {
        @Override
        public int formatMin() {
            return Format.QUEUE_EXPIRY;
        }
    }

    /** Deletes a queue that the leader has seen idle for long enough, if its idle time still has this version. */
    @Proto("queue_expire")
    record Expire(ResourceId queue, long version) implements QueueCommand {
        @Override
        public int formatMin() {
            return Format.QUEUE_EXPIRY;
        }

        @Override
        public long rowBytesMax() {
            return CLEARING_BYTES;
        }
    }

    /** Destination queue of a move task. The name is only for display. */
    record Destination(ResourceId queue, TabletId tablet, String name) {}

    /**
     * Starts a task that moves the messages that are visible now to another queue. Replies with {@link
     * QueueReply.MoveStarted}, or rejects while another move task of the queue is active.
     *
     * @param destination absent to return each dead letter to its source queue
     * @param perSecond 1 to 500 messages per second, or 0 for the highest rate
     * @param picks which messages to move; absent for all, as in AWS
     * @param discards true to delete the picked messages instead of moving them
     * @param until picked messages from this position on stay; absent for the end of the queue
     */
    record StartMove(
            ResourceId queue,
            Optional<Destination> destination,
            int perSecond,
            @Proto(custom = "picking") Optional<BrowseFilter> picks,
            Optional<Creator> creator,
            boolean discards,
            Optional<BrowseCursor> until)
            implements QueueCommand {
        /** A move up to the end of the queue. */
        public StartMove(
                ResourceId queue,
                Optional<Destination> destination,
                int perSecond,
                Optional<BrowseFilter> picks,
                Optional<Creator> creator) {
            this(queue, destination, perSecond, picks, creator, false, Optional.empty());
        }

        @Override
        public int formatMin() {
            return picks.filter(filter -> filter.selection().isEmpty()).isPresent()
                    ? Format.MOVES_BY_EXPRESSION
                    : Creator.formatMin(creator);
        }

        /** Deleting must work on a full disk. */
        @Override
        public boolean addsData() {
            return !discards;
        }
    }

    /**
     * Executes the next step of a selective move with the messages that a browse found. Replies with {@link Reply.Done}
     * or {@link QueueReply.NotReached}. Messages that are gone or no longer visible are not moved. The command has no
     * effect if it does not continue where the last step ended.
     *
     * @param from where the browse started
     * @param sequences messages that it found
     * @param next where it ended
     * @param more true if messages are left after {@code next}
     * @param scanned how many messages it scanned
     */
    @Proto("move_picked")
    record MoveSelected(
            ResourceId queue,
            long number,
            BrowseCursor from,
            List<Long> sequences,
            BrowseCursor next,
            boolean more,
            long scanned)
            implements QueueCommand {
        public MoveSelected {
            sequences = List.copyOf(sequences);
        }
    }

    /** Cancels an active move task. Replies with {@link QueueReply.MoveCancelled}. */
    record CancelMove(ResourceId queue, long number) implements QueueCommand {}

    /**
     * Changes the delivery settings of a queue. Replies with {@link Reply.Done}.
     *
     * @param paused absent for no change
     * @param limits absent for no change
     */
    record SetDelivery(ResourceId queue, Optional<Boolean> paused, Optional<DeliveryLimits> limits)
            implements QueueCommand {}

    /** Applies a manual change to message groups. Replies with {@link QueueReply.GroupChanged}. */
    @Proto("group_change")
    record ChangeGroups(
            ResourceId queue, @Proto(inline = true) GroupChange change) implements QueueCommand {}

    /** Adds tags or replaces their values. Rejects if the queue would exceed its maximum number of tags. */
    @Proto("queue_tag")
    record Tag(ResourceId queue, SortedMap<String, String> tags) implements QueueCommand {
        public Tag {
            tags = new TreeMap<>(tags);
        }
    }

    /** Removes tags. Unknown keys are ignored. */
    @Proto("queue_untag")
    record Untag(ResourceId queue, List<String> keys) implements QueueCommand {
        public Untag {
            keys = List.copyOf(keys);
        }
    }

    /**
     * Replaces the access policy if it is still the one that the caller has read. Only the {@code edge} layer parses
     * JSON, so it computes the new policy, and this command detects concurrent changes. A replacement that equals the
     * current policy is rejected. A retry of a successful change gets the kept reply instead, so callers can tell their
     * own change from somebody else's.
     *
     * @param expected the policy that the caller has read; empty for none
     * @param replacement the new policy; empty for none
     */
    @Proto("queue_policy")
    record ReplacePolicy(ResourceId queue, String expected, String replacement) implements QueueCommand {}

    /** Continues the move task of a queue, up to its rate and the limits per command. */
    @Proto("move_on")
    record ContinueMove(ResourceId queue) implements QueueCommand {
        @Override
        public boolean addsData() {
            return true;
        }
    }

    /**
     * Tells that received messages were not handed to their receiver. On a standard queue each is unreadable, and stays
     * in flight with this reason. On a FIFO queue the first is: all are returned without counting the receive, and
     * its message group is parked if nothing precedes it.
     */
    record ReportUnreadable(ResourceId queue, List<Receipt> receipts, String reason) implements QueueCommand {

        public ReportUnreadable {
            receipts = List.copyOf(receipts);
        }
    }
}
