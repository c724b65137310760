package io.sluice.node.api.filter;

import java.util.List;
import java.util.function.Predicate;

/**
 * The rules of one key of a policy; one of them must hold.
 *
 * @param depth nesting of the key in the policy, from 1
 */
record FieldCondition(List<String> path, int depth, List<Predicate<Field>> rules) {
    boolean holds(Field field) {
        return rules.stream().anyMatch(rule -> rule.test(field));
    }
}
