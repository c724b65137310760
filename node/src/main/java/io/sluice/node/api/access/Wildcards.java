package io.sluice.node.api.access;

/**
 * Wildcard patterns as in AWS policies: {@code *} matches any number of characters, including none, and {@code ?}
 * exactly one. Patterns are not translated to regular expressions, so user input cannot inject one.
 */
public final class Wildcards {
    private Wildcards() {}

    /** Worst-case time is the product of both lengths. */
    public static boolean match(String pattern, String text) {
        return match(pattern, text, false);
    }

    /** The same for a pattern in which a backslash makes the next character a plain one. */
    static boolean matchEscaped(String pattern, String text) {
        return match(pattern, text, true);
    }

    private static boolean match(String pattern, String text, boolean escapes) {
        int at = 0;
        int in = 0;
        int star = -1;
        int resume = 0;
        while (at < text.length()) {
            int plain = escapes && in + 1 < pattern.length() && pattern.charAt(in) == '\\' ? in + 1 : in;
            if (in < pattern.length() && pattern.charAt(in) == '*') {
                star = in++;
                resume = at;
            } else if (in < pattern.length()
                    && (pattern.charAt(in) == '?' || pattern.charAt(plain) == text.charAt(at))) {
                in = plain + 1;
                at++;
            } else if (star >= 0) {
                // Backtrack: let the last star match one more character. Earlier stars never need to change.
                in = star + 1;
                at = ++resume;
            } else {
                return false;
            }
        }
        while (in < pattern.length() && pattern.charAt(in) == '*') {
            in++;
        }
        return in == pattern.length();
    }
}
