package io.sluice.node.edge.overview;

import io.sluice.api.v1.GetHistoryResponse;
import io.sluice.node.model.ResourceId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The rates of the last hour, from samples of counters. About 4 MB at most, and 200 bytes a resource. Thread-safe. */
final class RateHistory {
    static final int POINTS = 360;
    static final int SERIES_MAX = 1_000;

    private final long[] times = new long[POINTS];
    private final Map<ResourceId, Series> series = new HashMap<>();
    private Map<ResourceId, Counters> latest = Map.of();
    private Map<ResourceId, Rates> rates = Map.of();
    private OptionalLong sampledMillis = OptionalLong.empty();
    private int points;

    /** Counters that never go back. Topics and streams count no removals, and have no depth. */
    record Counters(long added, long removed, long depth) {
        static final Counters ZERO = new Counters(0, 0, 0);
    }

    record Rates(float in, float out) {
        static final Rates ZERO = new Rates(0, 0);
    }

    /** Kept only while the resource has changed within the hour. */
    private static final class Series {
        final float[] in = new float[POINTS];
        final float[] out = new float[POINTS];
        final float[] depth = new float[POINTS];
        int changedAt;

        Series(long depthBefore) {
            Arrays.fill(depth, (float) depthBefore);
        }
    }

    /** A resource that was not in the sample before is new. */
    synchronized void add(long millis, Map<ResourceId, Counters> sample) {
        if (sampledMillis.isPresent() && millis > sampledMillis.getAsLong()) {
            float seconds = (float) (millis - sampledMillis.getAsLong()) / 1000;
            series.keySet().retainAll(sample.keySet());
            series.values().removeIf(one -> points - one.changedAt >= POINTS);
            rates = new HashMap<>();
            sample.forEach((id, now) -> addPoint(id, latest.getOrDefault(id, Counters.ZERO), now, seconds));
            times[points++ % POINTS] = millis;
        }
        sampledMillis = OptionalLong.of(millis);
        latest = sample;
    }

    /** The next sample gives no rates, because what lies before it was not done in that time. */
    synchronized void interrupt() {
        sampledMillis = OptionalLong.empty();
        rates = Map.of();
    }

    synchronized Rates rates(ResourceId resource) {
        return rates.getOrDefault(resource, Rates.ZERO);
    }

    synchronized GetHistoryResponse sum(List<ResourceId> resources) {
        List<Series> busy = resources.stream()
                .flatMap(id -> Stream.ofNullable(series.get(id)))
                .toList();
        List<ResourceId> others =
                resources.stream().filter(id -> !series.containsKey(id)).toList();
        long restingDepth = others.stream()
                .mapToLong(id -> latest.getOrDefault(id, Counters.ZERO).depth)
                .sum();
        GetHistoryResponse.Builder sum =
                GetHistoryResponse.newBuilder().setIncomplete(others.stream().anyMatch(rates::containsKey));
        for (int point = Math.max(0, points - POINTS); point < points; point++) {
            int at = point % POINTS;
            sum.addMillis(times[at])
                    .addInPerSecond(
                            (float) busy.stream().mapToDouble(one -> one.in[at]).sum())
                    .addOutPerSecond((float)
                            busy.stream().mapToDouble(one -> one.out[at]).sum())
                    .addDepth((float) (restingDepth
                            + busy.stream().mapToDouble(one -> one.depth[at]).sum()));
        }
        return sum.build();
    }

    private void addPoint(ResourceId id, Counters before, Counters now, float seconds) {
        boolean changed = !now.equals(before);
        if (changed) {
            rates.put(
                    id,
                    new Rates(
                            (float) Math.max(0, now.added - before.added) / seconds,
                            (float) Math.max(0, now.removed - before.removed) / seconds));
        }
        Series own = changed && series.size() < SERIES_MAX
                ? series.computeIfAbsent(id, any -> new Series(before.depth))
                : series.get(id);
        if (own != null) {
            own.in[points % POINTS] = rates(id).in;
            own.out[points % POINTS] = rates(id).out;
            own.depth[points % POINTS] = (float) now.depth;
            own.changedAt = changed ? points : own.changedAt;
        }
    }
}
