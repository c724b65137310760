package io.sluice.cluster.random;

import io.sluice.cluster.harness.StopSignal;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The disk, the clock and the reader of the output of one embedded node, over all its lives. The node's class loader
 * sees them only as types of the JDK. Thread-safe.
 */
final class SimulatedMachine {
    /** What a thread logs, at any level, just before it syncs a replica's log or the probe of the disk. */
    static final String LOG_SYNC = "{}: flush {}";

    static final String PROBE_SYNC = "syncing the probe file={}";

    /** Ratis frees the buffer of a closed log after three seconds, even if its thread has not returned. */
    private static final Duration LOG_SYNC_MAX = Duration.ofMillis(1_500);

    private final AtomicLong clockAheadMillis = new AtomicLong();
    private final Set<String> syncsSeen = ConcurrentHashMap.newKeySet();
    private volatile SlowSpell slow = new SlowSpell(Duration.ZERO, System.nanoTime());
    private volatile StopSignal readerIsBack = new StopSignal();

    private record SlowSpell(Duration sync, long endNanos) {}

    SimulatedMachine() {
        readerIsBack.stop();
    }

    void slowDownDisk(Duration sync, Duration spell) {
        slow = new SlowSpell(sync, System.nanoTime() + spell.toNanos());
    }

    synchronized void stallOutput() {
        if (readerIsBack.isGiven()) {
            readerIsBack = new StopSignal();
        }
    }

    boolean hasStalledOutput() {
        return !readerIsBack.isGiven();
    }

    /** Ends the faults of the disk and the output. */
    synchronized void heal() {
        slowDownDisk(Duration.ZERO, Duration.ZERO);
        readerIsBack.stop();
    }

    void advanceClock(Duration jump) {
        clockAheadMillis.addAndGet(jump.toMillis());
    }

    /** The kinds of sync that this node has made, so that a reworded line does not remove the fault in silence. */
    Set<String> syncsSeen() {
        return syncsSeen;
    }

    /** Gets the format of each line that the node might log, and holds up the thread if a slow sync follows. */
    void beforeLine(String format) {
        if (format.equals(LOG_SYNC) || format.equals(PROBE_SYNC)) {
            syncsSeen.add(format);
            SlowSpell spell = slow;
            if (spell.endNanos - System.nanoTime() > 0) {
                boolean capped = format.equals(LOG_SYNC) && spell.sync.compareTo(LOG_SYNC_MAX) > 0;
                new StopSignal().within(capped ? LOG_SYNC_MAX : spell.sync);
            }
        }
    }

    /** Discards what it gets, unless it is stalled. */
    OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int value) {
                readerIsBack.within(Duration.ofDays(1));
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                write(0);
            }
        };
    }

    Clock clock() {
        return new Clock() {
            @Override
            public Instant instant() {
                return Instant.now().plusMillis(clockAheadMillis.get());
            }

            @Override
            public ZoneId getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                throw new UnsupportedOperationException();
            }
        };
    }
}
