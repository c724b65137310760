package io.sluice.node.app.config;

import io.sluice.node.api.access.Scope;
import java.util.List;

/**
 * What the holders of matching client certificates may do without a queue policy.
 *
 * @param name pattern for the certificate's common name, with {@code *} and {@code ?}
 * @param allow actions, as for an access key
 * @param on queue ARNs, as for an access key
 */
public record ClientScopeSettings(String name, List<String> allow, List<String> on) implements Section {
    private static final String PATTERN = "[!-~]{1," + Scope.PATTERN_CHARS_MAX + "}";

    public ClientScopeSettings {
        RangeCheck.text(
                "name",
                name,
                "[A-Za-z0-9+=.@_*?-]{1,64}",
                "a common name that is valid in an ARN; * and ? are wildcards");
        patterns("allow", allow);
        patterns("on", on);
        allow = List.copyOf(allow);
        on = List.copyOf(on);
    }

    private static void patterns(String key, List<String> patterns) {
        RangeCheck.range(key, patterns.size(), 0, Scope.PATTERNS_MAX);
        patterns.forEach(pattern -> RangeCheck.text(
                key, pattern, PATTERN, "1 to " + Scope.PATTERN_CHARS_MAX + " characters without spaces"));
    }
}
