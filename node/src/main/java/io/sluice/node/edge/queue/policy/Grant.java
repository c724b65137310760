package io.sluice.node.edge.queue.policy;

import io.sluice.api.v1.AddPermissionRequest;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.Validated;
import io.sluice.node.edge.queue.routing.QueueErrors;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The validated parameters of AddPermission.
 *
 * @param label id of the policy statement
 * @param accounts distinct account ids of 12 digits
 * @param actions distinct AWS operation names, or {@code *}
 */
record Grant(String label, List<String> accounts, List<String> actions) {
    /** SQS takes blanks and more than 80 characters too, against its own error text. */
    private static final Pattern LABEL = Pattern.compile("[\\w -]{1," + QueueDocuments.POLICY_BYTES_MAX + "}");

    private static final int ACTIONS_MAX = QueueDocuments.ACTIONS_MAX;
    private static final Set<String> SHAREABLE = Set.of(
            "*",
            "ChangeMessageVisibility",
            "DeleteMessage",
            "GetQueueAttributes",
            "GetQueueUrl",
            "ListDeadLetterSourceQueues",
            "PurgeQueue",
            "ReceiveMessage",
            "SendMessage");
    private static final Set<String> OWNERS = Set.of(
            "AddPermission",
            "CancelMessageMoveTask",
            "CreateQueue",
            "DeleteQueue",
            "ListMessageMoveTasks",
            "ListQueueTags",
            "ListQueues",
            "RemovePermission",
            "SetQueueAttributes",
            "StartMessageMoveTask",
            "TagQueue",
            "UntagQueue");

    Grant {
        accounts = List.copyOf(accounts);
        actions = List.copyOf(actions);
    }

    static Validated<Grant> of(AddPermissionRequest request) {
        List<String> actions = request.getActionsList();
        ApiError error = firstProblem(actions, request.getAwsAccountIdsList());
        if (error != null) {
            return Validated.bad(error);
        }
        return label(request.getLabel())
                .then(label -> Validated.good(new Grant(
                        label,
                        request.getAwsAccountIdsList().stream().distinct().toList(),
                        actions.stream().distinct().toList())));
    }

    /** Validates the id of a policy statement. */
    static Validated<String> label(String label) {
        if (label.isEmpty()) {
            return Validated.bad(QueueErrors.missing("Label"));
        }
        return LABEL.matcher(label).matches()
                ? Validated.good(label)
                : Validated.bad(QueueErrors.invalid(
                        "Label can only include alphanumeric characters, hyphens, or underscores. 1 to 80 in length"));
    }

    private static @Nullable ApiError firstProblem(List<String> actions, List<String> accounts) {
        if (actions.isEmpty()) {
            return QueueErrors.missing("Actions");
        }
        if (accounts.isEmpty()) {
            return principals(accounts);
        }
        if (actions.size() > ACTIONS_MAX) {
            return QueueErrors.overLimit(actions.size(), "Actions", ACTIONS_MAX);
        }
        for (String action : actions) {
            if (!SHAREABLE.contains(action)) {
                return QueueErrors.value(
                        "SQS:" + action,
                        "ActionName",
                        OWNERS.contains(action)
                                ? "Only the queue owner is allowed to invoke this action."
                                : "Please refer to the appropriate WSDL for a list of valid actions.");
            }
        }
        return accounts.stream().allMatch(account -> account.matches("[0-9]{12}")) ? null : principals(accounts);
    }

    private static ApiError principals(List<String> accounts) {
        return QueueErrors.value(accounts, "PrincipalId", "Unable to verify.");
    }
}
