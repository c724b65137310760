package io.sluice.node.app;

import io.sluice.node.raft.RaftHost;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halts the process when continuing could do harm: a log write failed, a replica broke an invariant, or an Error was
 * thrown. Nothing is closed, because closing writes; acknowledged data is on disk, and the supervisor restarts the
 * node. Thread-safe; only the first call takes effect.
 */
final class Fatal {
    private static final Logger LOG = LoggerFactory.getLogger(Fatal.class);

    private final Consumer<String> lastLine;
    private final IntConsumer halt;
    private final AtomicBoolean done = new AtomicBoolean();
    private volatile boolean stopping;

    /**
     * @param lastLine flushes the log and prints the single line that gives the reason, in bounded time
     * @param halt ends the process with an exit code; returns only in tests
     */
    Fatal(Consumer<String> lastLine, IntConsumer halt) {
        this.lastLine = lastLine;
        this.halt = halt;
    }

    /**
     * Reports a broken invariant and ends the process. Lower layers receive this method as a callback. During an
     * orderly shutdown it only logs, when components are expected to find others closed.
     */
    void broken(String claim, Throwable cause) {
        if (stopping) {
            LOG.atWarn().setCause(cause).addKeyValue("claim", claim).log("error during shutdown");
            return;
        }
        if (!done.compareAndSet(false, true)) {
            return;
        }
        int code = ExitCode.BROKEN.code();
        try {
            LOG.atError().setCause(cause).addKeyValue("claim", claim).log("fatal error, the process exits");
        } finally {
            // Also if logging has failed, which must not hide the reason.
            haltWith(code, "sluice-node: fatal: " + claim + ": " + cause + " (exit " + code + ")");
        }
    }

    private void haltWith(int code, String line) {
        try {
            lastLine.accept(line);
        } finally {
            halt.accept(code);
        }
    }

    /** Lets only this object end the process, also for uncaught exceptions. */
    void install() {
        RaftHost.preventExits();
        Thread.setDefaultUncaughtExceptionHandler(this::uncaught);
    }

    /** Marks the start of an orderly shutdown; from then on failures are only logged. */
    void expectStop() {
        stopping = true;
    }

    /**
     * Handler for uncaught exceptions of all threads. An Error leaves unknown state behind and ends the process; an
     * exception has only ended one library thread and is logged.
     */
    void uncaught(Thread thread, Throwable thrown) {
        if (thrown instanceof Error) {
            broken("thread " + thread.getName() + " died", thrown);
        } else {
            LOG.atError()
                    .setCause(thrown)
                    .addKeyValue("thread", thread.getName())
                    .log("uncaught exception");
        }
    }
}
