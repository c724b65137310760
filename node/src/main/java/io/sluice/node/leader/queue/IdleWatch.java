package io.sluice.node.leader.queue;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.machine.Effect;
import java.util.Optional;

/**
 * Measures for how long no consumer has used one queue, and decides what to log. Where it is in doubt it counts no
 * time, so the queue may expire late, but never early. Thread-safe.
 */
final class IdleWatch {
    private static final int REPORTS_PER_PERIOD = 4;
    private static final long FIRST_REPORT_MILLIS = 2_000;
    /** How often it looks whether a pipe or a message in flight still keeps the queue. */
    private static final long LOOK_MILLIS_MAX = 10_000;

    private Effect.Idle logged;
    /** Invariant: there was no use in the last {@code idleMillis} of leadership. */
    private long idleMillis;
    /** Whether a report of the logged version was proposed, and so may still take effect. */
    private boolean reported;
    /** Whether a consumer has called since the last tick. */
    private boolean called;
    /** False from a use until a look has found that nothing keeps the queue. */
    private boolean counting;

    private long untilLookMillis;
    private long watchedMillis;

    IdleWatch(Effect.Idle logged) {
        this.logged = logged;
        this.idleMillis = logged.idleMillis();
    }

    synchronized void update(Effect.Idle newest) {
        if (newest.version() != logged.version()) {
            reported = false;
            if (newest.idleMillis() == 0) {
                restart();
            }
        }
        logged = newest;
    }

    /** Returns whether the use must be logged before the consumer is served, because a next leader would count on. */
    synchronized boolean use() {
        called = true;
        restart();
        return hasLoggedIdleTime();
    }

    /** Returns whether {@link #decide} is due. */
    synchronized boolean tick(long elapsedMillis) {
        watchedMillis += elapsedMillis;
        untilLookMillis -= elapsedMillis;
        if (called) {
            called = false;
            return needsReset();
        }
        if (!counting) {
            return untilLookMillis <= 0;
        }
        idleMillis += elapsedMillis;
        return needsReset() || isReportDue();
    }

    /** @param kept whether the queue had a pipe or a message in flight, read after the last tick */
    synchronized Optional<QueueCommand> decide(boolean kept) {
        if (called) {
            return Optional.empty();
        }
        if (kept) {
            restart();
            untilLookMillis = Math.min(LOOK_MILLIS_MAX, logged.periodMillis() / REPORTS_PER_PERIOD);
        }
        counting = !kept;
        if (needsReset()) {
            return Optional.of(new QueueCommand.Use(logged.resource()));
        }
        if (!isReportDue()) {
            return Optional.empty();
        }
        reported = true;
        return Optional.of(
                idleMillis >= logged.periodMillis()
                        ? new QueueCommand.Expire(logged.resource(), logged.version())
                        : new QueueCommand.NoteIdle(logged.resource(), logged.version(), idleMillis));
    }

    private void restart() {
        idleMillis = 0;
        counting = false;
        untilLookMillis = 0;
    }

    private boolean hasLoggedIdleTime() {
        return reported || logged.idleMillis() > 0;
    }

    private boolean needsReset() {
        return idleMillis < logged.idleMillis() || (reported && idleMillis == 0);
    }

    /** The pauses double from the start of the watch on, so that short terms add their time too. */
    private boolean isReportDue() {
        long pauseMillis =
                Math.min(logged.periodMillis() / REPORTS_PER_PERIOD, Math.max(FIRST_REPORT_MILLIS, watchedMillis / 2));
        return idleMillis >= logged.periodMillis() || idleMillis - logged.idleMillis() >= pauseMillis;
    }
}
