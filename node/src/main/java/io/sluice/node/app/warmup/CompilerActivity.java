package io.sluice.node.app.warmup;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Tells when the JVM's compilers have little left to do. Not thread-safe. */
final class CompilerActivity {
    private static final long WINDOW_MILLIS = 1_000;

    /** The compilers are quiet if they work for less than one part in so many of a window. */
    private static final int QUIET_DIVISOR = 4;

    private final LongSupplier clockMillis;
    private final LongSupplier compiledMillis;
    private long windowBeganMillis;
    private long compiledBeforeMillis;
    private boolean quiet;

    CompilerActivity(LongSupplier clockMillis, LongSupplier compiledMillis) {
        this.clockMillis = clockMillis;
        this.compiledMillis = compiledMillis;
        this.windowBeganMillis = clockMillis.getAsLong();
        this.compiledBeforeMillis = compiledMillis.getAsLong();
    }

    static CompilerActivity ofThisJvm() {
        CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
        boolean measured = compilers != null && compilers.isCompilationTimeMonitoringSupported();
        return new CompilerActivity(
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                measured ? compilers::getTotalCompilationTime : () -> 0);
    }

    /** Whether they were quiet in the last complete window; false before the first. */
    boolean isQuiet() {
        long nowMillis = clockMillis.getAsLong();
        if (nowMillis - windowBeganMillis >= WINDOW_MILLIS) {
            long compiled = compiledMillis.getAsLong();
            quiet = (compiled - compiledBeforeMillis) * QUIET_DIVISOR < nowMillis - windowBeganMillis;
            windowBeganMillis = nowMillis;
            compiledBeforeMillis = compiled;
        }
        return quiet;
    }
}
