package io.sluice.node.app.log;

import com.google.common.util.concurrent.Uninterruptibles;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds log lines for the one thread that writes them, so that no other thread waits for the program that reads the
 * output. A line that the output refuses is written again; one that finds no room is dropped and counted. Logback's
 * own asynchronous appender has a bound in lines only, and counts nothing. Thread-safe.
 */
public final class LogBuffer implements MeterBinder, AutoCloseable {
    /** For each kind of line; several thousand lines. */
    static final int BYTES_MAX = 2 << 20;

    /** The output has stalled when a line has waited for so long. */
    static final Duration STALL = Duration.ofSeconds(5);

    private static final long RETRY_MILLIS = 500;

    /** How long the end of the process waits for the buffered lines, and then for its last one. */
    private static final long FLUSH_MILLIS = 2_000;

    private static final long LAST_LINE_MILLIS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(LogBuffer.class);

    private final OutputStream out;
    private final LongSupplier nanoClock;
    private final Account ordinary = new Account();
    private final Account audit = new Account();

    /** The first line stays here, and counts for its account, until the output has taken it. */
    private final Deque<Line> lines = new ArrayDeque<>();

    private boolean closed;
    private volatile Consumer<Kind> dropListener = kind -> {};

    /** Each kind has its own room, so that a flood of ordinary lines drops no audit line. */
    public enum Kind {
        ORDINARY,
        AUDIT
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Line(Kind kind, byte[] bytes, long addedNanos) {}

    /** The counts of one kind, guarded by the buffer's lock. */
    private static final class Account {
        private long bufferedBytes;
        private long dropped;
        private long reported;
    }

    private LogBuffer(OutputStream out, LongSupplier nanoClock) {
        this.out = out;
        this.nanoClock = nanoClock;
    }

    /** Starts the thread that writes to {@code out}. */
    public static LogBuffer writingTo(OutputStream out) {
        return writingTo(out, System::nanoTime);
    }

    static LogBuffer writingTo(OutputStream out, LongSupplier nanoClock) {
        LogBuffer buffer = new LogBuffer(out, nanoClock);
        startDaemon("log-writer", buffer::writeLines);
        return buffer;
    }

    /** Sets who is told of each dropped line. It is called on any thread, without a lock of this buffer. */
    public void onDrop(Consumer<Kind> listener) {
        dropListener = listener;
    }

    /** Adds a line with its line ending. Never waits for the output. */
    public void add(Kind kind, byte[] bytes) {
        if (!offer(new Line(kind, bytes, nanoClock.getAsLong()))) {
            drop(kind);
        }
    }

    /**
     * Whether a line has waited for {@link #STALL}, or audit lines fill half of their room. The other half is for the
     * calls that have begun.
     */
    public synchronized boolean isStalled() {
        return audit.bufferedBytes > BYTES_MAX / 2
                || (!lines.isEmpty() && nanoClock.getAsLong() - first().addedNanos >= STALL.toNanos());
    }

    /** Waits until the output has taken all lines, but not for a reader that has stalled. */
    public synchronized void flush() {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(FLUSH_MILLIS);
        boolean interrupted = false;
        while (!lines.isEmpty() && deadlineNanos - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            } catch (InterruptedException e) {
                interrupted = true; // an interrupted thread may be the one that reports a fatal error
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Flushes, and then prints why the process ends. Returns in bounded time, even if nothing reads {@code err}. */
    public void printLast(PrintStream err, String line) {
        flush();
        Thread printing = startDaemon("last-line", () -> {
            err.println(line);
            err.flush();
        });
        Uninterruptibles.joinUninterruptibly(printing, LAST_LINE_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("sluice.log.stalled", this, buffer -> buffer.isStalled() ? 1 : 0)
                .description("1 while standard output takes no lines; administrative calls are then refused")
                .register(registry);
        for (Kind kind : Kind.values()) {
            FunctionCounter.builder("sluice.log.dropped.lines", this, buffer -> buffer.dropped(kind))
                    .tag("kind", kind.name().toLowerCase(Locale.ROOT))
                    .description("`ordinary` and `audit` lines of the log that standard output did not take")
                    .register(registry);
        }
    }

    /** Flushes, and lets the writing thread end. */
    @Override
    public synchronized void close() {
        flush();
        closed = true;
        notifyAll();
    }

    private synchronized long dropped(Kind kind) {
        return account(kind).dropped;
    }

    private synchronized boolean offer(Line line) {
        Account account = account(line.kind);
        if (account.bufferedBytes + line.bytes.length > BYTES_MAX) {
            return false;
        }
        account.bufferedBytes += line.bytes.length;
        lines.add(line);
        notifyAll();
        return true;
    }

    private void drop(Kind kind) {
        synchronized (this) {
            account(kind).dropped++;
        }
        dropListener.accept(kind);
    }

    private void writeLines() {
        try {
            while (awaitLine()) {
                if (write(first())) {
                    removeFirst();
                } else if (!awaitRetry()) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean awaitLine() throws InterruptedException {
        while (lines.isEmpty() && !closed) {
            wait();
        }
        return !lines.isEmpty();
    }

    private synchronized Line first() {
        return lines.element();
    }

    /** Returns false if the buffer is closed. */
    private boolean awaitRetry() throws InterruptedException {
        Thread.sleep(RETRY_MILLIS);
        synchronized (this) {
            return !closed;
        }
    }

    private boolean write(Line line) {
        try {
            out.write(line.bytes);
            out.flush();
            reportDropsIfCaughtUp();
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Runs before the written line is removed, so that a flush also waits for the report. */
    private void reportDropsIfCaughtUp() {
        long ordinaryLines;
        long auditLines;
        synchronized (this) {
            ordinaryLines = ordinary.dropped - ordinary.reported;
            auditLines = audit.dropped - audit.reported;
            if (lines.size() > 1 || ordinaryLines + auditLines == 0) {
                return;
            }
            ordinary.reported = ordinary.dropped;
            audit.reported = audit.dropped;
        }
        LOG.atWarn()
                .addKeyValue("ordinary", ordinaryLines)
                .addKeyValue("audit", auditLines)
                .log("dropped log lines, because standard output did not take them");
    }

    private synchronized void removeFirst() {
        Line written = lines.remove();
        account(written.kind).bufferedBytes -= written.bytes.length;
        notifyAll();
    }

    private Account account(Kind kind) {
        return kind == Kind.AUDIT ? audit : ordinary;
    }

    private static Thread startDaemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
