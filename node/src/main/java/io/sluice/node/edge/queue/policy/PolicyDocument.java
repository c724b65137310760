package io.sluice.node.edge.queue.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.node.edge.call.Validated;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.resource.CanonicalPolicy;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Adds statements to the policy of a queue, and removes them. */
final class PolicyDocument {
    private static final String SID = "Sid";

    private PolicyDocument() {}

    /** Adds a statement to the policy. */
    static Validated<String> granted(String policy, Grant grant, String queueArn) {
        ObjectNode document = policy.isEmpty() ? empty(queueArn) : CanonicalPolicy.read(policy);
        ArrayNode statements = statements(document);
        if (position(statements, grant.label()) >= 0) {
            return Validated.bad(QueueErrors.value(grant.label(), "Label", "Already exists."));
        }
        if (statements.size() == QueueDocuments.STATEMENTS_MAX) {
            return Validated.bad(
                    QueueErrors.overLimit(statements.size() + 1, "Statements", QueueDocuments.STATEMENTS_MAX));
        }
        statements.add(statement(grant, queueArn));
        int principals = QueueDocuments.principals(statements);
        if (principals > QueueDocuments.PRINCIPALS_MAX) {
            return Validated.bad(QueueErrors.overLimit(principals, "Principals", QueueDocuments.PRINCIPALS_MAX));
        }
        String written = document.toString();
        int bytes = written.getBytes(StandardCharsets.UTF_8).length;
        return bytes > QueueDocuments.POLICY_BYTES_MAX
                ? Validated.bad(QueueErrors.overLimit(bytes, "bytes of policy", QueueDocuments.POLICY_BYTES_MAX))
                : Validated.good(written);
    }

    /** Removes a statement; the result is empty if it was the last one. */
    static Validated<String> revoked(String policy, String label) {
        ObjectNode document = policy.isEmpty() ? JsonNodeFactory.instance.objectNode() : CanonicalPolicy.read(policy);
        ArrayNode statements = statements(document);
        int position = position(statements, label);
        if (position < 0) {
            return Validated.bad(QueueErrors.value(label, "Label", "can't find label."));
        }
        statements.remove(position);
        return Validated.good(statements.isEmpty() ? "" : document.toString());
    }

    private static ObjectNode empty(String queueArn) {
        return JsonNodeFactory.instance
                .objectNode()
                .put(CanonicalPolicy.VERSION, CanonicalPolicy.VERSION_DEFAULT)
                .put("Id", queueArn + "/SQSDefaultPolicy");
    }

    /**
     * The policy's statements as an array within the document. A single statement without an array is moved into a new
     * one.
     */
    private static ArrayNode statements(ObjectNode document) {
        JsonNode statements = document.path(CanonicalPolicy.STATEMENT);
        if (statements instanceof ArrayNode list) {
            return list;
        }
        ArrayNode list = document.putArray(CanonicalPolicy.STATEMENT);
        return statements.isObject() ? list.add(statements) : list;
    }

    private static int position(ArrayNode statements, String label) {
        for (int i = 0; i < statements.size(); i++) {
            if (statements.get(i).path(SID).asText().equals(label)) {
                return i;
            }
        }
        return -1;
    }

    private static ObjectNode statement(Grant grant, String queueArn) {
        ObjectNode statement =
                JsonNodeFactory.instance.objectNode().put(SID, grant.label()).put("Effect", "Allow");
        List<String> principals =
                grant.accounts().stream().map(CanonicalPolicy::root).toList();
        statement.putObject("Principal").set("AWS", oneOrMore(principals));
        statement.set(
                "Action",
                oneOrMore(
                        grant.actions().stream().map(action -> "SQS:" + action).toList()));
        return statement.put("Resource", queueArn);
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
