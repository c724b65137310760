package io.sluice.node.machine.assembly;

import io.sluice.node.command.Command;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.TabletId;
import java.util.OptionalLong;

/**
 * Finds how far relocations need a tablet's log beyond its cut. All of that happened before the cut of another tablet.
 *
 * <ul>
 *   <li>Past each offer that another tablet has taken. That one has the queue as it was then, and what had left the
 *       queue until then, such as dead letters, is in no other log.
 *   <li>Past each arrival of a queue that is followed by messages which their sender no longer has.
 * </ul>
 */
public final class LaterCut {
    private final TabletCuts cuts;
    private final TabletId tablet;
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
        if (arrivalIndex > index && cuts.isOwed(tablet, command)) {
            index = arrivalIndex;
        }
    }

    /** The last entry that must be replayed; it may be before the cut. Empty if none is needed. */
    public OptionalLong index() {
        return index == 0 ? OptionalLong.empty() : OptionalLong.of(index);
    }
}
