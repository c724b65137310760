package io.sluice.node.machine.queue.move;

import io.sluice.node.command.QueueCommand.MoveSelected;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.SelectivePass;
import io.sluice.node.state.queue.QueueTables;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** The messages that one step of a selective move skips, added to those that its pass has skipped before. */
final class SkippedMessages {
    private final SelectivePass pass;
    private final SortedSet<String> groups;
    private final boolean goesOnWhenFull;
    private long passedOver;
    private boolean full;

    SkippedMessages(SelectivePass pass, int format) {
        this.goesOnWhenFull = format >= Format.FIFO_MOVES_BY_POSITION;
        this.pass = pass;
        this.groups = new TreeSet<>(pass.groups());
        this.passedOver = pass.passedOver();
    }

    /**
     * Whether a message was there when the move started: later ones may be messages of this move that came back as dead
     * letters.
     */
    boolean isMeant(long sequence) {
        BrowseCursor until = pass.until();
        return switch (Space.of(sequence)) {
            case PROMPT -> sequence < until.immediate();
            case ARRIVED -> place(sequence) < until.transferred();
            case LATE -> place(sequence) < until.individual();
        };
    }

    /**
     * Whether a message of this group was skipped, or may have been: then those behind it stay, too.
     *
     * @param isFirst whether the message is the first of its group, and so behind none
     */
    boolean blocks(Optional<String> group, BooleanSupplier isFirst) {
        if (group.isEmpty()) {
            return false;
        }
        if (goesOnWhenFull && groups.size() == Limits.PASSED_GROUPS_MAX) {
            return !isFirst.getAsBoolean();
        }
        return full || groups.contains(group.get());
    }

    /** Records a message that cannot be moved now. */
    void passOver(Optional<String> group) {
        passedOver++;
        group.ifPresent(name -> {
            if (groups.size() < Limits.PASSED_GROUPS_MAX) {
                groups.add(name);
            } else {
                full |= !groups.contains(name);
            }
        });
    }

    /** Whether messages of more groups were skipped than can be remembered, in a format that then ends the pass. */
    boolean endsPass() {
        return full && !goesOnWhenFull;
    }

    /**
     * The pass after this step.
     *
     * @param progressMillis log time at which the move last took a message
     */
    SelectivePass after(long progressMillis) {
        return new SelectivePass(
                pass.until(), passedOver, groups.stream().toList(), pass.notBeforeMillis(), progressMillis);
    }

    /** The position at which the next scan finds this message again; scans read one sequence space after the other. */
    static BrowseCursor before(MoveSelected command, long sequence) {
        return switch (Space.of(sequence)) {
            case PROMPT ->
                new BrowseCursor(
                        sequence, command.from().transferred(), command.from().individual());
            case ARRIVED ->
                new BrowseCursor(
                        command.next().immediate(),
                        place(sequence),
                        command.from().individual());
            case LATE ->
                new BrowseCursor(command.next().immediate(), command.next().transferred(), place(sequence));
        };
    }

    private enum Space {
        PROMPT,
        ARRIVED,
        LATE;

        static Space of(long sequence) {
            if ((sequence & QueueTables.DELAYED_SPACE) != 0) {
                return LATE;
            }
            return (sequence & QueueTables.ARRIVED_SPACE) != 0 ? ARRIVED : PROMPT;
        }
    }

    private static long place(long sequence) {
        return sequence & ~(QueueTables.DELAYED_SPACE | QueueTables.ARRIVED_SPACE);
    }
}
