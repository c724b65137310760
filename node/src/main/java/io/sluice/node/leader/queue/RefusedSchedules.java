package io.sluice.node.leader.queue;

import io.sluice.node.command.QueueReply;
import io.sluice.node.model.Creator;
import io.sluice.node.model.queue.ScheduleEntry;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * How far a leader has got past the due schedules of one queue that may not send. They stay due, so without this they
 * would keep the others from their turn. It is forgotten after a while, and all are then judged again from the first.
 * For one step at a time.
 */
final class RefusedSchedules {
    private static final long KEPT_MILLIS_MIN = 1_000;

    /** Many refused schedules are read again less often, so that this takes a small part of the leader's time. */
    private static final long PASSED_PER_MILLI = 10;

    /** These stay refused, or a schedule that is due later could overtake those that were passed. */
    private final Set<Optional<Creator>> creators = new HashSet<>();

    // Invariant: the due schedules before this position are refused, or have been added since it passed them.
    private long fromMillis;
    private long fromNumber;

    private long passed;
    private long keptUntilMillis = Long.MAX_VALUE;

    long fromMillis() {
        return fromMillis;
    }

    long fromNumber() {
        return fromNumber;
    }

    boolean isEmpty() {
        return creators.isEmpty();
    }

    boolean isOutdated(long nowMillis) {
        return nowMillis >= keptUntilMillis;
    }

    void refuse(Optional<Creator> creator) {
        creators.add(creator);
    }

    boolean permits(ScheduleEntry schedule) {
        return !creators.contains(schedule.creator());
    }

    /** Moves up to the first permitted schedule of a page, or behind the page. */
    void pass(QueueReply.Schedules page, long nowMillis) {
        if (isEmpty()) {
            return;
        }
        for (ScheduleEntry schedule : page.entries()) {
            fromMillis = schedule.dueMillis();
            fromNumber = schedule.number();
            if (permits(schedule)) {
                break;
            }
            fromNumber++;
            passed++;
        }
        if (!page.more()) {
            keptUntilMillis = Math.min(keptUntilMillis, nowMillis + KEPT_MILLIS_MIN + passed / PASSED_PER_MILLI);
        }
    }
}
