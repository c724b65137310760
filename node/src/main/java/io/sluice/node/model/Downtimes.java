package io.sluice.node.model;

import java.util.ArrayList;
import java.util.List;

/**
 * The spans of log time that a restored cluster has not lived through: from each restore point to its restore. Nothing
 * ages in them. <i>Running time</i> is log time without them, and equals it in a cluster that was never restored.
 *
 * <p>Rows that tell when something happened hold log time, so users see true times. Rows that tell when something
 * expires hold running time. So a restore rewrites neither.
 *
 * @param downtimes one for each restore, oldest first; they do not overlap
 */
public record Downtimes(List<Downtime> downtimes) {
    public static final Downtimes NONE = new Downtimes(List.of());

    /** From a restore point to the moment at which the restored cluster began. */
    public record Downtime(long fromMillis, long untilMillis) {}

    public Downtimes {
        downtimes = List.copyOf(downtimes);
    }

    /** With one more restore. If a clock is behind, its span is empty. */
    public Downtimes and(long fromMillis, long untilMillis) {
        long from = Math.max(fromMillis, restoredMillis());
        List<Downtime> all = new ArrayList<>(downtimes);
        all.add(new Downtime(from, Math.max(from, untilMillis)));
        return new Downtimes(all);
    }

    /** When the last restore was; 0 if there was none. */
    public long restoredMillis() {
        return downtimes.isEmpty() ? 0 : downtimes.get(downtimes.size() - 1).untilMillis;
    }

    public long runningMillis(long logMillis) {
        long running = logMillis;
        for (Downtime down : downtimes) {
            running -= Math.max(0, Math.min(logMillis, down.untilMillis) - down.fromMillis);
        }
        return running;
    }

    /** The first log time that has this running time. The greatest long, which stands for never, stays. */
    public long logMillis(long runningMillis) {
        long millis = runningMillis;
        for (Downtime down : downtimes) {
            if (millis > down.fromMillis && millis != Long.MAX_VALUE) {
                millis += down.untilMillis - down.fromMillis;
            }
        }
        return millis;
    }

    /** The log time at which something from {@code logMillis} reaches an age. */
    public long after(long logMillis, long ageMillis) {
        return logMillis(runningMillis(logMillis) + ageMillis);
    }

    /** The log time of what has this age at {@code logMillis}. */
    public long before(long logMillis, long ageMillis) {
        return logMillis(runningMillis(logMillis) - ageMillis);
    }

    /** When a date that a user has written takes effect: one that falls into a downtime is put off by its length. */
    public long postponed(long dateMillis) {
        long millis = dateMillis;
        for (Downtime down : downtimes) {
            if (millis > down.fromMillis && millis <= down.untilMillis) {
                millis += down.untilMillis - down.fromMillis;
            }
        }
        return millis;
    }
}
