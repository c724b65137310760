package io.sluice.node.edge.resource;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Checks the form of an access policy. */
public final class PolicySyntax {
    private static final Set<String> VERSIONS = Set.of("2008-10-17", "2012-10-17");

    private PolicySyntax() {}

    public static boolean isValid(JsonNode policy) {
        return isVersion(policy.path("Version")) && areStatements(listed(policy.path("Statement")));
    }

    private static boolean isVersion(JsonNode version) {
        return version.isMissingNode() || VERSIONS.contains(version.asText());
    }

    private static boolean areStatements(List<JsonNode> statements) {
        Set<String> labels = new HashSet<>();
        for (JsonNode statement : statements) {
            JsonNode label = statement.path("Sid");
            boolean labelled = label.isMissingNode() || (label.isTextual() && labels.add(label.asText()));
            if (!labelled || !isStatement(statement)) {
                return false;
            }
        }
        return !statements.isEmpty();
    }

    private static boolean isStatement(JsonNode statement) {
        String effect = statement.path("Effect").asText();
        return statement.isObject()
                && (effect.equals("Allow") || effect.equals("Deny"))
                && isEither(statement, "Principal", "NotPrincipal", PolicySyntax::isPrincipal)
                && isEither(statement, "Action", "NotAction", PolicySyntax::areTexts)
                && (statement.path("Condition").isMissingNode()
                        || statement.path("Condition").isObject());
    }

    /** Whether the statement has exactly one of two members, and that is valid. */
    private static boolean isEither(JsonNode statement, String one, String other, Predicate<JsonNode> inOrder) {
        return statement.has(one) != statement.has(other)
                && inOrder.test(statement.has(one) ? statement.path(one) : statement.path(other));
    }

    /** Whether the value is {@code "*"} or an object with lists of principals by type. */
    private static boolean isPrincipal(JsonNode principal) {
        if (!principal.isObject()) {
            return principal.isTextual() && principal.asText().equals("*");
        }
        boolean texts = !principal.isEmpty();
        for (JsonNode kind : principal) {
            texts &= areTexts(kind);
        }
        return texts;
    }

    /** Whether the value is a non-empty string or a non-empty list of them. */
    private static boolean areTexts(JsonNode node) {
        List<JsonNode> texts = listed(node);
        return !texts.isEmpty()
                && texts.stream()
                        .allMatch(one -> one.isTextual() && !one.asText().isEmpty());
    }

    /** The elements of an array, or a single value as a list. */
    public static List<JsonNode> listed(JsonNode node) {
        if (node.isArray()) {
            List<JsonNode> elements = new ArrayList<>();
            node.forEach(elements::add);
            return elements;
        }
        return node.isMissingNode() ? List.of() : List.of(node);
    }
}
