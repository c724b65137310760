package io.sluice.node.api.message;

/**
 * Sequence numbers of FIFO queues as users see them: 20 decimal digits, as on AWS. They increase within each queue, and
 * therefore within each group, when compared as numbers or as strings.
 */
final class SequenceNumbers {
    private static final int DIGITS = 20;

    /** More than a resource can use up in the time of an epoch. */
    private static final long NUMBERS_PER_EPOCH = 10_000_000_000L;

    private SequenceNumbers() {}

    static String of(long epoch, long sequence) {
        String digits = Long.toUnsignedString(epoch * NUMBERS_PER_EPOCH + sequence);
        return "0".repeat(DIGITS - digits.length()) + digits;
    }
}
