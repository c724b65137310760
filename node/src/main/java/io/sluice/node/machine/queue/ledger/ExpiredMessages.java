package io.sluice.node.machine.queue.ledger;

import io.sluice.node.machine.ReadContext;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.browse.BrowsedState;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.FifoTables;
import io.sluice.node.state.queue.QueueTables;
import java.util.EnumMap;
import java.util.Map;

/**
 * Messages past their own time to live that no command has removed yet, by the state they would be in. Counts of a
 * queue exclude them, up to {@link Limits#SETTLED_PER_ENTRY_MAX}.
 */
public record ExpiredMessages(long visible, long inFlight, long delayed) {
    private static final ExpiredMessages NONE = new ExpiredMessages(0, 0, 0);

    public static ExpiredMessages of(QueueLedger ledger, ReadContext context) {
        if (ledger.lifetimes().floorMillis() > ledger.downtimes().runningMillis(context.nowMillis())) {
            return NONE;
        }
        int[] counted = {0};
        Map<BrowsedState, Long> found = new EnumMap<>(BrowsedState.class);
        context.view()
                .scan(
                        QueueTables.LIFETIMES,
                        new Keys.Due(ledger.queue(), ledger.lifetimes().floorMillis(), 0),
                        new Keys.Due(ledger.queue(), context.runningMillis() + 1, 0),
                        (key, empty) -> {
                            found.merge(state(ledger, key.number(), context), 1L, Long::sum);
                            return ++counted[0] < Limits.SETTLED_PER_ENTRY_MAX;
                        });
        return new ExpiredMessages(
                found.getOrDefault(BrowsedState.VISIBLE, 0L),
                found.getOrDefault(BrowsedState.IN_FLIGHT, 0L),
                found.getOrDefault(BrowsedState.DELAYED, 0L));
    }

    private static BrowsedState state(QueueLedger ledger, long sequence, ReadContext context) {
        Keys.InResource key = new Keys.InResource(ledger.queue(), sequence);
        return ledger.settings().isFifo()
                ? MessageStatus.of(
                                context.view().get(FifoTables.ENTRIES, key).orElseThrow(),
                                ledger.settings().delayMillis(),
                                context.nowMillis())
                        .state()
                : MessageStatus.of(
                                context.view()
                                        .get(QueueTables.MESSAGE_STATES, key)
                                        .orElseThrow(),
                                context.nowMillis())
                        .state();
    }
}
