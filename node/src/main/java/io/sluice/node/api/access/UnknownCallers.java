package io.sluice.node.api.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads statements for work that was stored without its creator. That creator was allowed once, so a part that asks who
 * calls, or from where, is taken to be in its favour.
 */
final class UnknownCallers {
    /** As a condition key or as a variable. */
    private static final Pattern OF_CALLER =
            Pattern.compile("(?i)aws:(PrincipalArn|PrincipalType|username|userid|SourceIp)");

    /** The ARN of a subscription's creator is known. No other such work can be of another account. */
    private static final Pattern NEVER_STORED = Pattern.compile("(?i)aws:(userid|SourceIp)");

    private UnknownCallers() {}

    /**
     * Empty for a denial from which the creator may be exempt.
     *
     * @param named whether the creator's ARN is known
     */
    static Optional<JsonNode> statement(JsonNode written, boolean named) {
        if (!written.path("Effect").asText().equals("Allow")) {
            boolean hasExceptions = (!named && written.has("NotPrincipal"))
                    || (named ? NEVER_STORED : OF_CALLER)
                            .matcher(written.path("Condition") + " " + written.path("NotResource"))
                            .find();
            return hasExceptions ? Optional.empty() : Optional.of(written);
        }
        JsonNode permission = written.deepCopy();
        for (JsonNode keys : permission.path("Condition")) {
            if (keys instanceof ObjectNode object) {
                object.properties()
                        .removeIf(key -> NEVER_STORED.matcher(key.getKey()).matches());
            }
        }
        return Optional.of(permission);
    }
}
