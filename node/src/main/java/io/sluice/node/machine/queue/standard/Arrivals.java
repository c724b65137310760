package io.sluice.node.machine.queue.standard;

import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.model.Limits;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.MessageRow;
import io.sluice.node.state.queue.MessageStateRow;
import io.sluice.node.state.queue.QueueTables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Expires messages of one standard queue that came from other queues and keep their identity, send time and receive
 * count. They are visible at once, whatever the queue's delay. Their send times do not rise with their sequences, so
 * each has its own row in an expiry index.
 */
final class Arrivals {
    private final QueueLedger ledger;
    private final Tx tx;

    Arrivals(QueueLedger ledger, Tx tx) {
        this.ledger = ledger;
        this.tx = tx;
    }

    /** Removes a message from the expiry index; call this before removing the message. */
    void forget(long sequence, MessageStateRow row) {
        forget(new Keys.Due(
                ledger.queue(), row.arrivalMillis() != 0 ? row.arrivalMillis() : readSentMillis(sequence), sequence));
    }

    private long readSentMillis(long sequence) {
        MessageRow message = tx.get(QueueTables.MESSAGES, new Keys.InResource(ledger.queue(), sequence))
                .orElseThrow(() -> new IllegalStateException("a held message is not there: " + sequence));
        ledger.cleanup().spendPayload(message.payload().size());
        return message.sentMillis();
    }

    private void forget(Keys.Due key) {
        tx.delete(QueueTables.ARRIVALS, key);
        ledger.uncountArrival();
    }

    /** Removes messages past their retention without reading them, and returns how many. */
    int expire(LongConsumer removeOtherRows, long nowMillis, int countMax) {
        long horizonMillis =
                ledger.downtimes().before(nowMillis, ledger.settings().retentionMillis() + Limits.EXPIRY_SPAN_MILLIS);
        if (ledger.arrivalsCount() == 0 || ledger.arrivalsFloorMillis() > horizonMillis) {
            return 0;
        }
        List<Keys.Due> expired = new ArrayList<>();
        long[] floorMillis = {Long.MAX_VALUE};
        tx.scan(
                QueueTables.ARRIVALS,
                new Keys.Due(ledger.queue(), ledger.arrivalsFloorMillis(), 0),
                new Keys.Due(ledger.queue(), Long.MAX_VALUE, -1L),
                (key, empty) -> {
                    if (key.dueMillis() > horizonMillis || expired.size() == countMax) {
                        floorMillis[0] = key.dueMillis();
                        return false;
                    }
                    expired.add(key);
                    return true;
                });
        for (Keys.Due key : expired) {
            forget(key);
            removeOtherRows.accept(key.number());
            Traces.expired(key.number(), nowMillis, ledger, tx);
        }
        ledger.setArrivalsFloorMillis(floorMillis[0]);
        return expired.size();
    }
}
