package io.sluice.node.edge.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** Reads the members of a policy that may be one text or a list. */
final class PolicyValues {
    private PolicyValues() {}

    /** Reads a JSON member that is either one string or an array of strings. */
    static List<String> texts(JsonNode member) {
        List<String> texts = new ArrayList<>();
        if (member.isArray()) {
            member.forEach(one -> texts.add(one.asText()));
        } else if (!member.isMissingNode() && !member.isNull()) {
            texts.add(member.asText());
        }
        return texts;
    }
}
