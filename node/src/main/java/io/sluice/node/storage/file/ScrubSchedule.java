package io.sluice.node.storage.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When the routine scrub of one kind of file is due, and how far it has come. A file keeps that across restarts; if it
 * is lost, the pass only begins again. For the scrub's thread, except {@link #ageMillis}.
 */
public final class ScrubSchedule {
    private static final Logger LOG = LoggerFactory.getLogger(ScrubSchedule.class);
    private static final Duration FIRST_PASS = Duration.ofHours(1);
    private static final Duration PASS_INTERVAL = Duration.ofDays(7);

    /** The time between saves, and the least that the scrub leaves to a node that has just started. */
    private static final Duration SAVE_INTERVAL = Duration.ofMinutes(1);

    private static final Pattern CONTENT = Pattern.compile("completed=(\\d{1,15})\ndue=(\\d{1,15})\nposition=(\\w*)\n");

    private final Path file;
    private final long openedNanos = System.nanoTime();
    private final long openedMillis = System.currentTimeMillis();
    private volatile long completedMillis = openedMillis;
    private long dueMillis = openedMillis + FIRST_PASS.toMillis();
    private long savedMillis = openedMillis;
    private String position = "";
    private boolean changed = true;

    /** A stored position that does not match {@code positions} is ignored. */
    public ScrubSchedule(Path file, String positions) {
        this.file = file;
        try {
            Matcher stored = CONTENT.matcher(Files.exists(file) ? Files.readString(file) : "");
            if (stored.matches()) {
                completedMillis = Long.parseLong(stored.group(1));
                dueMillis = Math.max(
                        openedMillis + SAVE_INTERVAL.toMillis(),
                        Math.min(Long.parseLong(stored.group(2)), openedMillis + PASS_INTERVAL.toMillis()));
                position = stored.group(3).matches(positions) ? stored.group(3) : "";
            }
        } catch (IOException e) {
            LOG.warn("cannot read the position of the scrub, beginning again file={}: {}", file, e.toString());
        }
    }

    /** Also saves the schedule now and then. */
    public boolean isDue(long nowNanos) {
        long nowMillis = millis(nowNanos);
        if (changed && nowMillis - savedMillis >= SAVE_INTERVAL.toMillis()) {
            savedMillis = nowMillis;
            save();
        }
        return nowMillis >= dueMillis;
    }

    /** Empty at the beginning of a pass. */
    public String position() {
        return position;
    }

    public void advance(String reached, long nextStepNanos) {
        position = reached;
        dueMillis = millis(nextStepNanos);
        changed = true;
    }

    public void complete(long nowNanos) {
        completedMillis = millis(nowNanos);
        advance("", nowNanos + PASS_INTERVAL.toNanos());
    }

    /** The time since the end of the last full pass, or else since the schedule began. */
    public long ageMillis() {
        return Math.max(0, millis(System.nanoTime()) - completedMillis);
    }

    private long millis(long nanos) {
        return openedMillis + TimeUnit.NANOSECONDS.toMillis(nanos - openedNanos);
    }

    private void save() {
        try {
            SmallFile.write(
                    file, "completed=" + completedMillis + "\ndue=" + dueMillis + "\nposition=" + position + "\n");
            changed = false;
        } catch (IOException e) {
            LOG.warn("cannot save the position of the scrub file={}: {}", file, e.toString());
        }
    }
}
