package io.sluice.node.edge.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.node.api.resource.CanonicalPolicy;
import java.util.List;

/** The statements that AddPermission and RemovePermission edit. */
public final class PolicyStatements {
    private static final String SID = "Sid";

    private PolicyStatements() {}

    /** A statement that allows accounts some actions, which get a prefix such as {@code SQS:}. */
    public static ObjectNode allow(
            String label, List<String> accounts, String prefix, List<String> actions, String arn) {
        ObjectNode statement =
                JsonNodeFactory.instance.objectNode().put(SID, label).put("Effect", "Allow");
        statement
                .putObject("Principal")
                .set(
                        "AWS",
                        oneOrMore(accounts.stream().map(CanonicalPolicy::root).toList()));
        statement.set(
                "Action",
                oneOrMore(actions.stream().map(action -> prefix + action).toList()));
        return statement.put("Resource", arn);
    }

    /**
     * The policy's statements as an array within the document. A single statement without an array is moved into a new
     * one.
     */
    public static ArrayNode statements(ObjectNode document) {
        JsonNode statements = document.path(CanonicalPolicy.STATEMENT);
        if (statements instanceof ArrayNode list) {
            return list;
        }
        ArrayNode list = document.putArray(CanonicalPolicy.STATEMENT);
        return statements.isObject() ? list.add(statements) : list;
    }

    public static int position(ArrayNode statements, String label) {
        for (int i = 0; i < statements.size(); i++) {
            if (statements.get(i).path(SID).asText().equals(label)) {
                return i;
            }
        }
        return -1;
    }
    /** A single text becomes a string, several become an array. */
    private static JsonNode oneOrMore(List<String> texts) {
        if (texts.size() == 1) {
            return JsonNodeFactory.instance.textNode(texts.get(0));
        }
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        texts.forEach(list::add);
        return list;
    }
}
