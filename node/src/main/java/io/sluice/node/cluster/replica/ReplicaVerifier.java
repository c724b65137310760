package io.sluice.node.cluster.replica;

import com.google.common.util.concurrent.MoreExecutors;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ContextThreads;
import io.sluice.node.raft.api.FileVerdict;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies this node's replicas for their leaders, one at a time. A leader asks again and again; that starts a pass,
 * and another one after each that found damage. Thread-safe.
 */
public final class ReplicaVerifier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaVerifier.class);

    /** Time for a repair between two passes. */
    static final Duration REPAIR_PAUSE = Duration.ofSeconds(5);

    /** A result for which nobody has asked so long belongs to a change that was given up. */
    static final Duration RESULT_KEPT = Duration.ofMinutes(1);

    private final FileCheck files;
    private final ExecutorService thread;
    private final LongSupplier clockNanos;
    private final Map<TabletId, Verification> verifications = new HashMap<>();

    /** One pass over the files of a replica. */
    public interface FileCheck {
        /** Blocks. Starts the repair of what is damaged. */
        FileVerdict run(TabletId tablet) throws IOException;
    }

    public ReplicaVerifier(FileCheck files) {
        this(files, Executors.newSingleThreadExecutor(new ContextThreads("replica-verifier")), System::nanoTime);
    }

    ReplicaVerifier(FileCheck files, ExecutorService thread, LongSupplier clockNanos) {
        this.files = files;
        this.thread = thread;
        this.clockNanos = clockNanos;
    }

    /** The result of a pass that began after the first question about this change. Does not block. */
    public synchronized FileVerdict verify(TabletId tablet, String change) {
        long nowNanos = clockNanos.getAsLong();
        Verification known = verifications.get(tablet);
        if (known == null || (!known.running && known.isOutdated(change, nowNanos))) {
            known = new Verification(tablet, change, nowNanos);
            verifications.put(tablet, known);
        }
        known.askedNanos = nowNanos;
        if (known.verdict != FileVerdict.WHOLE && !known.running && nowNanos - known.nextPassNanos >= 0) {
            known.running = true;
            thread.execute(known::pass);
        }
        return known.change.equals(change) ? known.report() : FileVerdict.PENDING;
    }

    /** Waits a moment, because the files of a checkpoint must be closed before the storage engine is. */
    @Override
    public void close() {
        thread.shutdownNow();
        MoreExecutors.shutdownAndAwaitTermination(thread, REPAIR_PAUSE);
    }

    /** Guarded by the verifier's lock. */
    private final class Verification {
        private final TabletId tablet;
        private final String change;
        private long askedNanos;
        private long nextPassNanos;
        private boolean running;
        private FileVerdict verdict = FileVerdict.PENDING;

        Verification(TabletId tablet, String change, long nowNanos) {
            this.tablet = tablet;
            this.change = change;
            this.nextPassNanos = nowNanos;
        }

        boolean isOutdated(String asked, long nowNanos) {
            return !change.equals(asked) || nowNanos - askedNanos > RESULT_KEPT.toNanos();
        }

        /** A pass asks for a new term once, however often the leaders ask. */
        FileVerdict report() {
            FileVerdict reported = verdict;
            if (verdict == FileVerdict.NEEDS_NEW_TERM) {
                verdict = FileVerdict.PENDING;
            }
            return reported;
        }

        void pass() {
            LOG.info("verifying a replica, because its tablet is about to lose another tablet={}", tablet);
            FileVerdict found = FileVerdict.PENDING;
            try {
                found = files.run(tablet);
            } catch (IOException | RuntimeException e) {
                LOG.warn("cannot verify a replica, will retry tablet={}: {}", tablet, e.toString());
            } finally {
                synchronized (ReplicaVerifier.this) {
                    verdict = found;
                    running = false;
                    nextPassNanos = clockNanos.getAsLong() + REPAIR_PAUSE.toNanos();
                }
            }
            if (found == FileVerdict.WHOLE) {
                LOG.info("verified a replica tablet={}", tablet);
            } else {
                LOG.warn("a replica is not whole, so its tablet keeps the others tablet={} verdict={}", tablet, found);
            }
        }
    }
}
