package io.sluice.node.model.queue;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How long a failed message waits for its next delivery: twice as long after each failure, and up to a quarter more, so
 * that messages which failed together do not return together.
 */
public record RetryPolicy(int minSeconds, int maxSeconds) {
    public static final int SECONDS_MAX = 43_200;

    private static final Pattern STORED = Pattern.compile("\\{\"minSeconds\":(\\d{1,5}),\"maxSeconds\":(\\d{1,5})}");

    /** After so many doublings every minimum has passed every maximum. */
    private static final int DOUBLINGS_MAX = 16;

    /** Reads what {@link #text} has written; empty for any other text. */
    public static Optional<RetryPolicy> of(String stored) {
        Matcher parts = STORED.matcher(stored);
        return parts.matches()
                ? Optional.of(new RetryPolicy(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }

    /** The attribute's value. */
    public String text() {
        return "{\"minSeconds\":" + minSeconds + ",\"maxSeconds\":" + maxSeconds + "}";
    }

    /**
     * The wait after a failure, from {@code minSeconds} to {@code maxSeconds}.
     *
     * @param failures so far, from 1
     * @param sequence of the message; it spreads the waits, equally on all replicas
     */
    public long waitMillis(long failures, long sequence) {
        long doubled = (minSeconds * 1000L) << Math.clamp(failures - 1, 0, DOUBLINGS_MAX);
        long longest = Math.min(maxSeconds * 1000L, doubled + doubled / 4);
        long shortest = Math.max(minSeconds * 1000L, longest - longest / 5);
        // Fibonacci hashing: neighbouring sequences get distant fractions.
        long fraction = ((sequence + failures) * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - Short.SIZE);
        return shortest + (((longest - shortest) * fraction) >> Short.SIZE);
    }
}
