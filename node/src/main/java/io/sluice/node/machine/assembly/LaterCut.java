package io.sluice.node.machine.assembly;

import io.sluice.node.command.Command;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.TabletId;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Finds how far a tablet's log is needed beyond its cut. All of that happened before the cut of another tablet.
 *
 * <ul>
 *   <li>Past each offer that another tablet has taken. That one has the queue as it was then, and what had left the
 *       queue until then, such as dead letters, is in no other log.
 *   <li>Past each arrival of a queue that is followed by messages which their sender no longer has.
 *   <li>Past each outbox message that its sender no longer has. Applied alone, it could take a number that stood for
 *       an earlier message, which the next tablet knows already: a subscriber would drop an output as a repetition.
 * </ul>
 */
public final class LaterCut {
    private final TabletCuts cuts;
    private final TabletId tablet;
    /** For each sender, the next outbox message that this tablet lacks. */
    private final Map<TabletId, Long> expected = new TreeMap<>();

    private long arrivalIndex;
    private long index;

    public LaterCut(TabletCuts cuts, TabletId tablet) {
        this.cuts = cuts;
        this.tablet = tablet;
        this.index = cuts.relocations().handedOverUntil(tablet);
    }

    /** Takes the commands after the cut, in order. */
    public void read(long entryIndex, Command command) {
        if (command instanceof TabletCommand.Accept accept
                && accept.messages().stream()
                        .anyMatch(one -> one instanceof OutboxMessage.CopyPart part && part.last())) {
            arrivalIndex = entryIndex;
        }
        if (command instanceof TabletCommand.Accept accept && hasNewMessages(accept) && cuts.isOwed(tablet, accept)) {
            index = Math.max(index, entryIndex);
        }
        if (arrivalIndex > index && cuts.isOwed(tablet, command)) {
            index = arrivalIndex;
        }
    }

    /** A repetition may come much later, and must not move the cut. */
    private boolean hasNewMessages(TabletCommand.Accept accept) {
        long before = expected.computeIfAbsent(accept.from(), from -> cuts.nextInInbox(from, tablet));
        long end = accept.first() + accept.messages().size();
        expected.put(accept.from(), Math.max(before, end));
        return end > before;
    }

    /** The last entry that must be replayed; it may be before the cut. Empty if none is needed. */
    public OptionalLong index() {
        return index == 0 ? OptionalLong.empty() : OptionalLong.of(index);
    }
}
