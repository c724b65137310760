package io.sluice.node.api.filter;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A text in which {@code *} stands for any characters, as the parts between the stars. It never backtracks. */
record WildcardPattern(List<String> parts) implements Predicate<String> {
    private static final int STARS_MAX = 3;
    private static final int POINTS_PER_STAR = 3;

    static WildcardPattern parse(String pattern) {
        List<String> parts = new ArrayList<>();
        StringBuilder part = new StringBuilder();
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            if (c == '*') {
                parts.add(part.toString());
                part.setLength(0);
            } else if (c != '\\') {
                part.append(c);
            } else if (pattern.startsWith("*", i + 1) || pattern.startsWith("\\", i + 1)) {
                part.append(pattern.charAt(++i));
            } else {
                throw InvalidFilterException.of("Invalid escape character at pos " + i);
            }
        }
        if (parts.size() > STARS_MAX) {
            throw new InvalidFilterException("Wildcard complexity too high: pattern exceeds maximum allowed wildcards");
        }
        parts.add(part.toString());
        return new WildcardPattern(parts);
    }

    int points() {
        int stars = parts.size() - 1;
        return stars <= 1 ? stars : stars * POINTS_PER_STAR;
    }

    @Override
    public boolean test(String text) {
        String first = parts.get(0);
        if (parts.size() == 1) {
            return text.equals(first);
        }
        int position = first.length();
        for (String part : parts.subList(1, parts.size() - 1)) {
            int found = text.indexOf(part, position);
            if (found < 0) {
                return false;
            }
            position = found + part.length();
        }
        String last = parts.get(parts.size() - 1);
        return text.startsWith(first) && text.endsWith(last) && position + last.length() <= text.length();
    }
}
