package io.sluice.node.api.resource;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Checks the form of an access policy. */
public final class PolicySyntax {
    private static final Set<String> VERSIONS = Set.of("2008-10-17", "2012-10-17");

    private PolicySyntax() {}

    public static boolean isValid(JsonNode policy) {
        return problem(policy).isEmpty();
    }

    public static Optional<String> problem(JsonNode policy) {
        return problem(policy, true);
    }

    /** SQS accepts a statement without a principal, which applies to nobody. */
    public static Optional<String> problem(JsonNode policy, boolean needsPrincipal) {
        if (!isVersion(policy.path("Version"))) {
            return Optional.of("Version must be 2012-10-17 or 2008-10-17");
        }
        List<JsonNode> statements = listed(policy.path("Statement"));
        Set<String> labels = new HashSet<>();
        for (int i = 0; i < statements.size(); i++) {
            Optional<String> lacking = lacking(statements.get(i), labels, needsPrincipal);
            if (lacking.isPresent()) {
                return Optional.of("statement " + (i + 1) + " needs " + lacking.get());
            }
        }
        return statements.isEmpty() ? Optional.of("it must be a JSON object with a Statement") : Optional.empty();
    }

    private static boolean isVersion(JsonNode version) {
        return version.isMissingNode() || VERSIONS.contains(version.asText());
    }

    private static Optional<String> lacking(JsonNode statement, Set<String> labels, boolean needsPrincipal) {
        JsonNode label = statement.path("Sid");
        if (!label.isMissingNode() && !(label.isTextual() && labels.add(label.asText()))) {
            return Optional.of("a Sid that is a text, and that no other statement has");
        }
        if (!statement.path("Effect").asText().matches("Allow|Deny")) {
            return Optional.of("the Effect Allow or Deny");
        }
        if ((needsPrincipal || statement.has("Principal") || statement.has("NotPrincipal"))
                && !isEither(statement, "Principal", "NotPrincipal", PolicySyntax::isPrincipal)) {
            return Optional.of("either Principal or NotPrincipal, as \"*\" or {\"AWS\": ...}");
        }
        if (!isEither(statement, "Action", "NotAction", PolicySyntax::areTexts)) {
            return Optional.of("either Action or NotAction, as a text or a list of texts");
        }
        return !statement.has("Condition") || statement.path("Condition").isObject()
                ? Optional.empty()
                : Optional.of("an object as its Condition");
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
