package io.sluice.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The failures that flushes must still report: one for each failed record, so that no caller of a shared producer is
 * told of success. A new record after a report ends them, because the program has then dealt with it. Thread-safe.
 */
final class UnreportedFailures {
    private @Nullable RuntimeException cause;
    private long records;
    private long recordsEver;
    private volatile boolean reported;

    synchronized void add(int failedRecords, RuntimeException why) {
        if (records == 0 || reported) {
            // The program may never flush.
            LoggerFactory.getLogger(UnreportedFailures.class)
                    .warn("a producer cannot send a message: {}", why.toString());
        }
        cause = why;
        records += failedRecords;
        recordsEver += failedRecords;
        reported = false;
    }

    /** Begins a flush. It fails for what is unreported now or fails later, whatever other callers do meanwhile. */
    synchronized long mark() {
        return recordsEver - records;
    }

    /** Ends the flush that began with this mark. */
    synchronized Optional<RuntimeException> report(long mark) {
        if (records > 0) {
            records--;
            reported = true;
        }
        return recordsEver > mark ? Optional.ofNullable(cause) : Optional.empty();
    }

    /** For closing, which does not repeat what a flush has reported. */
    synchronized Optional<RuntimeException> reportIfNew() {
        return reported ? Optional.empty() : report(mark());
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
