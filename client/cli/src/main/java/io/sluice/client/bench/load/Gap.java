package io.sluice.client.bench.load;

/**
 * Tracks the longest time between successive marks within a window, whose start and end count as marks. Thread-safe.
 */
public final class Gap {
    private final Window window;
    private long lastNanos;
    private long longestNanos;

    public Gap(Window window) {
        this.window = window;
        this.lastNanos = window.fromNanos();
    }

    public synchronized void mark(long nowNanos) {
        long atNanos = window.clamp(nowNanos);
        if (atNanos - lastNanos > 0) {
            longestNanos = Math.max(longestNanos, atNanos - lastNanos);
            lastNanos = atNanos;
        }
    }

    /** Returns the longest gap so far, including the current one. */
    public synchronized long longestNanos(long nowNanos) {
        return Math.max(longestNanos, window.clamp(nowNanos) - lastNanos);
    }
}
