package io.sluice.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The failures that flushes must still report: one for each failed record, so that no caller of a shared producer is
 * told of success. A new record after a report ends them, because the program has then dealt with it. Thread-safe.
 */
final class UnreportedFailures {
    private @Nullable RuntimeException cause;
    private long records;
    private volatile boolean reported;

    synchronized void add(int failedRecords, RuntimeException why) {
        cause = why;
        records += failedRecords;
        reported = false;
    }

    synchronized Optional<RuntimeException> report() {
        if (records == 0) {
            return Optional.empty();
        }
        records--;
        reported = true;
        return Optional.ofNullable(cause);
    }

    /** For closing, which does not repeat what a flush has reported. */
    synchronized Optional<RuntimeException> reportIfNew() {
        return reported ? Optional.empty() : report();
    }

    void noteNewRecord() {
        if (reported) {
            forgetIfReported();
        }
    }

    private synchronized void forgetIfReported() {
        if (reported) {
            records = 0;
            reported = false;
        }
    }
}
