package io.sluice.node.api.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the parts of one policy share while it is parsed. It notes the first part that Sluice cannot evaluate. */
final class PolicyParser {
    private static final int QUOTED_CHARS_MAX = 200;

    private final boolean variables;
    private Optional<String> problem = Optional.empty();
    private boolean readsTags;

    PolicyParser(String version) {
        this.variables = version.equals("2012-10-17");
    }

    /** In the older version of the grammar, a variable is plain text. */
    boolean hasVariables() {
        return variables;
    }

    Optional<String> problem() {
        return problem;
    }

    boolean readsTags() {
        return readsTags;
    }

    /** Notes a part that cannot be evaluated, and returns nothing. */
    <T> Optional<T> unknown(String kind, String written) {
        if (problem.isEmpty()) {
            problem = Optional.of(kind + " " + Ascii.truncate(written, QUOTED_CHARS_MAX, "..."));
        }
        return Optional.empty();
    }

    Optional<ConditionKey> key(String written) {
        Optional<ConditionKey> key = ConditionKey.named(written);
        readsTags |= key.filter(ConditionKey::isResourceTag).isPresent();
        return key;
    }

    /** Whether an object has no other members than these. */
    boolean hasOnly(JsonNode object, Set<String> names, String kind) {
        Optional<String> other = object.propertyStream()
                .map(member -> member.getKey())
                .filter(name -> !names.contains(name))
                .findFirst();
        other.ifPresent(name -> unknown(kind, name));
        return other.isEmpty();
    }

    /** The texts of a member that is one plain value or a list of at least one; empty if it is neither. */
    Optional<List<String>> texts(JsonNode member, String name) {
        List<String> texts = new ArrayList<>();
        for (JsonNode one : member.isArray() ? member : List.of(member)) {
            if (!one.isValueNode() || one.isNull()) {
                return unknown("the value of", name);
            }
            texts.add(one.asText());
        }
        return texts.isEmpty() ? unknown("the empty list of", name) : Optional.of(texts);
    }
}
