package io.sluice.client.cli.support;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations on the command line. */
public final class Spans {
    private static final Pattern SPAN = Pattern.compile("([0-9]{1,9})(s|m|h|d)");

    private Spans() {}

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
