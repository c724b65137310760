package io.sluice.node.machine.queue.ledger;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.TraceEvent;
import io.sluice.node.model.queue.TraceEvent.Kind;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.TraceArrivalRow;
import io.sluice.node.state.queue.TraceLogRow;
import io.sluice.node.state.queue.TraceStateRow;
import io.sluice.node.state.queue.TraceTables;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Traces of messages, in queues that keep them: one event row for each thing that a command did to a message, kept as
 * long as the queue says. What happens by time alone, such as the end of a lease, is no event: the event before it
 * tells when. A purge is one event for all messages. Each new event removes up to two that are too old.
 */
public final class Traces {
    private static final int FORGOTTEN_PER_EVENT = 2;

    /** So many events that are only read cost one item of the entry's budget. */
    private static final int EVENTS_READ_PER_ITEM = 8;

    private Traces() {}

    /** Records what a command did to messages; only called for queues that keep traces. */
    public static void note(QueueCommand command, Reply reply, QueueLedger ledger, ApplyContext context) {
        if (command instanceof QueueCommand.Send && reply instanceof QueueReply.Sent sent) {
            for (Reply one : sent.messages()) {
                if (one instanceof QueueReply.SentOne message
                        && !message.replayed()
                        && isNew(message.sequence(), ledger, context)) {
                    note(message.sequence(), event(Kind.SENT, 0, 0, "", context), ledger, context);
                }
            }
        } else if (command instanceof QueueCommand.Receive receive && reply instanceof QueueReply.Received received) {
            long untilMillis =
                    context.nowMillis() + receive.visibilityMillis().orElseGet(ledger.settings()::visibilityMillis);
            for (QueueReply.ReceivedOne one : received.messages()) {
                note(
                        one.sequence(),
                        event(Kind.LEASED, one.lease(), untilMillis, receive.consumer(), context),
                        ledger,
                        context);
            }
        } else if (command instanceof QueueCommand.ChangeVisibility change
                && reply instanceof QueueReply.Settled settled) {
            hidden(change, settled, ledger, context);
        } else if (command instanceof QueueCommand.Purge && reply.equals(Reply.Done.DONE)) {
            note(TraceTables.EVERY_MESSAGE, event(Kind.PURGED, 0, 0, "", context), ledger, context);
        }
    }

    private static void hidden(
            QueueCommand.ChangeVisibility command,
            QueueReply.Settled settled,
            QueueLedger ledger,
            ApplyContext context) {
        for (int i = 0; i < settled.receipts().size(); i++) {
            if (settled.receipts().get(i) instanceof Reply.Rejected) {
                continue;
            }
            QueueCommand.VisibilityChange change = command.changes().get(i);
            boolean shows = change.visibilityMillis() == 0 || LeaseChange.endsLease(command, ledger, context);
            note(
                    change.receipt().sequence(),
                    event(
                            shows ? Kind.RELEASED : Kind.EXTENDED,
                            change.receipt().lease(),
                            shows ? 0 : context.nowMillis() + change.visibilityMillis(),
                            command.reason(),
                            context),
                    ledger,
                    context);
        }
    }

    /** Whether the message is no longer in the queue after it. */
    private static boolean isEnd(Kind kind) {
        return switch (kind) {
            case DELETED, DEAD_LETTERED, MOVED, PURGED, EXPIRED -> true;
            case SENT, SCHEDULED, ARRIVED, LEASED, EXTENDED, RELEASED -> false;
        };
    }

    /**
     * A deduplicated send to a FIFO queue returns the sequence of the first message, whose events may have been
     * removed.
     */
    private static boolean isNew(long sequence, QueueLedger ledger, ApplyContext context) {
        return events(context.tx(), ledger.queue(), sequence).isEmpty()
                && context.tx()
                        .get(QueueTables.MESSAGES, new Keys.InResource(ledger.queue(), sequence))
                        .filter(message -> message.sentMillis() == context.nowMillis())
                        .isPresent();
    }

    /** Records that a schedule has sent a message. */
    public static void scheduled(long sequence, String id, QueueLedger ledger, ApplyContext context) {
        if (ledger.traceMillis() > 0) {
            note(sequence, event(Kind.SCHEDULED, 0, 0, id, context), ledger, context);
        }
    }

    /** Records that a message was returned with the rest of its batch. */
    public static void released(long sequence, long lease, QueueLedger ledger, ApplyContext context) {
        if (ledger.traceMillis() > 0) {
            note(sequence, event(Kind.RELEASED, lease, 0, "", context), ledger, context);
        }
    }

    /**
     * Records that a receipt has deleted its message; the reply does not tell that from a receipt that found nothing to
     * delete.
     */
    public static void deleted(Receipt receipt, QueueLedger ledger, ApplyContext context) {
        if (ledger.traceMillis() == 0) {
            return;
        }
        // An entry that has read too many events leaves the consumer's name out; the event of the lease has it.
        Collection<TraceEvent> history = ledger.cleanup().isExhausted()
                ? List.of()
                : events(context.tx(), ledger.queue(), receipt.sequence()).values();
        ledger.cleanup().spend(history.size() / EVENTS_READ_PER_ITEM);
        String who = history.stream()
                .filter(event -> event.kind() == Kind.LEASED && event.lease() == receipt.lease())
                .map(TraceEvent::who)
                .findFirst()
                .orElse("");
        note(receipt.sequence(), event(Kind.DELETED, receipt.lease(), 0, who, context), ledger, context);
    }

    /** Records that a message has expired, by its own time to live or by the queue's retention. */
    public static void expired(long sequence, long millis, QueueLedger ledger, Tx tx) {
        if (ledger.traceMillis() > 0) {
            note(sequence, new TraceEvent(Kind.EXPIRED, millis, 0, 0, ""), "", ledger, tx);
        }
    }

    /** Records that an operator has discarded a message, and by what means. */
    public static void discarded(long sequence, String means, QueueLedger ledger, ApplyContext context) {
        if (ledger.traceMillis() > 0) {
            note(sequence, event(Kind.DELETED, 0, 0, means, context), ledger, context);
        }
    }

    /** Records that a message has left the queue for another one. */
    public static void left(MessageSnapshot snapshot, Kind kind, String to, QueueLedger ledger, ApplyContext context) {
        if (ledger.traceMillis() == 0) {
            return;
        }
        MessageOrigin origin = snapshot.origin();
        String identity = TraceTables.identity(origin.queue().value(), origin.sequence());
        OptionalLong sequence = sequence(context.tx(), ledger.queue(), origin.queue(), origin.sequence(), identity);
        if (sequence.isPresent()) {
            note(sequence.getAsLong(), event(kind, 0, 0, to, context), ledger, context);
        }
    }

    /** Sequence in this queue of a message that may have been sent to another one. */
    private static OptionalLong sequence(
            View view, ResourceId queue, ResourceId originQueue, long originSequence, String identity) {
        Optional<TraceArrivalRow> arrival = view.get(TraceTables.ARRIVALS, new Keys.TextIn(queue, identity));
        if (arrival.isPresent()) {
            return OptionalLong.of(arrival.get().sequence());
        }
        return originQueue.equals(queue) ? OptionalLong.of(originSequence) : OptionalLong.empty();
    }

    /** Records that a message has arrived under a new identity by a move, or is back at its old position. */
    public static void came(long sequence, String from, QueueLedger ledger, ApplyContext context) {
        if (ledger.traceMillis() > 0) {
            note(sequence, event(Kind.ARRIVED, 0, 0, from, context), ledger, context);
        }
    }

    /**
     * Records that a message has arrived that keeps its identity, such as a dead letter. Its earlier events in this
     * queue continue.
     */
    public static void arrived(
            long sequence, MessageOrigin origin, String from, QueueLedger ledger, ApplyContext context) {
        if (ledger.traceMillis() == 0) {
            return;
        }
        String identity = TraceTables.identity(origin.queue().value(), origin.sequence());
        sequence(context.tx(), ledger.queue(), origin.queue(), origin.sequence(), identity)
                .ifPresent(before -> goOn(before, sequence, ledger, context.tx()));
        context.tx()
                .put(TraceTables.ARRIVALS, new Keys.TextIn(ledger.queue(), identity), new TraceArrivalRow(sequence));
        note(sequence, event(Kind.ARRIVED, 0, 0, from, context), identity, ledger, context.tx());
    }

    /** Moves the events of a message from its old sequence to its new one. */
    private static void goOn(long before, long sequence, QueueLedger ledger, Tx tx) {
        ResourceId queue = ledger.queue();
        events(tx, queue, before).forEach((number, event) -> {
            ledger.cleanup().spend(1);
            tx.delete(TraceTables.EVENTS, new Keys.InLine(queue, before, number));
            tx.insert(TraceTables.EVENTS, new Keys.InLine(queue, sequence, number), event);
            // Without the origin: only the log row of the newest arrival may remove the arrival row, by which the
            // message is found.
            tx.put(TraceTables.LOG, new Keys.InResource(queue, number), new TraceLogRow(event.millis(), sequence, ""));
        });
    }

    /** Removes all traces of a queue. */
    public static void drop(ResourceId queue, Tx tx) {
        Keys.OfResource key = new Keys.OfResource(queue);
        if (tx.get(TraceTables.STATES, key).isPresent()) {
            ResourceId next = new ResourceId(queue.value() + 1);
            tx.deleteRange(TraceTables.EVENTS, new Keys.InLine(queue, 0, 0), new Keys.InLine(next, 0, 0));
            tx.deleteRange(TraceTables.LOG, new Keys.InResource(queue, 0), new Keys.InResource(next, 0));
            tx.deleteRange(TraceTables.ARRIVALS, new Keys.TextIn(queue, ""), new Keys.TextIn(next, ""));
            tx.delete(TraceTables.STATES, key);
        }
    }

    /** Returns the events of a message, by its identity. */
    public static Reply query(QueueQuery.Trace query, ReadContext context) {
        Optional<QueueLedger> ledger = QueueLedger.of(context.view(), query.queue());
        if (ledger.isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        String identity = TraceTables.identity(query.originQueue().value(), query.originSequence());
        OptionalLong sequence =
                sequence(context.view(), query.queue(), query.originQueue(), query.originSequence(), identity);
        long fromMillis =
                context.downtimes().before(context.nowMillis(), ledger.get().traceMillis());
        List<TraceEvent> events =
                sequence.isPresent() ? details(context.view(), query.queue(), sequence.getAsLong()) : List.of();
        return new QueueReply.Traced(
                ledger.get().traceMillis() > 0,
                events.stream().filter(event -> event.millis() >= fromMillis).toList());
    }

    /** All events of a message. If none of them is its end, the first purge after them is. */
    private static List<TraceEvent> details(View view, ResourceId queue, long sequence) {
        SortedMap<Long, TraceEvent> events = events(view, queue, sequence);
        List<TraceEvent> details = new ArrayList<>(events.values());
        if (!events.isEmpty()
                && events.size() < Limits.TRACED_EVENTS_MAX
                && !isEnd(details.get(details.size() - 1).kind())) {
            events(view, queue, TraceTables.EVERY_MESSAGE, events.lastKey(), 1)
                    .forEach((number, purge) -> details.add(purge));
        }
        return details;
    }

    private static SortedMap<Long, TraceEvent> events(View view, ResourceId queue, long sequence) {
        return events(view, queue, sequence, 0, Limits.TRACED_EVENTS_MAX);
    }

    /** Events by number, up to {@code most} after a given number. */
    private static SortedMap<Long, TraceEvent> events(
            View view, ResourceId queue, long sequence, long after, int most) {
        SortedMap<Long, TraceEvent> events = new TreeMap<>();
        view.scan(
                TraceTables.EVENTS,
                new Keys.InLine(queue, sequence, after + 1),
                new Keys.InLine(queue, sequence, -1L),
                (key, event) -> {
                    events.put(key.number(), event);
                    return events.size() < most;
                });
        return events;
    }

    private static TraceEvent event(Kind kind, long lease, long untilMillis, String who, ApplyContext context) {
        return new TraceEvent(kind, context.nowMillis(), lease, untilMillis, who);
    }

    private static void note(long sequence, TraceEvent event, QueueLedger ledger, ApplyContext context) {
        note(sequence, event, "", ledger, context.tx());
    }

    private static void note(long sequence, TraceEvent event, String origin, QueueLedger ledger, Tx tx) {
        Keys.OfResource key = new Keys.OfResource(ledger.queue());
        TraceStateRow state = tx.get(TraceTables.STATES, key).orElse(TraceStateRow.EMPTY);
        tx.insert(TraceTables.EVENTS, new Keys.InLine(ledger.queue(), sequence, state.next()), event);
        tx.insert(
                TraceTables.LOG,
                new Keys.InResource(ledger.queue(), state.next()),
                new TraceLogRow(ledger.nowMillis(), sequence, origin));
        long floor = forget(state.floor(), ledger, tx);
        tx.put(TraceTables.STATES, key, new TraceStateRow(state.next() + 1, floor));
    }

    /** Removes a few events that are too old; returns the number of the first one kept. */
    private static long forget(long from, QueueLedger ledger, Tx tx) {
        long floor = from;
        for (int i = 0; i < FORGOTTEN_PER_EVENT; i++) {
            Keys.InResource key = new Keys.InResource(ledger.queue(), floor);
            Optional<TraceLogRow> old = tx.get(TraceTables.LOG, key)
                    .filter(row -> row.millis() < ledger.downtimes().before(ledger.nowMillis(), ledger.traceMillis()));
            if (old.isEmpty()) {
                break;
            }
            tx.delete(TraceTables.LOG, key);
            tx.delete(
                    TraceTables.EVENTS,
                    new Keys.InLine(ledger.queue(), old.get().sequence(), floor));
            if (!old.get().origin().isEmpty()) {
                tx.delete(
                        TraceTables.ARRIVALS,
                        new Keys.TextIn(ledger.queue(), old.get().origin()));
            }
            floor++;
        }
        return floor;
    }
}
