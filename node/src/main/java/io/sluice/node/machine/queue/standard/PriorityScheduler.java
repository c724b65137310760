package io.sluice.node.machine.queue.standard;

import io.sluice.node.model.Limits;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;

/**
 * Chooses which of the waiting priorities is served next, by weight: the higher ones get more, and the lowest gets
 * something (stride scheduling, Waldspurger and Weihl 1995). The weights of the ten priorities, 1, 3, 5 to 19, add up
 * to 100: when all wait, priority p gets 1 + 2p of a hundred messages.
 */
final class PriorityScheduler {
    /** Least common multiple of all weights, so that every stride is a whole number. */
    private static final long STRIDES = 232_792_560L / 16;

    private final long[] passes = new long[Limits.PRIORITY_MAX + 1];
    private long served;

    PriorityScheduler(List<Long> passes, long served) {
        for (int i = 0; i < passes.size(); i++) {
            this.passes[i] = passes.get(i);
        }
        this.served = served;
    }

    /** Messages out of a hundred that a priority gets when all wait. */
    static int weight(int priority) {
        return 1 + 2 * priority;
    }

    /** The priority to serve next; on a tie, the highest. */
    int next(SortedSet<Integer> waiting) {
        int next = waiting.last();
        for (int priority : waiting) {
            if (pass(priority) < pass(next)) {
                next = priority;
            }
        }
        return next;
    }

    /** Records a delivery; only for those made while several priorities wait. */
    void give(int priority) {
        served = pass(priority);
        passes[priority] = served + STRIDES / weight(priority);
    }

    /** A priority that had nothing to deliver for a while has saved up no credit. */
    private long pass(int priority) {
        return Math.max(served, passes[priority]);
    }

    long served() {
        return served;
    }

    /** The passes to store; empty when no priority was served yet. */
    List<Long> passes() {
        boolean unused = Arrays.stream(passes).allMatch(pass -> pass == 0);
        return unused ? List.of() : Arrays.stream(passes).boxed().toList();
    }
}
