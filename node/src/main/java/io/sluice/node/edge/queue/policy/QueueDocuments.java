package io.sluice.node.edge.queue.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.resource.PolicySyntax;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.QueueAttribute;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates and normalizes the attributes that are JSON documents. */
public final class QueueDocuments {

    /** Maximum size of a policy in UTF-8 bytes. */
    static final int POLICY_BYTES_MAX = 8192;

    /** Maximum number of statements in a policy. */
    static final int STATEMENTS_MAX = 20;

    /** Maximum number of principals in all statements of a policy together. */
    static final int PRINCIPALS_MAX = 50;

    /** Maximum number of actions in a statement. */
    static final int ACTIONS_MAX = 7;

    private static final int CONDITIONS_MAX = 10;

    private static final int SOURCE_QUEUES_MAX = 10;
    private static final int ALLOW_BYTES_MAX = 8192;
    private static final String SOURCES = "sourceQueueArns";
    private static final Set<String> PERMISSIONS = Set.of("allowAll", "denyAll", "byQueue");

    private QueueDocuments() {}

    /**
     * The error for an invalid Policy; null if it is valid. Only its form and limits are checked, not what it allows.
     */
    public static @Nullable ApiError policy(String value) {
        if (bytes(value) > POLICY_BYTES_MAX) {
            return QueueErrors.policyTooLong();
        }
        JsonNode policy = parse(value, POLICY_BYTES_MAX);

        if (policy == null || PolicySyntax.problem(policy, false).isPresent()) {
            return QueueErrors.attributeValue(QueueAttribute.POLICY.awsName());
        }
        return tooMany(PolicySyntax.listed(policy.path("Statement")));
    }

    /** The error if the statements exceed a limit; null if they do not. */
    private static @Nullable ApiError tooMany(List<JsonNode> statements) {
        if (statements.size() > STATEMENTS_MAX) {
            return QueueErrors.policyOverLimit(statements.size(), "statements were found in", STATEMENTS_MAX);
        }
        int conditions = 0;
        for (JsonNode statement : statements) {
            int actions = PolicySyntax.listed(statement.path("Action")).size();
            if (actions > ACTIONS_MAX) {
                return QueueErrors.policyOverLimit(actions, "actions were found in a statement from", ACTIONS_MAX);
            }
            for (JsonNode operator : statement.path("Condition")) {
                conditions += operator.size();
            }
        }
        if (conditions > CONDITIONS_MAX) {
            return QueueErrors.policyOverLimit(conditions, "conditions were found in", CONDITIONS_MAX);
        }
        int principals = principals(statements);
        return principals > PRINCIPALS_MAX
                ? QueueErrors.policyOverLimit(principals, "principals were found in", PRINCIPALS_MAX)
                : null;
    }

    static int principals(Iterable<JsonNode> statements) {
        int count = 0;
        for (JsonNode statement : statements) {
            for (String name : List.of("Principal", "NotPrincipal")) {
                JsonNode principal = statement.path(name);
                count += principal.isTextual() ? 1 : 0;
                for (JsonNode kind : principal) {
                    count += PolicySyntax.listed(kind).size();
                }
            }
        }
        return count;
    }

    /** The error for an invalid RedriveAllowPolicy; null if it is valid. */
    public static @Nullable ApiError redriveAllowPolicy(String value) {
        String name = QueueAttribute.REDRIVE_ALLOW_POLICY.awsName();
        JsonNode policy = parse(value, ALLOW_BYTES_MAX);
        if (policy == null) {
            return QueueErrors.attributeValue(name);
        }
        String permission = policy.path("redrivePermission").asText();
        JsonNode sources = policy.path(SOURCES);
        if (!PERMISSIONS.contains(permission)) {
            return QueueErrors.value(
                    value,
                    name,
                    "Amazon SQS can't create the redrive allow policy. Specify a redrivePermission of"
                            + " allowAll, denyAll or byQueue.");
        }
        boolean byQueue = permission.equals("byQueue");
        boolean listed = sources.isArray() && sources.size() > 0 && sources.size() <= SOURCE_QUEUES_MAX;
        if (byQueue != listed || (!byQueue && !sources.isMissingNode() && !sources.isNull())) {
            return QueueErrors.value(
                    value,
                    name,
                    "Amazon SQS can't create the redrive allow policy. Specify 1 to 10 sourceQueueArns"
                            + " with byQueue, and none otherwise.");
        }
        return null;
    }

    /** Normalizes a validated RedriveAllowPolicy: removes a list of source queues that is null. */
    public static String redriveAllowPolicyCanonical(String value) {
        JsonNode policy = parse(value, ALLOW_BYTES_MAX);
        if (!(policy instanceof ObjectNode document)) {
            throw new IllegalStateException("a policy was checked and is no object");
        }
        if (document.path(SOURCES).isNull()) {
            document.remove(SOURCES);
        }
        return document.toString();
    }

    /** Whether a RedriveAllowPolicy lets this source queue use the dead-letter queue. An empty one allows all. */
    public static boolean allows(String value, String sourceArn) {
        if (value.isEmpty()) {
            return true;
        }
        JsonNode policy = parse(value, ALLOW_BYTES_MAX);
        return policy != null
                && switch (policy.path("redrivePermission").asText()) {
                    case "allowAll" -> true;
                    case "byQueue" -> lists(policy.path(SOURCES), sourceArn);
                    default -> false;
                };
    }

    private static boolean lists(JsonNode arns, String sourceArn) {
        for (JsonNode arn : arns) {
            if (arn.asText().equals(sourceArn)) {
                return true;
            }
        }
        return false;
    }

    /** Parses a JSON object; null if the text is not one or exceeds {@code bytesMax}. */
    public static @Nullable JsonNode parse(String value, int bytesMax) {
        return bytes(value) > bytesMax ? null : JsonObjects.parse(value).orElse(null);
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
