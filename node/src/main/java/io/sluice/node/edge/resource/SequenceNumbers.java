package io.sluice.node.edge.resource;

/**
 * Sequence numbers of FIFO queues as users see them: 20 decimal digits, as on AWS. They increase within each queue, and
 * therefore within each group, when compared as numbers or as strings.
 */
public final class SequenceNumbers {
    private static final int DIGITS = 20;

    private SequenceNumbers() {}

    public static String of(long sequence) {
        String digits = Long.toUnsignedString(sequence);
        return "0".repeat(DIGITS - digits.length()) + digits;
    }
}
