package io.sluice.client.bench.load;

import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Collects the measurements of a run. Latencies are measured from the intended send time, so that a stall counts for
 * every message that it delayed and not only for the one being sent. Thread-safe.
 */
public final class Meter {
    private static final long MICROS_MAX = 3_600_000_000L;
    private static final int DIGITS = 3;

    private final Window window;
    private final Gap acknowledgements;
    private final Gap deletes;
    private final LongAdder acknowledged = new LongAdder();
    private final LongAdder acknowledgedInWindow = new LongAdder();
    private final LongAdder deleted = new LongAdder();
    private final LongAdder deletedInWindow = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final LongAdder foreign = new LongAdder();
    private final LongAdder corrupted = new LongAdder();
    private final Recorder acknowledgeMicros = new Recorder(MICROS_MAX, DIGITS);
    private final Recorder endToEndMicros = new Recorder(MICROS_MAX, DIGITS);

    public Meter(Window window) {
        this.window = window;
        this.acknowledgements = new Gap(window);
        this.deletes = new Gap(window);
    }

    public Window window() {
        return window;
    }

    public void acknowledgedOne(long intendedNanos, long nowNanos) {
        record(acknowledgeMicros, intendedNanos, nowNanos);
    }

    public void acknowledged(int messages, long nowNanos) {
        count(messages, nowNanos, acknowledged, acknowledgedInWindow, acknowledgements);
    }

    public void receivedOne(long intendedNanos, long nowNanos) {
        record(endToEndMicros, intendedNanos, nowNanos);
    }

    public void deleted(int messages, long nowNanos) {
        count(messages, nowNanos, deleted, deletedInWindow, deletes);
    }

    private void record(Recorder recorder, long intendedNanos, long nowNanos) {
        // A load that has fallen behind may send nothing that was due in the window.
        if (window.contains(intendedNanos) || window.contains(nowNanos)) {
            recorder.recordValue(Math.min(MICROS_MAX, Math.max(0, (nowNanos - intendedNanos) / 1000)));
        }
    }

    private void count(int messages, long nowNanos, LongAdder all, LongAdder inWindow, Gap gap) {
        if (messages == 0) {
            return;
        }
        all.add(messages);
        if (window.contains(nowNanos)) {
            inWindow.add(messages);
            gap.mark(nowNanos);
        }
    }

    public void failed(int messages) {
        failed.add(messages);
    }

    public void foreign() {
        foreign.increment();
    }

    public void corrupted() {
        corrupted.increment();
    }

    public long acknowledged() {
        return acknowledged.sum();
    }

    public long deleted() {
        return deleted.sum();
    }

    public long failed() {
        return failed.sum();
    }

    public long foreignCount() {
        return foreign.sum();
    }

    public long corruptedCount() {
        return corrupted.sum();
    }

    public double acknowledgedPerSecond() {
        return acknowledgedInWindow.sum() / window.seconds();
    }

    public double deletedPerSecond() {
        return deletedInWindow.sum() / window.seconds();
    }

    /** Returns the longest gap between acknowledged sends, and between deletes if {@code receiving}. */
    public double longestStallMillis(boolean receiving) {
        long nowNanos = System.nanoTime();
        long sends = acknowledgements.longestNanos(nowNanos);
        return (receiving ? Math.max(sends, deletes.longestNanos(nowNanos)) : sends) / 1e6;
    }

    /** Returns the latencies recorded since the last call. */
    Histogram takeAcknowledgeMicros() {
        return acknowledgeMicros.getIntervalHistogram();
    }

    /** Returns the latencies recorded since the last call. */
    Histogram takeEndToEndMicros() {
        return endToEndMicros.getIntervalHistogram();
    }
}
