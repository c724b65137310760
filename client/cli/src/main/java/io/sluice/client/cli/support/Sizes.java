package io.sluice.client.cli.support;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes numbers of bytes. As in a node's settings, each unit is 1,024 times the one before. */
public final class Sizes {
    private static final String UNITS = "KMGTP";
    private static final Pattern SIZE =
            Pattern.compile("([0-9]{1,30}(\\.[0-9]{1,30})?) ?(?:([" + UNITS + "])I?)?B?", Pattern.CASE_INSENSITIVE);

    private Sizes() {}

    /**
     * Parses a size such as {@code 4096}, {@code 200G}, {@code 1.5TB} or {@code 512 MiB}. Rounds up to whole bytes.
     *
     * @throws IllegalArgumentException when the text is not a size
     */
    public static long parse(String text) {
        Matcher match = SIZE.matcher(text);
        if (!match.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a size such as 4096, 500M, 200G or 1.5T");
        }
        String unit = match.group(3);
        if (unit == null && match.group(2) != null) {
            throw new IllegalArgumentException("'" + text + "' has a fraction, but no unit such as M or G");
        }
        int power = unit == null ? 0 : 1 + UNITS.indexOf(unit.toUpperCase(Locale.ROOT));
        BigDecimal bytes = new BigDecimal(match.group(1)).multiply(BigDecimal.valueOf(1L << (10 * power)));
        try {
            return bytes.setScale(0, RoundingMode.UP).longValueExact();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("'" + text + "' is too large", e);
        }
    }

    /** For people, with three or four digits: {@code 1.5 GiB}. */
    public static String rounded(long bytes) {
        int power = 0;
        while (power < UNITS.length() && Math.abs(bytes) >> (10 * (power + 1)) > 0) {
            power++;
        }
        BigDecimal value = BigDecimal.valueOf(bytes).divide(BigDecimal.valueOf(1L << (10 * power)));
        int digits = Math.max(3, value.precision() - value.scale());
        return value.round(new MathContext(digits)).stripTrailingZeros().toPlainString()
                + (power == 0 ? " B" : " " + UNITS.charAt(power - 1) + "iB");
    }

    /** In the largest unit that {@link #parse} reads back as the same number: {@code 1536M}. */
    public static String exact(long bytes) {
        int power = bytes == 0 ? 0 : Math.min(UNITS.length(), Long.numberOfTrailingZeros(bytes) / 10);
        return (bytes >> (10 * power)) + (power == 0 ? "" : UNITS.substring(power - 1, power));
    }
}
