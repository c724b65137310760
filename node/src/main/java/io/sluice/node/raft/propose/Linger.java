package io.sluice.node.raft.propose;

import java.util.concurrent.TimeUnit;

/**
 * Decides whether the next log entry waits for more commands. An entry costs the same syncs and thread switches
 * whatever it holds, and callers who have just got a reply usually call again. So it waits until as many commands are
 * there as were under way when the last entry was committed, but no longer than that commit took. A single caller
 * therefore never waits. Thread-safe.
 */
final class Linger {
    static final long NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(8);

    /** With so many bytes, the content of an entry costs more than the entry. */
    static final long BYTES_MAX = 256 << 10;

    private int expected;
    private long untilNanos;

    /** {@code commands} counts those of the entry and those that wait. */
    synchronized void committed(int commands, long tookNanos, long nowNanos) {
        expected = commands;
        untilNanos = nowNanos + Math.min(NANOS_MAX, tookNanos);
    }

    /** How long these commands should still wait. */
    synchronized long leftNanos(int commands, long bytes, long nowNanos) {
        return commands == 0 || commands >= expected || bytes >= BYTES_MAX ? 0 : Math.max(0, untilNanos - nowNanos);
    }
}
