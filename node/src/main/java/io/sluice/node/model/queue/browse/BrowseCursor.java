package io.sluice.node.model.queue.browse;

import io.sluice.codegen.Proto;

/**
 * Position of a browse: the next sequence in each of the queue's three sequence ranges. A message keeps its sequence
 * for as long as it stays in the queue, and new messages are appended to their range. So a browse returns no message
 * twice and misses none that stays.
 *
 * @param immediate next sequence among messages that were visible when sent, from 1
 * @param transferred next sequence among messages that came from other queues, from 1
 * @param individual next sequence among messages that were sent with a delay, from 1
 */
public record BrowseCursor(
        @Proto("prompt") long immediate,
        @Proto("arrived") long transferred,
        @Proto("late") long individual) {
    public static final BrowseCursor START = new BrowseCursor(1, 1, 1);

    /** After every message, including future ones. */
    public static final BrowseCursor END = new BrowseCursor(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    /** True if no message before {@code end} is left to read. */
    public boolean reaches(BrowseCursor end) {
        return immediate >= end.immediate && transferred >= end.transferred && individual >= end.individual;
    }

    /** The earlier of two positions, in each sequence space. */
    public BrowseCursor atMost(BrowseCursor other) {
        return new BrowseCursor(
                Math.min(immediate, other.immediate),
                Math.min(transferred, other.transferred),
                Math.min(individual, other.individual));
    }
}
