package io.sluice.node.leader.queue;

import java.util.concurrent.atomic.AtomicInteger;

/** Limits the number of long polls that wait on a node, because each keeps its call in the heap. Thread-safe. */
final class LongPollLimit {
    /** At about a kilobyte each, less than a tenth of a heap of 640 MB. */
    static final int MAX = 50_000;

    private final int max;
    private final AtomicInteger taken = new AtomicInteger();

    LongPollLimit(int max) {
        this.max = max;
    }

    /** Whether no further poll may wait. Concurrent callers can exceed the limit slightly. */
    boolean areTaken() {
        return taken.get() >= max;
    }

    /** Adds to the number of waiting polls; negative to subtract. */
    void changed(int by) {
        taken.addAndGet(by);
    }

    int waiting() {
        return taken.get();
    }

    int max() {
        return max;
    }
}
