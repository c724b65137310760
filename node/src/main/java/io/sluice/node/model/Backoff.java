package io.sluice.node.model;

/**
 * A pause that grows with each failure in a row.
 *
 * @param growthPercent by how much each pause exceeds the one before
 */
public record Backoff(long firstMillis, long maxMillis, int growthPercent) {
    public static Backoff doubling(long firstMillis, long maxMillis) {
        return new Backoff(firstMillis, maxMillis, 100);
    }

    /** The pause after so many failures; the first one for none. */
    public long millisAfter(int failures) {
        long millis = firstMillis;
        for (int failure = 1; failure < failures && millis < maxMillis; failure++) {
            millis += Math.max(1, millis * growthPercent / 100);
        }
        return Math.min(maxMillis, millis);
    }
}
