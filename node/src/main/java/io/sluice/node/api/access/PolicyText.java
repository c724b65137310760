package io.sluice.node.api.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A resource or a condition's value, in which variables such as <code>${aws:username}</code> stand for values of the
 * request.
 *
 * @param pieces the texts before, between and after the variables
 * @param pattern whether the result is for {@link Wildcards#matchEscaped}. Only the policy's own text has wildcards.
 */
record PolicyText(List<String> pieces, List<Variable> variables, boolean pattern) {
    private static final String START = "${";
    private static final Pattern VARIABLE =
            Pattern.compile("\\$\\{(?:(?<sign>[*?$])|\\s*+(?<key>[^{},']++)(?:,\\s*+'(?<fallback>[^']*+)'\\s*+)?)}");

    PolicyText {
        pieces = List.copyOf(pieces);
        variables = List.copyOf(variables);
    }

    /** @param fallback stands in if the request lacks the key */
    record Variable(ConditionKey key, Optional<String> fallback) {}

    /** Empty if it has a variable that cannot be replaced; the parser then knows why. */
    static Optional<PolicyText> parse(String written, boolean pattern, PolicyParser parser) {
        List<String> pieces = new ArrayList<>();
        List<Variable> variables = new ArrayList<>();
        StringBuilder piece = new StringBuilder();
        Matcher found = VARIABLE.matcher(written);
        int from = 0;
        int start = parser.hasVariables() ? written.indexOf(START) : -1;
        while (start >= 0) {
            piece.append(own(written.substring(from, start), pattern));
            if (!found.region(start, written.length()).lookingAt()) {
                return parser.unknown("the variable in", written);
            }
            if (found.group("sign") != null) {
                piece.append(literal(found.group("sign"), pattern));
            } else {
                Optional<ConditionKey> key = parser.key(found.group("key").strip());
                if (key.isEmpty() || key.get().isMultivalued()) {
                    return parser.unknown("the variable", found.group());
                }
                variables.add(new Variable(key.get(), Optional.ofNullable(found.group("fallback"))));
                pieces.add(piece.toString());
                piece.setLength(0);
            }
            from = found.end();
            start = written.indexOf(START, from);
        }
        pieces.add(piece.append(own(written.substring(from), pattern)).toString());
        return Optional.of(new PolicyText(pieces, variables, pattern));
    }

    /** Empty if a variable has no single value; such a text matches nothing. */
    Optional<String> in(RequestContext call, Map<String, List<String>> tags) {
        if (variables.isEmpty()) {
            return Optional.of(pieces.getFirst());
        }
        StringBuilder text = new StringBuilder(pieces.getFirst());
        for (int i = 0; i < variables.size(); i++) {
            Variable variable = variables.get(i);
            List<String> values = variable.key().values(call, tags);
            Optional<String> value = values.size() == 1
                    ? Optional.of(values.getFirst())
                    : variable.fallback().filter(any -> values.isEmpty());
            if (value.isEmpty()) {
                return value;
            }
            text.append(literal(value.get(), pattern)).append(pieces.get(i + 1));
        }
        return Optional.of(text.toString());
    }

    private static String own(String text, boolean pattern) {
        return pattern ? text.replace("\\", "\\\\") : text;
    }

    private static String literal(String text, boolean pattern) {
        return pattern ? own(text, true).replace("*", "\\*").replace("?", "\\?") : text;
    }
}
