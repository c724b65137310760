package io.sluice.node.edge.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A condition of a policy statement. It holds if the request's value matches one of the given values, or for a negated
 * operator if it matches none.
 *
 * @param operator the operator's name without {@code IfExists}, {@code ForAnyValue:} and {@code ForAllValues:}
 * @param ifExists whether the condition also holds if the request has no value for the key
 */
record Condition(String operator, boolean ifExists, String key, List<String> values) {
    private static final String IF_EXISTS = "IfExists";
    private static final String ANY = "ForAnyValue:";
    private static final String ALL = "ForAllValues:";
    private static final String NULL = "Null";

    Condition {
        values = List.copyOf(values);
    }

    /** All conditions of a statement; all of them must hold. */
    static List<Condition> all(JsonNode conditions) {
        List<Condition> all = new ArrayList<>();
        conditions
                .properties()
                .forEach(operator -> operator.getValue()
                        .properties()
                        .forEach(key ->
                                all.add(of(operator.getKey(), key.getKey(), PolicyValues.texts(key.getValue())))));
        return all;
    }

    private static Condition of(String written, String key, List<String> values) {
        // A request has at most one value per key, so ForAnyValue and ForAllValues differ only if there is none.
        boolean all = written.startsWith(ALL);
        String bare = all ? written.substring(ALL.length()) : written;
        bare = bare.startsWith(ANY) ? bare.substring(ANY.length()) : bare;
        boolean ifExists = bare.endsWith(IF_EXISTS);
        bare = ifExists ? bare.substring(0, bare.length() - IF_EXISTS.length()) : bare;
        return new Condition(bare, ifExists || all, key, values);
    }

    /**
     * Whether the condition holds for a request.
     *
     * @param otherwise the result if the operator is unknown or a value is malformed
     */
    boolean holds(RequestContext call, boolean otherwise) {
        Optional<String> value = call.value(key);
        if (operator.equals(NULL)) {
            return values.stream().anyMatch(wanted -> Boolean.parseBoolean(wanted) == value.isEmpty());
        }
        Optional<ConditionOperator> comparison = ConditionOperator.named(operator);
        if (comparison.isEmpty()) {
            return otherwise;
        }
        if (value.isEmpty()) {
            return ifExists || comparison.get().negated();
        }
        boolean any = false;
        for (String wanted : values) {
            Optional<Boolean> fits = comparison.get().kind().fits(value.get(), wanted);
            if (fits.isEmpty()) {
                return otherwise;
            }
            any |= fits.get();
        }
        return any != comparison.get().negated();
    }
}
