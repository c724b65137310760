package io.sluice.node.model.quota;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import java.util.Comparator;

/**
 * What a resource stores on one replica, or a part of that.
 *
 * @param messages messages, schedules or records
 * @param withoutSize messages that {@code bytes} leaves out, because they are older than {@link Format#QUOTAS}
 * @param oldestMillis log time of the oldest record of its journals; {@link Long#MAX_VALUE} if there is none
 * @param keyBytes what its idempotency keys count as: towards its account's quota, but not towards its own limits
 */
public record ResourceSize(
        ResourceId resource,
        long messages,
        long bytes,
        long withoutSize,
        long oldestMillis,
        @Proto(absent = "NONE") QueueLimits limits,
        long keyBytes) {
    public static final ResourceSize EMPTY = of(new ResourceId(0), 0, 0, Long.MAX_VALUE);

    /** Where sizes are compared, a message without one is taken to have so many bytes. */
    private static final int ASSUMED_BYTES = 1024;

    /** The largest first. */
    public static final Comparator<ResourceSize> BY_BYTES = Comparator.<ResourceSize>comparingLong(
                    size -> -size.bytes - ASSUMED_BYTES * size.withoutSize)
            .thenComparing(ResourceSize::resource);

    public static ResourceSize of(ResourceId resource, long messages, long bytes, long oldestMillis) {
        return new ResourceSize(resource, messages, bytes, 0, oldestMillis, QueueLimits.NONE, 0);
    }

    public ResourceSize withKeys(long keys) {
        return new ResourceSize(
                resource, messages, bytes, withoutSize, oldestMillis, limits, keys * Limits.KEY_COUNTED_BYTES);
    }

    /** With its keys among its bytes. */
    public ResourceSize forAccount() {
        return new ResourceSize(resource, messages, bytes + keyBytes, withoutSize, oldestMillis, limits, 0);
    }

    /** With another part of the same resource. */
    public ResourceSize plus(ResourceSize part) {
        return new ResourceSize(
                part.resource,
                messages + part.messages,
                bytes + part.bytes,
                withoutSize + part.withoutSize,
                Math.min(oldestMillis, part.oldestMillis),
                limits.equals(QueueLimits.NONE) ? part.limits : limits,
                keyBytes + part.keyBytes);
    }

    public ResourceSize withOldestMillis(long millis) {
        return new ResourceSize(resource, messages, bytes, withoutSize, millis, limits, keyBytes);
    }

    /** Whether it is a queue that has reached a limit. */
    public boolean isFull() {
        return hasReachedMessages() || (limits.bytes() > 0 && bytes >= limits.bytes());
    }

    public boolean hasReachedMessages() {
        return limits.messages() > 0 && messages >= limits.messages();
    }

    /** The higher of the shares of its two limits that it uses; 0 without limits. */
    public double usedRatio() {
        return Math.max(ratio(messages, limits.messages()), ratio(bytes, limits.bytes()));
    }

    private static double ratio(long used, long limit) {
        return limit == 0 ? 0 : (double) used / limit;
    }
}
