package io.sluice.client.cli.support;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes durations on the command line. */
public final class Spans {
    private static final Pattern SPAN = Pattern.compile("([0-9]{1,9})(s|m|h|d)");

    private Spans() {}

    /** An age for people, in one unit; a dash for none. */
    public static String rounded(Duration age) {
        if (age.isZero()) {
            return "-";
        }
        if (age.toHours() < 2) {
            return age.toMinutes() < 2 ? age.toSeconds() + " s" : age.toMinutes() + " min";
        }
        return age.toDays() < 2 ? age.toHours() + " h" : age.toDays() + " d";
    }

    /**
     * Parses a duration such as {@code 90s}.
     *
     * @throws IllegalArgumentException when the text is not a duration
     */
    public static Duration parse(String text) {
        Matcher match = SPAN.matcher(text);
        if (!match.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a duration such as 90s, 15m, 12h or 400d");
        }
        long count = Long.parseLong(match.group(1));
        return switch (match.group(2)) {
            case "s" -> Duration.ofSeconds(count);
            case "m" -> Duration.ofMinutes(count);
            case "h" -> Duration.ofHours(count);
            default -> Duration.ofDays(count);
        };
    }
}
