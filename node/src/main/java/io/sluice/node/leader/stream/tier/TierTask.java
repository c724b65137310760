package io.sluice.node.leader.stream.tier;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.concurrent.TimeUnit;

/** A periodic task that uses the store. It reports a failure, and then pauses. For one thread at a time. */
public final class TierTask implements Runnable {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final String name;
    private final TierReport report;
    private final Round round;
    private long retryNanos = System.nanoTime();

    /** One run of the task. */
    public interface Round {
        void run() throws IOException;
    }

    public TierTask(String name, TierReport report, Round round) {
        this.name = name;
        this.report = report;
        this.round = round;
    }

    @Override
    public void run() {
        if (System.nanoTime() - retryNanos < 0) {
            return;
        }
        try {
            round.run();
            report.succeeded(name);
        } catch (IOException e) {
            // The message of a file system's error is only the path.
            report.failed(name, e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()));
            retryNanos = System.nanoTime() + RETRY_NANOS;
        }
    }
}
