package io.sluice.node.leader.queue;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowsedState;
import java.util.ArrayList;
import java.util.List;

/**
 * The messages found so far for one step of a selective move. Messages in flight are included, because the move must
 * record that it skipped them, but only the others count towards the number to move. So the search continues until it
 * has enough of those or as many as fit one command.
 *
 * @param visible number of found messages that are not in flight
 */
record SelectedMessages(
        QueueReply.SelectiveMoveStep pick,
        List<Long> sequences,
        int visible,
        BrowseCursor next,
        boolean more,
        long scanned) {
    SelectedMessages {
        sequences = List.copyOf(sequences);
    }

    SelectedMessages(QueueReply.SelectiveMoveStep pick) {
        this(pick, List.of(), 0, pick.selection().cursor(), true, 0);
    }

    /** Maximum number of messages that the next search may return. */
    int wanted() {
        return pick.most() - visible;
    }

    SelectedMessages with(QueueReply.Browsed seen) {
        List<Long> all = new ArrayList<>(sequences);
        seen.messages().forEach(message -> all.add(message.sequence()));
        int found = (int) seen.messages().stream()
                .filter(message -> message.state() != BrowsedState.IN_FLIGHT)
                .count();
        return new SelectedMessages(pick, all, visible + found, seen.next(), seen.more(), scanned + seen.scanned());
    }

    boolean isEnough() {
        return !more
                || visible >= pick.most()
                || sequences.size() >= Limits.PICKED_PER_STEP_MAX
                || scanned >= Limits.BROWSE_SCANNED_MAX
                || next.reaches(pick.selection().pass().until());
    }

    QueueCommand.MoveSelected command(ResourceId resource) {
        return new QueueCommand.MoveSelected(
                resource, pick.number(), pick.selection().cursor(), sequences, next, more, scanned);
    }
}
