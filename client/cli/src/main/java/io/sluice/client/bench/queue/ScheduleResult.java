package io.sluice.client.bench.queue;

import io.sluice.client.bench.load.Percentiles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Results of the schedule benchmark.
 *
 * @param put schedules acknowledged
 * @param failed schedules whose creation failed or was not answered
 * @param putPerSecond rate at which schedules were created
 * @param due number of schedules that fell due during the benchmark
 * @param received distinct messages received
 * @param lost messages due but not received
 * @param duplicated messages received more than once
 * @param early messages sent before their time, by the cluster's timestamp
 * @param late messages received too late
 * @param left schedules that remain in the cluster
 * @param lateness time from when a message was due to when it was received
 * @param memory memory usage of the nodes at several moments
 */
public record ScheduleResult(
        long put,
        long failed,
        double putPerSecond,
        long due,
        long received,
        long lost,
        long duplicated,
        long early,
        long late,
        long left,
        Percentiles lateness,
        List<Memory> memory) {
    public ScheduleResult {
        memory = List.copyOf(memory);
    }

    /** Memory usage of a node in bytes. The heap includes garbage that has not been collected yet. */
    public record Memory(String moment, String node, long heapBytes, long residentBytes) {}

    /** Whether the cluster passed all checks. */
    public boolean sound() {
        return failed == 0 && lost == 0 && duplicated == 0 && early == 0 && late == 0 && left == put - due;
    }

    /** Returns the results as fields for JSON output. */
    public Map<String, Object> describe() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("put", put);
        all.put("failed", failed);
        all.put("put_per_s", Math.round(putPerSecond));
        all.put("due", due);
        all.put("received", received);
        all.put("lost", lost);
        all.put("duplicated", duplicated);
        all.put("early", early);
        all.put("late", late);
        all.put("left", left);
        all.put("lateness_ms", lateness.describe());
        List<Map<String, Object>> shown = new ArrayList<>();
        for (Memory one : memory) {
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("moment", one.moment());
            row.put("node", one.node());
            row.put("heap_bytes", one.heapBytes());
            row.put("resident_bytes", one.residentBytes());
            shown.add(row);
        }
        all.put("memory", shown);
        return all;
    }
}
