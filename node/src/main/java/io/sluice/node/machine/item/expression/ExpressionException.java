package io.sluice.node.machine.item.expression;

import io.sluice.node.model.Limits;

/** An expression is malformed, or does not fit the item. The message is for the caller. */
public final class ExpressionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ExpressionException(String message) {
        super(message, null, false, false);
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new ExpressionException(message);
        }
    }

    static void requireType(boolean fits) {
        require(fits, "An operand in the update expression has an incorrect data type");
    }

    static void requireSize(long bytes) {
        require(
                bytes <= Limits.ITEM_BYTES_MAX,
                "Item size has exceeded the maximum allowed size of " + Limits.ITEM_BYTES_MAX + " bytes");
    }
}
