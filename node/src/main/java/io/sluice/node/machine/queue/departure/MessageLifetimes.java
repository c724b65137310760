package io.sluice.node.machine.queue.departure;

import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.model.Format;
import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.MessageHistory;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.LifetimesCount;
import io.sluice.node.state.queue.QueueTables;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Messages with their own time to live. An index keeps them in the order of their expiry, whatever their state. An
 * expired message is removed, even in flight, as at the end of the queue's retention; or it goes to the dead letters,
 * if the queue says so.
 */
public final class MessageLifetimes {
    private MessageLifetimes() {}

    /** Removes messages from their queue. */
    public interface Exit {
        /** Removes a message and all its rows. */
        void remove(long sequence);

        /** Removes a message and returns it with its full history. */
        MessageSnapshot take(long sequence);
    }

    /** Adds a message to the expiry index. */
    public static void begin(QueueLedger ledger, Tx tx, MessageHistory history, long sequence) {
        tx.put(QueueTables.LIFETIMES, key(ledger, history.endMillis(), sequence), EmptyRow.MARK);
        LifetimesCount count = ledger.lifetimes();
        ledger.setLifetimes(new LifetimesCount(count.count() + 1, Math.min(count.floorMillis(), history.endMillis())));
    }

    /** Removes a message from the expiry index, as it leaves the queue for whatever reason. */
    public static void end(QueueLedger ledger, Tx tx, MessageHistory history, long sequence) {
        tx.delete(QueueTables.LIFETIMES, key(ledger, history.endMillis(), sequence));
        LifetimesCount count = ledger.lifetimes();
        ledger.setLifetimes(
                count.count() == 1 ? LifetimesCount.NONE : new LifetimesCount(count.count() - 1, count.floorMillis()));
    }

    /** Removes expired messages, a bounded number. Returns whether none is left. */
    public static boolean expire(QueueLedger ledger, Exit exit, ApplyContext context) {
        if (ledger.lifetimes().floorMillis() > context.runningMillis()) {
            return true;
        }
        int limit = context.cleanup().limit();
        List<Keys.Due> over = new ArrayList<>();
        long[] floor = {Long.MAX_VALUE};
        context.tx()
                .scan(
                        QueueTables.LIFETIMES,
                        key(ledger, ledger.lifetimes().floorMillis(), 0),
                        key(ledger, Long.MAX_VALUE, -1L),
                        (key, empty) -> {
                            if (key.dueMillis() > context.runningMillis() || over.size() == limit) {
                                floor[0] = key.dueMillis();
                                return false;
                            }
                            over.add(key);
                            return true;
                        });
        DeadLetters deadLetters = new DeadLetters(ledger, context);
        boolean toDeadLetters = ledger.settings().deadLettersExpired() && deadLetters.isPossible();
        for (Keys.Due key : over) {
            // Removing a message that came from another queue reads it.
            if (toDeadLetters
                    ? deadLetters.isFull()
                    : QueueTables.arrived(key.number()) && context.cleanup().isExhausted()) {
                floor[0] = key.dueMillis();
                break;
            }
            if (toDeadLetters) {
                deadLetters.move(exit.take(key.number()), DeadLetterInfo.Cause.EXPIRED);
            } else {
                exit.remove(key.number());
                context.cleanup().spend(1);
                Traces.expired(key.number(), ledger.downtimes().logMillis(key.dueMillis()), ledger, context.tx());
            }
        }
        ledger.setLifetimes(new LifetimesCount(ledger.lifetimes().count(), floor[0]));
        return floor[0] > context.runningMillis();
    }

    /** Clears the expiry index of a purged or deleted queue. */
    public static void clear(QueueLedger ledger, Tx tx) {
        if (ledger.lifetimes().count() > 0) {
            tx.deleteRange(QueueTables.LIFETIMES, key(ledger, 0, 0), key(ledger, -1L, -1L));
            ledger.setLifetimes(LifetimesCount.NONE);
        }
    }

    private static Keys.Due key(QueueLedger ledger, long endMillis, long sequence) {
        return new Keys.Due(ledger.queue(), endMillis, sequence);
    }

    /** The history of a new message. Its lifetime begins when it is due, so that somebody can receive it. */
    public static MessageHistory ofNew(OptionalLong ttlMillis, long delayMillis, ApplyContext context) {
        if (ttlMillis.isEmpty()) {
            return MessageHistory.PLAIN;
        }
        long beginMillis =
                context.runningMillis() + (context.moment().format() >= Format.LIFETIME_AFTER_DELAY ? delayMillis : 0);
        return MessageHistory.until(beginMillis + ttlMillis.getAsLong());
    }
}
