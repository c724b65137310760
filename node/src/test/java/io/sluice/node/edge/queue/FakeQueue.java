package io.sluice.node.edge.queue;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.DeliverySettings;
import io.sluice.node.model.queue.GroupChange;
import io.sluice.node.model.queue.GroupEntry;
import io.sluice.node.model.queue.GroupPolicy;
import io.sluice.node.model.queue.GroupState;
import io.sluice.node.model.queue.IdempotencyKey;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.ThrottleReason;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.queue.browse.MoveEntry;
import io.sluice.node.model.queue.browse.MoveState;
import io.sluice.node.model.queue.browse.SelectiveMove;
import io.sluice.node.model.queue.browse.SelectivePass;
import io.sluice.node.model.quota.ResourceSize;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A queue in memory whose time stands still: what is leased stays so until it is settled. */
public final class FakeQueue {
    static final long NOW_MILLIS = 1_700_000_000_123L;

    private final String name;
    private final SortedMap<String, String> attributes = new TreeMap<>();
    private final Map<Long, Stored> messages = new LinkedHashMap<>();
    private final List<MoveEntry> moves = new ArrayList<>();
    private Optional<QueueCommand.Redrive> redrive;
    private Optional<MessageOrigin> origin = Optional.empty();
    private final SortedMap<String, String> tags = new TreeMap<>();
    private int rivals;
    private long last;
    private boolean purged;
    private String groupAnswer = "";
    private DeliverySettings delivery = DeliverySettings.FREE;

    /** What moves were told to pick. */
    final List<BrowseFilter> picks = new ArrayList<>();

    /** What was sent, as it came. */
    final List<QueueCommand.Send> sends = new ArrayList<>();

    FakeQueue(QueueCommand.Create create) {
        this.name = create.name();
        this.attributes.putAll(create.attributes());
        this.redrive = create.redrive();
        this.tags.putAll(create.tags());
    }

    private static final class Stored {
        private final Bytes payload;
        private long leases;
        private boolean leased;

        Stored(Bytes payload) {
            this.payload = payload;
        }
    }

    Reply describe() {
        long leased = messages.values().stream().filter(stored -> stored.leased).count();
        return new QueueReply.QueueDescribed(
                name,
                attributes,
                NOW_MILLIS,
                NOW_MILLIS + 5_000,
                messages.size() - leased,
                leased,
                0,
                0,
                0,
                0,
                ResourceSize.of(new ResourceId(1), messages.size(), 128L * messages.size(), Long.MAX_VALUE),
                0);
    }

    private boolean isFifo() {
        return attributes.containsKey("FifoQueue");
    }

    private boolean isVisible(Receipt receipt) {
        return Optional.ofNullable(messages.get(receipt.sequence()))
                .filter(stored -> !stored.leased)
                .isPresent();
    }

    public long visible() {
        return messages.values().stream().filter(stored -> !stored.leased).count();
    }

    public Reply run(QueueCommand command) {
        return switch (command) {
            case QueueCommand.Create create -> create(create);
            case QueueCommand.Configure configure -> configure(configure);
            case QueueCommand.Send send -> send(send);
            case QueueCommand.Receive receive -> receive(receive);
            case QueueCommand.Delete delete -> delete(delete);
            case QueueCommand.ChangeVisibility change -> changeVisibility(change);
            case QueueCommand.Purge _ -> purge();
            case QueueCommand.StartMove start -> startMove(start);

            case QueueCommand.ContinueMove _ -> continueMove();
            case QueueCommand.CancelMove cancel -> cancelMove(cancel);
            case QueueCommand.ChangeGroups change -> changeGroups(change);
            case QueueCommand.SetDelivery set -> setDelivery(set);
            case QueueCommand.Tag tag -> tag(tag);
            case QueueCommand.Untag untag -> untag(untag);
            case QueueCommand.ReplacePolicy replace -> replacePolicy(replace);
            default -> Reply.Done.DONE;
        };
    }

    private Reply create(QueueCommand.Create command) {
        for (Map.Entry<String, String> given : command.attributes().entrySet()) {
            if (!given.getValue().equals(attributes.get(given.getKey()))) {
                return new Reply.Rejected(RejectionCode.ATTRIBUTES_DIFFER, given.getKey());
            }
        }
        return new Reply.Done();
    }

    private Reply configure(QueueCommand.Configure command) {
        if (command.attributes().containsKey("RedrivePolicy")) {
            redrive = command.redrive();
        }
        command.attributes().forEach((key, value) -> {
            if (value.isEmpty()) {
                attributes.remove(key);
            } else {
                attributes.put(key, value);
            }
        });
        return new Reply.Done();
    }

    private Reply send(QueueCommand.Send command) {
        sends.add(command);
        long sizeMax = Long.parseLong(attributes.getOrDefault("MaximumMessageSize", "1048576"));
        List<Reply> replies = new ArrayList<>();
        boolean byContent =
                attributes.getOrDefault("ContentBasedDeduplication", "").equals("true");
        if (command.messages().stream().anyMatch(message -> message.byContent() && !byContent)) {
            return new Reply.Rejected(RejectionCode.DEDUPLICATION_REQUIRED, "");
        }
        for (Outgoing message : command.messages()) {
            String key = message.key().map(IdempotencyKey::key).orElse("");
            if (key.startsWith("refused")) {
                replies.add(new Reply.Rejected(
                        key.equals("refused-full") ? RejectionCode.KEYS_FULL : RejectionCode.KEY_REUSED, key));
            } else if (key.startsWith("repeated")) {
                replies.add(new QueueReply.SentOne(1, true));
            } else if (message.sizeBytes() > sizeMax) {
                replies.add(new Reply.Rejected(RejectionCode.MESSAGE_TOO_LONG, Long.toString(sizeMax)));
            } else {
                messages.put(++last, new Stored(message.payload()));
                replies.add(new QueueReply.SentOne(last));
            }
        }
        return new QueueReply.Sent(replies);
    }

    private Reply receive(QueueCommand.Receive command) {
        String limit = attributes.get("InFlightLimit");
        if (limit != null
                && messages.values().stream().filter(one -> one.leased).count() >= Long.parseLong(limit)) {
            return command.waitMode().waits(0)
                    ? new QueueReply.Received(List.of(), ThrottleReason.QUEUE_IN_FLIGHT)
                    : new Reply.Rejected(RejectionCode.IN_FLIGHT_LIMIT, limit);
        }
        List<QueueReply.ReceivedOne> received = new ArrayList<>();
        messages.forEach((sequence, stored) -> {
            if (!stored.leased && received.size() < command.messagesMax()) {
                stored.leased = true;
                stored.leases++;
                received.add(new QueueReply.ReceivedOne(
                        sequence, stored.leases, NOW_MILLIS + 7, NOW_MILLIS, stored.payload, origin));
            }
        });
        return new QueueReply.Received(received);
    }

    private Reply delete(QueueCommand.Delete command) {
        List<Reply> replies = new ArrayList<>();
        for (Receipt receipt : command.receipts()) {
            if (isFifo() && isVisible(receipt)) {
                replies.add(new Reply.Rejected(RejectionCode.RECEIPT_EXPIRED, ""));
                continue;
            }
            boolean there = messages.remove(receipt.sequence()) != null;
            replies.add(there ? new Reply.Done() : new Reply.Rejected(RejectionCode.MESSAGE_GONE, ""));
        }
        return new QueueReply.Settled(replies);
    }

    private Reply changeVisibility(QueueCommand.ChangeVisibility command) {
        List<Reply> replies = new ArrayList<>();
        for (QueueCommand.VisibilityChange hiding : command.changes()) {
            Stored stored = messages.get(hiding.receipt().sequence());
            if (stored == null) {
                replies.add(new Reply.Rejected(RejectionCode.MESSAGE_GONE, ""));
            } else if (isFifo() && isVisible(hiding.receipt())) {
                replies.add(new Reply.Rejected(RejectionCode.NOT_IN_FLIGHT, ""));
            } else if (hiding.visibilityMillis() == 43_200_000) {
                replies.add(new Reply.Rejected(RejectionCode.HIDDEN_TOO_LONG, "43200"));
            } else {
                stored.leased = hiding.visibilityMillis() > 0;
                replies.add(new Reply.Done());
            }
        }
        return new QueueReply.Settled(replies);
    }

    private Reply tag(QueueCommand.Tag command) {
        tags.putAll(command.tags());
        return new Reply.Done();
    }

    private Reply untag(QueueCommand.Untag command) {
        for (String key : command.keys()) {
            tags.remove(key);
        }
        return new Reply.Done();
    }

    private Reply replacePolicy(QueueCommand.ReplacePolicy command) {
        if (rivals > 0) {
            rivals--;
            return new Reply.Rejected(RejectionCode.POLICY_CHANGED, "");
        }
        String policy = attributes.getOrDefault("Policy", "");
        if (!policy.equals(command.expected())) {
            return new Reply.Rejected(RejectionCode.POLICY_CHANGED, "");
        }
        if (policy.equals(command.replacement())) {
            return new Reply.Rejected(RejectionCode.POLICY_UNCHANGED, "");
        }
        attributes.put("Policy", command.replacement());
        attributes.values().removeIf(String::isEmpty);
        return new Reply.Done();
    }

    /** So many changes of the policy find that somebody was faster. */
    void rivals(int count) {
        rivals = count;
    }

    Reply tags() {
        return new Reply.Tags(tags);
    }

    private Reply purge() {
        if (purged) {
            return new Reply.Rejected(RejectionCode.PURGE_IN_PROGRESS, name);
        }
        purged = true;
        messages.clear();
        return new Reply.Done();
    }

    private Reply startMove(QueueCommand.StartMove command) {
        command.picks().ifPresent(picks::add);
        if (moves.stream().anyMatch(move -> move.state().isUnderWay())) {
            return new Reply.Rejected(RejectionCode.MOVE_UNDER_WAY, "");
        }
        long number = moves.size() + 1L;
        String destination =
                command.destination().map(QueueCommand.Destination::name).orElse("");
        moves.add(
                0,
                new MoveEntry(
                        number,
                        MoveState.RUNNING,
                        destination,
                        command.perSecond(),
                        NOW_MILLIS,
                        messages.size(),
                        0,
                        "",
                        command.picks()
                                .map(filter -> new SelectiveMove(
                                        filter,
                                        BrowseCursor.START,
                                        7,
                                        false,
                                        List.of("orders"),
                                        SelectivePass.first(BrowseCursor.END, 0))),
                        Optional.empty(),
                        List.of(),
                        false));
        return new QueueReply.MoveStarted(number);
    }

    private Reply continueMove() {
        throw new AssertionError("only a leader continues moves");
    }

    private Reply cancelMove(QueueCommand.CancelMove command) {
        for (MoveEntry move : moves) {
            if (move.number() == command.number() && move.state() == MoveState.RUNNING) {
                end(MoveState.CANCELLED, "");
                return new QueueReply.MoveCancelled(move.moved());
            }
        }
        return new Reply.Rejected(RejectionCode.MOVE_MISSING, "");
    }

    private Reply setDelivery(QueueCommand.SetDelivery command) {
        delivery = new DeliverySettings(
                command.paused().map(paused -> paused ? NOW_MILLIS : 0L).orElse(delivery.pausedMillis()),
                command.limits().orElse(delivery.limits()),
                0);
        return Reply.Done.DONE;
    }

    /** Whatever is limited holds back a receive until a second from now. */
    Reply delivery() {
        ThrottleReason reason = delivery.pausedMillis() != 0
                ? ThrottleReason.PAUSED
                : delivery.hasNoQueueLimits() ? ThrottleReason.NOTHING : ThrottleReason.RATE;
        return new QueueReply.DeliveryDescribed(
                delivery, reason, reason == ThrottleReason.RATE ? NOW_MILLIS + 1_000 : 0);
    }

    private Reply changeGroups(QueueCommand.ChangeGroups command) {
        return switch (groupAnswer) {
            case "" ->
                new QueueReply.GroupChanged(
                        3,
                        command.change() instanceof GroupChange.Skip
                                ? Optional.of(MessageOrigin.at(command.queue(), 5))
                                : Optional.empty());
            default -> new Reply.Rejected(RejectionCode.valueOf(groupAnswer), "g");
        };
    }

    /** One group, and another page whatever is asked. */
    Reply groups(QueueQuery.ListGroups query) {
        GroupEntry group = new GroupEntry(
                "after-" + query.after(),
                query.state().orElse(GroupState.BLOCKED),
                2,
                1,
                0,
                Optional.of(MessageOrigin.at(query.queue(), 5)),
                3,
                NOW_MILLIS,
                NOW_MILLIS + 1_000);
        return new QueueReply.Groups(
                new GroupPolicy(GroupPolicy.Action.PARK, 4), 9, List.of(group), query.after() + query.groupsMax());
    }

    /** What is done to groups is refused with this code from now on. */
    void refuseGroups(RejectionCode code) {
        groupAnswer = code.name();
    }

    /** The newest move ends so. */
    void end(MoveState state, String failure) {
        end(state, failure, moves.get(0).selection());
    }

    /** The newest move, a redrive, ends without so many of its messages. */
    void giveUp(long leftBehind) {
        SelectivePass pass = new SelectivePass(BrowseCursor.END, leftBehind, List.of(), 0, 0);
        end(
                MoveState.COMPLETED,
                "",
                Optional.of(new SelectiveMove(BrowseFilter.ALL, BrowseCursor.END, leftBehind, true, List.of(), pass)));
    }

    private void end(MoveState state, String failure, Optional<SelectiveMove> selection) {
        MoveEntry move = moves.remove(0);
        moves.add(
                0,
                new MoveEntry(
                        move.number(),
                        state,
                        move.destination(),
                        move.perSecond(),
                        move.startedMillis(),
                        move.toMove(),
                        move.moved(),
                        failure,
                        selection,
                        Optional.empty(),
                        List.of(),
                        false));
    }

    Reply moves() {
        return new QueueReply.Moves(moves);
    }

    /** Where its dead letters go. */
    Optional<QueueCommand.Redrive> redrive() {
        return redrive;
    }

    /** What is received from now on came from elsewhere. */
    void arriveFrom(MessageOrigin other) {
        origin = Optional.of(other);
    }
}
