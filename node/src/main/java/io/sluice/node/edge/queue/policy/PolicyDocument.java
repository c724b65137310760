package io.sluice.node.edge.queue.policy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.CanonicalPolicy;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.resource.PolicyStatements;
import java.nio.charset.StandardCharsets;

/** Adds statements to the policy of a queue, and removes them. */
final class PolicyDocument {

    private PolicyDocument() {}

    /** Adds a statement to the policy. */
    static Validated<String> granted(String policy, Grant grant, String queueArn) {
        ObjectNode document = policy.isEmpty() ? empty(queueArn) : CanonicalPolicy.read(policy);
        ArrayNode statements = PolicyStatements.statements(document);
        if (PolicyStatements.position(statements, grant.label()) >= 0) {
            return Validated.bad(QueueErrors.value(grant.label(), "Label", "Already exists."));
        }
        if (statements.size() == QueueDocuments.STATEMENTS_MAX) {
            return Validated.bad(
                    QueueErrors.overLimit(statements.size() + 1, "Statements", QueueDocuments.STATEMENTS_MAX));
        }
        statements.add(PolicyStatements.allow(grant.label(), grant.accounts(), "SQS:", grant.actions(), queueArn));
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
        ArrayNode statements = PolicyStatements.statements(document);
        int position = PolicyStatements.position(statements, label);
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
}
