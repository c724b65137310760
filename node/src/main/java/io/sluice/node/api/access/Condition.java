package io.sluice.node.api.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A condition of a policy statement. */
sealed interface Condition {
    /**
     * Whether the condition holds for a request.
     *
     * @param tags those of the resource, by their condition keys
     * @param otherwise the result if that cannot be told
     */
    boolean holds(RequestContext call, Map<String, List<String>> tags, boolean otherwise);

    /** All conditions of a statement; all of them must hold. */
    static List<Condition> all(JsonNode conditions, PolicyParser parser) {
        List<Condition> all = new ArrayList<>();
        for (Map.Entry<String, JsonNode> operator : conditions.properties()) {
            if (!operator.getValue().isObject()) {
                all.add(parser.<Condition>unknown("the value of", operator.getKey())
                        .orElse(new Unknown()));
            }
            for (Map.Entry<String, JsonNode> key : operator.getValue().properties()) {
                all.add(of(operator.getKey(), key.getKey(), key.getValue(), parser)
                        .orElse(new Unknown()));
            }
        }
        return all;
    }

    private static Optional<Condition> of(String operator, String name, JsonNode values, PolicyParser parser) {
        return parser.key(name)
                .or(() -> parser.unknown("the condition key", name))
                .flatMap(key -> parser.texts(values, name)
                        .flatMap(texts -> operator.equals("Null")
                                ? Absence.of(key, texts, parser)
                                : Comparison.of(operator, key, texts, parser)));
    }

    /** One that Sluice cannot evaluate. */
    record Unknown() implements Condition {
        @Override
        public boolean holds(RequestContext call, Map<String, List<String>> tags, boolean otherwise) {
            return otherwise;
        }
    }

    /** The operator {@code Null}: {@code true} asks for a request without the key, {@code false} for one with it. */
    record Absence(ConditionKey key, List<Boolean> wanted) implements Condition {
        static Optional<Condition> of(ConditionKey key, List<String> texts, PolicyParser parser) {
            return texts.stream().allMatch(ConditionOperator::isFlag)
                    ? Optional.of(new Absence(
                            key, texts.stream().map(Boolean::valueOf).toList()))
                    : parser.unknown("the operator Null with", texts.toString());
        }

        @Override
        public boolean holds(RequestContext call, Map<String, List<String>> tags, boolean otherwise) {
            return wanted.contains(key.values(call, tags).isEmpty());
        }
    }

    /**
     * A value of the request passes if it matches one of the wanted values, or for a negated operator if it matches
     * none.
     *
     * @param forAll whether all values of the request must pass, which they do if there is none; otherwise one must
     * @param ifExists whether the condition also holds if the request has no value for the key
     */
    record Comparison(
            ConditionOperator operator, boolean forAll, boolean ifExists, ConditionKey key, List<PolicyText> wanted)
            implements Condition {
        private static final String IF_EXISTS = "IfExists";
        private static final String ANY = "ForAnyValue:";
        private static final String ALL = "ForAllValues:";

        static Optional<Condition> of(String written, ConditionKey key, List<String> texts, PolicyParser parser) {
            String prefix = written.startsWith(ALL) ? ALL : written.startsWith(ANY) ? ANY : "";
            boolean ifExists = written.endsWith(IF_EXISTS);
            Optional<ConditionOperator> named = ConditionOperator.named(
                    written.substring(prefix.length(), written.length() - (ifExists ? IF_EXISTS.length() : 0)));
            if (named.isEmpty()) {
                return parser.unknown("the condition operator", written);
            }
            ConditionOperator operator = named.get();
            List<PolicyText> wanted = new ArrayList<>();
            for (String text : texts) {
                Optional<PolicyText> parsed = operator.type().takes(text)
                        ? PolicyText.parse(text, operator.type().hasWildcards(), parser)
                        : parser.unknown("the operator " + written + " with", text);
                if (parsed.isEmpty()) {
                    return Optional.empty();
                }
                wanted.add(parsed.get());
            }
            // Without a prefix, a negated operator is the opposite of the plain one.
            boolean forAll = prefix.isEmpty() ? operator.negated() : prefix.equals(ALL);
            return Optional.of(new Comparison(operator, forAll, ifExists, key, List.copyOf(wanted)));
        }

        @Override
        public boolean holds(RequestContext call, Map<String, List<String>> tags, boolean otherwise) {
            List<String> values = key.values(call, tags);
            for (String value : values) {
                if (passes(value, call, tags, otherwise) != forAll) {
                    return !forAll;
                }
            }
            return forAll || (ifExists && values.isEmpty());
        }

        private boolean passes(String value, RequestContext call, Map<String, List<String>> tags, boolean otherwise) {
            for (PolicyText one : wanted) {
                Optional<String> text = one.in(call, tags);
                Optional<Boolean> fits =
                        text.isEmpty() ? Optional.of(false) : operator.kind().fits(value, text.get());
                if (fits.isEmpty()) {
                    return otherwise;
                }
                if (fits.get()) {
                    return !operator.negated();
                }
            }
            return operator.negated();
        }
    }
}
