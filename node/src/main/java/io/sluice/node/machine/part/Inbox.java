package io.sluice.node.machine.part;

import io.sluice.node.model.TabletId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.tablet.InboxRow;
import io.sluice.node.state.tablet.TabletTables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Takes each message from another tablet's outbox exactly once (ADR 0040). Messages come in order, so the next expected
 * sequence tells new ones from repeated ones. Refused sequences are kept until the sender has settled them, so that a
 * repeated batch gets the same answer.
 */
public final class Inbox {
    private Inbox() {}

    /**
     * Takes in a batch: offers new messages and skips repeated ones.
     *
     * @param first sequence of the first message; the sender has settled all before it
     * @param offer takes in one message; false refuses it
     * @return sequences of this batch that were refused, now or earlier
     */
    public static <P> List<Long> take(Tx tx, TabletId from, long first, List<P> batch, Predicate<P> offer) {
        Keys.OfNumber key = new Keys.OfNumber(from.value());
        InboxRow row = tx.get(TabletTables.INBOX, key).orElse(InboxRow.EMPTY);
        List<Long> refused = new ArrayList<>(row.refused());
        long next = row.next();
        for (int i = 0; i < batch.size(); i++) {
            long sequence = first + i;
            if (sequence >= next) {
                next = sequence + 1;
                if (!offer.test(batch.get(i))) {
                    refused.add(sequence);
                }
            }
        }
        List<Long> answer = refused.stream()
                .filter(sequence -> sequence >= first && sequence < first + batch.size())
                .toList();
        refused.removeIf(sequence -> sequence < first);
        InboxRow after = new InboxRow(next, refused);
        if (!after.equals(row)) {
            tx.put(TabletTables.INBOX, key, after);
        }
        return answer;
    }

    /** Has a message that was offered before count as refused, when it is sent again. */
    public static void rememberRefusal(Tx tx, Keys.OfNumber from, long sequence) {
        tx.get(TabletTables.INBOX, from)
                .filter(row -> sequence < row.next() && !row.refused().contains(sequence))
                .ifPresent(row -> tx.put(
                        TabletTables.INBOX,
                        from,
                        new InboxRow(
                                row.next(),
                                Stream.concat(row.refused().stream(), Stream.of(sequence))
                                        .sorted()
                                        .toList())));
    }
}
