package io.sluice.node.api.access;

import java.util.List;
import java.util.Locale;

/**
 * The permissions of an identity: the given actions on the given resources. Both must match; an empty list allows
 * nothing.
 *
 * @param actions action patterns as on AWS, {@code sqs:SendMessage} or {@code sqs:*}, case-insensitive; cluster
 *     administration has the prefix {@code sluice:}
 * @param resources ARN patterns with {@code *} and {@code ?}
 */
public record Scope(List<String> actions, List<String> resources) {
    /** Maximum number of patterns in each list. */
    public static final int PATTERNS_MAX = 50;

    /** Maximum length of a pattern. */
    public static final int PATTERN_CHARS_MAX = 512;

    public static final Scope EVERYTHING = new Scope(List.of("*"), List.of("*"));

    public Scope {
        // Action names are case-insensitive, so they are compared in lower case.
        actions =
                actions.stream().map(action -> action.toLowerCase(Locale.ROOT)).toList();
        resources = List.copyOf(resources);
    }

    /** True if it allows cluster administration and nothing else, as the scope of the root key does. */
    public boolean administersOnly() {
        return !actions.isEmpty() && actions.stream().allMatch(action -> action.startsWith("sluice:"));
    }

    /** Only those patterns that name administration, unlike {@code *}. */
    public Scope namedAdministration() {
        return new Scope(
                actions.stream().filter(action -> action.startsWith("sluice:")).toList(), resources);
    }

    public boolean allows(Action action, String arn) {
        return matches(actions, action.comparable()) && matches(resources, arn);
    }

    private static boolean matches(List<String> patterns, String text) {
        for (String pattern : patterns) {
            if (Wildcards.match(pattern, text)) {
                return true;
            }
        }
        return false;
    }
}
