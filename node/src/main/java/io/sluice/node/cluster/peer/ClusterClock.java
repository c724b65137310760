package io.sluice.node.cluster.peer;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.model.NodeId;
import java.time.Clock;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Cluster time as derived by this node: the median of the members' clocks, advanced between readings by a monotonic
 * clock. No single clock that is wrong or gets set can move it, not even this node's own. While no majority answers,
 * the time advances from the last agreed value.
 */
public final class ClusterClock {
    /** Readings older than this are ignored. */
    static final long FRESH_MILLIS = 5_000;

    private final NodeId self;
    private final IntSupplier members;
    private final Clock own;
    private final LongSupplier steadyMillis;
    private final Map<NodeId, Reading> readings = new TreeMap<>();

    /** Cluster time minus the monotonic clock. */
    private volatile long offsetMillis;

    private volatile boolean agreed;

    /**
     * Starts with only this node's own clock.
     *
     * @param members number of nodes in the cluster, including this one
     * @param steadyMillis monotonic clock in milliseconds with an arbitrary origin
     */
    public ClusterClock(NodeId self, IntSupplier members, Clock own, LongSupplier steadyMillis) {
        this.self = self;
        this.members = members;
        this.own = own;
        this.steadyMillis = steadyMillis;
        readOwn();
    }

    /** A member's clock minus the monotonic clock, and when it was read. */
    private record Reading(long offsetMillis, long atMillis) {}

    /** Cluster time in epoch milliseconds. */
    public long millis() {
        return steadyMillis.getAsLong() + offsetMillis;
    }

    /** How far this node's own clock is ahead of cluster time; negative if behind. */
    public long differenceMillis() {
        return own.millis() - millis();
    }

    public void measure(MeterRegistry meters) {
        Gauge.builder("sluice.node.clock.difference", this, each -> each.differenceMillis() / 1000.0)
                .baseUnit("seconds")
                .description("by how much the node's clock is ahead of the median of the members' clocks")
                .register(meters);
    }

    /** True once a majority of the members has answered. */
    boolean agreed() {
        return agreed;
    }

    public long ownMillis() {
        return own.millis();
    }

    long steadyMillis() {
        return steadyMillis.getAsLong();
    }

    void readOwn() {
        long askedMillis = steadyMillis();
        heard(self, own.millis(), askedMillis);
    }

    /**
     * Records a member's answer. Its clock was read at some moment between request and response, which gives a range of
     * possible offsets. The previous offset changes only as far as needed to lie in that range, so a slow answer has
     * little effect.
     *
     * @param askedMillis monotonic time of the request
     */
    synchronized void heard(NodeId member, long clockMillis, long askedMillis) {
        long nowMillis = steadyMillis();
        long least = clockMillis - nowMillis;
        long most = clockMillis - askedMillis;
        Reading former = readings.get(member);
        // A first reading starts from the time as it is. The middle of its range is wrong if one direction was slow.
        long offset = within(least, most, former == null ? offsetMillis : former.offsetMillis);
        readings.put(member, new Reading(offset, nowMillis));
        readings.values().removeIf(reading -> nowMillis - reading.atMillis > FRESH_MILLIS);
        settle();
    }

    private void settle() {
        boolean majority = readings.size() > members.getAsInt() / 2;
        if (agreed && !majority) {
            return;
        }
        long[] offsets = readings.values().stream()
                .mapToLong(Reading::offsetMillis)
                .sorted()
                .toArray();
        long lower = offsets[(offsets.length - 1) / 2];
        long upper = offsets[offsets.length / 2];
        // With an even number of readings, the two middle ones may differ. The previously agreed offset decides between
        // them. At the start the lower one is used: log time that is slow can catch up, but log time that is fast
        // cannot go back.
        offsetMillis = agreed ? within(lower, upper, offsetMillis) : lower;
        agreed = majority;
    }

    /** Clamps a value to a range. */
    private static long within(long least, long most, long value) {
        return Math.max(least, Math.min(most, value));
    }
}
