package io.sluice.node.api.message;

import java.math.BigDecimal;

/** Checks values of type Number: at most 38 digits, and either zero or a magnitude between 10^-128 and 10^126. */
public final class AttributeNumbers {
    public static final int DIGITS_MAX = 38;
    private static final int EXPONENT_MAX = 126;
    private static final int EXPONENT_MIN = -128;
    /** Longer than any number of 38 digits in the range, written without an exponent. */
    private static final int CHARS_MAX = 256;

    private AttributeNumbers() {}

    public static boolean isNumber(String text) {
        if (text.length() > CHARS_MAX) {
            return false;
        }
        BigDecimal number;
        try {
            number = new BigDecimal(text);
        } catch (NumberFormatException e) {
            // Not a number: the caller gets an error.
            return false;
        }
        if (number.signum() == 0) {
            return true;
        }
        BigDecimal shortest = number.stripTrailingZeros();
        long exponent = (long) shortest.precision() - shortest.scale() - 1;
        boolean within =
                exponent < EXPONENT_MAX || (exponent == EXPONENT_MAX && shortest.precision() == 1 && isOne(shortest));
        return shortest.precision() <= DIGITS_MAX && exponent >= EXPONENT_MIN && within;
    }

    private static boolean isOne(BigDecimal number) {
        return number.unscaledValue().abs().intValueExact() == 1;
    }
}
