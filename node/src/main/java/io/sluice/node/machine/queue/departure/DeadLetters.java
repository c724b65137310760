package io.sluice.node.machine.queue.departure;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand.Redrive;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.Retries;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.TraceEvent;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.RedriveRow;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Moves messages of one queue to its dead-letter queue during one command. A message that was received as often as the
 * RedrivePolicy allows is moved instead of leased again (AWS). If the dead-letter queue is on this tablet, the message
 * arrives there in the same entry; otherwise it goes into the outbox in the same entry.
 *
 * <p>The receive count of a message never restarts, but a queue counts only its own receives: a dead-letter queue
 * delivers a message as often as its own policy allows.
 */
public final class DeadLetters {
    static final String POLICY = "RedrivePolicy";

    private final QueueLedger ledger;
    private final ApplyContext context;
    private final Optional<RedriveRow> redrive;
    private int messagesLeft;
    private long bytesLeft = Limits.MOVED_BYTES_PER_ENTRY_MAX;

    public DeadLetters(QueueLedger ledger, ApplyContext context) {
        this.ledger = ledger;
        this.context = context;
        this.messagesLeft = context.cleanup().limit(Limits.MOVED_PER_ENTRY_MAX);
        this.redrive = Retries.redrive(ledger, context.tx());
    }

    /**
     * Whether a message with so many receives may have reached the limit. Receives in other queues do not count, and
     * only the message itself tells those.
     */
    public boolean reachesLimit(long leases) {
        return redrive.isPresent() && leases >= redrive.get().receivesMax();
    }

    /** Whether there is a dead-letter queue that messages can move to now. */
    public boolean isPossible() {
        return redrive.isPresent();
    }

    /** Whether a message that was received so often in this queue must move instead of being leased again. */
    public boolean takes(long receivedHere) {
        return reachesLimit(receivedHere);
    }

    /**
     * Whether this command or its entry has moved as many messages or bytes as it may; the rest waits for the next
     * receive.
     */
    public boolean isFull() {
        return messagesLeft == 0
                || bytesLeft <= 0
                || (isPossible() && context.cleanup().isExhausted());
    }

    public void move(MessageSnapshot leaving, DeadLetterInfo.Cause cause) {
        MessageSnapshot snapshot = leaving.asDeadLetter(cause, context.nowMillis());
        RedriveRow to = redrive.orElseThrow();
        Traces.left(snapshot, TraceEvent.Kind.DEAD_LETTERED, "", ledger, context);
        messagesLeft--;
        bytesLeft -= snapshot.payload().size();
        context.cleanup().spendPayload(snapshot.payload().size());
        String name = ledger.settings().row().name();
        context.deliver(
                to.tablet(), new OutboxMessage.Message(ledger.queue(), name, to.target(), to.name(), 0, snapshot));
    }

    /** Applies the RedrivePolicy among changed attributes, if there is one, and reports a new target to the catalog. */
    public static void configure(
            ResourceId queue, SortedMap<String, String> attributes, Optional<Redrive> redrive, ApplyContext context) {
        if (!attributes.containsKey(POLICY)) {
            return;
        }
        Keys.OfResource key = new Keys.OfResource(queue);
        ResourceId before = context.tx()
                .get(QueueTables.REDRIVES, key)
                .map(RedriveRow::target)
                .orElse(MessageOrigin.NO_QUEUE);
        redrive.ifPresentOrElse(
                to -> context.tx()
                        .put(
                                QueueTables.REDRIVES,
                                key,
                                new RedriveRow(to.target(), to.tablet(), to.receivesMax(), 0, to.name())),
                () -> context.tx().delete(QueueTables.REDRIVES, key));
        ResourceId after = redrive.map(Redrive::target).orElse(MessageOrigin.NO_QUEUE);
        if (!after.equals(before)) {
            context.send(TabletId.CATALOG, new OutboxMessage.Link(queue, after));
        }
    }

    /** Records that a deleted target refused dead letters: for a while, messages stay in their queue. */
    public static void refused(ResourceId queue, ResourceId target, ApplyContext context) {
        Keys.OfResource key = new Keys.OfResource(queue);
        context.tx()
                .get(QueueTables.REDRIVES, key)
                .filter(row -> row.target().equals(target))
                .ifPresent(row -> context.tx().put(QueueTables.REDRIVES, key, row.gone(context.nowMillis())));
    }

    /** Redirects the dead letters of a queue: their target has relocated, or another queue has its name. */
    public static void inherited(
            ResourceId queue, ResourceId target, ResourceId replacement, TabletId tablet, ApplyContext context) {
        Keys.OfResource key = new Keys.OfResource(queue);
        context.tx()
                .get(QueueTables.REDRIVES, key)
                .filter(row -> row.target().equals(target))
                .ifPresent(row -> {
                    context.tx().put(QueueTables.REDRIVES, key, row.to(replacement, tablet));
                    if (!replacement.equals(target)) {
                        context.send(TabletId.CATALOG, new OutboxMessage.Link(queue, replacement));
                    }
                });
    }
}
