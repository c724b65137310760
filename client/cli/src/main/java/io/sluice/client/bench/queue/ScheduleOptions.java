package io.sluice.client.bench.queue;

import java.time.Duration;
import java.util.List;

/**
 * Settings of the schedule benchmark.
 *
 * @param count total number of schedules
 * @param over the schedules that stay pending are due in the second half of this time, evenly spread
 * @param watched number of schedules that fall due during the benchmark, evenly spread, 0 to {@code count}
 * @param window the time over which they fall due
 * @param inflight schedules created but not acknowledged
 * @param sizeBytes size of a body, at least 40
 * @param receivers number of concurrent long polls
 * @param lateMillisMax a message received more than this after its time counts as late
 * @param metrics metrics addresses of the nodes, to report their memory; empty to skip this
 */
public record ScheduleOptions(
        int count,
        Duration over,
        int watched,
        Duration window,
        int inflight,
        int sizeBytes,
        int receivers,
        int lateMillisMax,
        List<String> metrics) {
    static final int SIZE_BYTES_MIN = 40;

    public ScheduleOptions {
        metrics = List.copyOf(metrics);
        if (count < 1 || watched < 0 || watched > count || inflight < 1 || receivers < 1) {
            throw new IllegalArgumentException("counts are 1 or more, and no more are watched than there are");
        }
        if (sizeBytes < SIZE_BYTES_MIN) {
            throw new IllegalArgumentException("a body has " + SIZE_BYTES_MIN + " bytes or more");
        }
        if (window.toSeconds() < 1 || over.compareTo(window.multipliedBy(2)) < 0) {
            throw new IllegalArgumentException(
                    "the window is a second or more, and schedules are over at least twice it");
        }
    }
}
