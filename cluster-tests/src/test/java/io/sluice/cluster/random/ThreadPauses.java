package io.sluice.cluster.random;

import io.sluice.cluster.harness.StopSignal;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Pauses the threads of all nodes where one hands over to another, or between a check and its action. Such a place is
 * known by the line that the thread logs there, at any level. Thread-safe.
 */
final class ThreadPauses {
    private static final List<String> LINES = List.of(
            // A candidate has raised its term and not yet asked; it has the answers and has not yet acted.
            "{} {} round {}: submit vote requests at term {} for {}",
            "{} {} round {}: result {}",
            // A voter has the request, and not yet the replica's lock.
            "{}: receive requestVote({}, {}, {}, {}, {})",
            // Under that lock: the role changes, and the thread of the former role is told to end.
            "{}: changes role from {} to {} at term {} for {}",
            // Entries are in the log's memory, and not yet on disk.
            SimulatedMachine.LOG_SYNC,
            // The layers above learn of a role that may have ended.
            "became leader of {} in term {}");

    private static final int PAUSED_PERCENT = 30;
    private static final int PAUSE_MILLIS_MAX = 300;

    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private volatile Draw draw = Draw.NONE;

    private record Draw(List<String> lines, Random random) {
        static final Draw NONE = new Draw(List.of(), new Random(0));
    }

    /** Draws the places at which threads pause now and then. */
    void begin(long seed) {
        Random random = new Random(seed);
        draw = new Draw(LINES.stream().filter(line -> random.nextBoolean()).toList(), random);
    }

    void end() {
        draw = Draw.NONE;
    }

    void beforeLine(String format) {
        if (LINES.contains(format)) {
            seen.add(format);
            Draw now = draw;
            if (now.lines.contains(format) && now.random.nextInt(100) < PAUSED_PERCENT) {
                new StopSignal().within(Duration.ofMillis(now.random.nextInt(PAUSE_MILLIS_MAX)));
            }
        }
    }

    /** The lines that no node has logged, so that a reworded one does not remove its pauses in silence. */
    List<String> unseen() {
        return LINES.stream().filter(line -> !seen.contains(line)).toList();
    }
}
