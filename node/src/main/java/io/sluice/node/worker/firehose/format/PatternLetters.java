package io.sluice.node.worker.firehose.format;

import com.google.common.base.CharMatcher;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The letters of a pattern for times, without what it has in quotes. */
final class PatternLetters {
    private static final Pattern PART = Pattern.compile("'[^']*'|([A-Za-z])\\1*");

    private final String pattern;

    /** One for each field. */
    private final String letters;

    PatternLetters(String pattern) {
        this.pattern = pattern;
        this.letters = PART.matcher(pattern)
                .results()
                .filter(part -> part.group(1) != null)
                .map(part -> part.group(1))
                .collect(Collectors.joining());
    }

    boolean hasAny(String some) {
        return CharMatcher.anyOf(some).matchesAnyOf(letters);
    }

    /**
     * Whether the fields make one time in Joda-Time. It invents missing ones and lets the last of two win, and so would
     * misread a slip such as YYYY-MM-DD, yyyy-mm-dd or HH:MM:SS.
     */
    boolean areConsistent() {
        boolean hasYear = hasAny("x") ? hasAny("w") && !hasAny("yYMdD") : hasAny("yY") && !hasAny("w");
        return hasYear
                && letters.chars().distinct().count() == letters.length()
                && implies("d", "M")
                && implies("m", "HhKk")
                && implies("s", "m")
                && implies("S", "s")
                && !(hasAny("D") && hasAny("Md"))
                && !(hasAny("a") && hasAny("Hk"));
    }

    private boolean implies(String given, String needed) {
        return !hasAny(given) || hasAny(needed);
    }

    /** The pattern with an offset such as +0100 in place of the name of a zone. */
    String withOffsetForName() {
        return PART.matcher(pattern)
                .replaceAll(part -> "z".equals(part.group(1)) ? "Z" : Matcher.quoteReplacement(part.group()));
    }
}
