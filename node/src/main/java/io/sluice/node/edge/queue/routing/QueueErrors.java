package io.sluice.node.edge.queue.routing;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.message.MessageText;
import io.sluice.node.api.resource.BatchRules;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.RequestIdErrors;
import io.sluice.node.model.Limits;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.ResourceName;
import org.jspecify.annotations.Nullable;

/** Error texts about queues, in one place because clients and test suites compare them word by word. */
public final class QueueErrors {
    private QueueErrors() {}

    public static ApiError missingQueue() {
        return new ApiError(ErrorShape.QUEUE_DOES_NOT_EXIST, "The specified queue does not exist.");
    }

    public static ApiError missing(String parameter) {
        return new ApiError(ErrorShape.MISSING_PARAMETER, "The request must contain the parameter " + parameter + ".");
    }

    public static ApiError value(Object value, String parameter, String reason) {
        return invalid("Value " + value + " for parameter " + parameter + " is invalid. Reason: " + reason);
    }

    public static ApiError invalid(String text) {
        return new ApiError(ErrorShape.INVALID_PARAMETER_VALUE, text);
    }

    /** An operation or option that is not supported; retrying does not help. */
    static ApiError unsupported(String text) {
        return new ApiError(ErrorShape.UNSUPPORTED_OPERATION, text);
    }

    /** List values of message attributes, which AWS reserves for future use. */
    public static ApiError listValues() {
        return unsupported("Message attribute list values in SendMessage operation are not supported.");
    }

    /** A text that is not the ARN of a queue. */
    static ApiError arnFormat(String parameter) {
        return invalid("You must use this format to specify the " + parameter
                + ": arn:<partition>:<service>:<region>:<account-id>:<resource-id>");
    }

    /** The ARN of a queue that does not exist. */
    public static ApiError missingArn(String parameter) {
        return new ApiError(
                ErrorShape.RESOURCE_NOT_FOUND,
                "The resource that you specified for the " + parameter + " parameter doesn't exist.");
    }

    /** The source queue of a move is not the dead-letter queue of any other. */
    public static ApiError noDeadLetterQueue() {
        return invalid("Source queue must be configured as a Dead Letter Queue.");
    }

    public static ApiError taskHandle() {
        return invalid("Value for parameter TaskHandle is invalid.");
    }

    /** A move task that does not exist or is not running. */
    public static ApiError missingTask() {
        return new ApiError(ErrorShape.RESOURCE_NOT_FOUND, "Task does not exist.");
    }

    public static ApiError unknownAttribute(String name) {
        return attributeName("Unknown Attribute " + name + ".");
    }

    public static ApiError attributeName(String text) {
        return new ApiError(ErrorShape.INVALID_ATTRIBUTE_NAME, text);
    }

    public static ApiError attributeValue(String name) {
        return new ApiError(ErrorShape.INVALID_ATTRIBUTE_VALUE, "Invalid value for the parameter " + name + ".");
    }

    static ApiError queueName() {
        return invalid("Can only include alphanumeric characters, hyphens, or underscores. 1 to 80 in length");
    }

    static ApiError fifoName() {
        return invalid("The name of a FIFO queue can only include alphanumeric characters, hyphens, or underscores,"
                + " must end with .fifo suffix and be 1 to 80 in length");
    }

    /** FifoQueue cannot be changed after the queue was created. */
    public static ApiError queueType() {
        return new ApiError(
                ErrorShape.INVALID_ATTRIBUTE_VALUE,
                "Invalid value for the parameter FifoQueue. Reason: Modifying queue type is not supported.");
    }

    static ApiError throughputLimit() {
        return new ApiError(
                ErrorShape.INVALID_ATTRIBUTE_VALUE,
                "Invalid value for the parameter FifoThroughputLimit. Reason: perMessageGroupId is allowed only when"
                        + " DeduplicationScope is messageGroup.");
    }

    /** A parameter that this type of queue does not accept. */
    public static ApiError notForThisType(Object value, String parameter) {
        return value(value, parameter, "The request include parameter that is not valid for this queue type.");
    }

    /** A group operation on a standard queue. */
    public static ApiError noGroups() {
        return unsupported("Message groups are those of FIFO queues, and this is a standard queue.");
    }

    /** A FIFO message without a deduplication id while ContentBasedDeduplication is off. */
    public static ApiError deduplication() {
        return invalid("The queue should either have ContentBasedDeduplication enabled or MessageDeduplicationId"
                + " provided explicitly");
    }

    public static ApiError deduplicationOnStandard() {
        return invalid("The request include parameter MessageDeduplicationId which is not valid for this queue type");
    }

    /** A batch entry without a group id on a FIFO queue. The error code differs from that for a single message. */
    public static ApiError groupInBatch() {
        return invalid(missing("MessageGroupId").text());
    }

    /** A receipt handle whose lease has ended. */
    public static ApiError receiptExpired(String handle) {
        return value(handle, "ReceiptHandle", "The receipt handle has expired.");
    }

    /** In a session: a receipt handle that no longer leases its message. */
    public static ApiError leaseLost(String handle) {
        return value(handle, "ReceiptHandle", "The lease is lost; others may have received the message since.");
    }

    /** A session whose client has sent no heartbeat for this many seconds. */
    public static ApiError silence(int seconds) {
        return new ApiError(
                ErrorShape.REQUEST_TIMEOUT,
                "The session has ended: its client has said nothing for " + seconds + " seconds.");
    }

    private static ApiError deletedRecently() {
        return new ApiError(
                ErrorShape.QUEUE_DELETED_RECENTLY,
                "You must wait 60 seconds after deleting a queue before you can create another with the same name.");
    }

    private static ApiError stillBeingDeleted(ResourceName queue) {
        return new ApiError(
                ErrorShape.SERVICE_UNAVAILABLE, "Queue " + queue.name() + " is still being deleted. Try again.");
    }

    public static ApiError tooManyTags(ResourceName queue) {
        return invalid("Too many tags added for queue " + queue.name() + ".");
    }

    public static ApiError tagKey() {
        return invalid("Tag keys must be between 1 and 128 characters in length.");
    }

    /** SetQueueAttributes or CreateQueue with a policy that exceeds a limit. */
    public static ApiError policyOverLimit(int count, String what, int most) {
        return new ApiError(
                ErrorShape.OVER_LIMIT, count + " " + what + " the submitted policy, max allowed is " + most);
    }

    /** SetQueueAttributes or CreateQueue with a policy that has too many bytes. */
    public static ApiError policyTooLong() {
        return new ApiError(ErrorShape.OVER_LIMIT, "Submitted policy is over max allowed size.");
    }

    /** AddPermission would make the policy exceed a limit. */
    public static ApiError overLimit(int count, String what, int most) {
        return new ApiError(
                ErrorShape.OVER_LIMIT, count + " " + what + " were found, maximum allowed is " + most + ".");
    }

    /** Why a leader rejects a browse or search call. */
    private static ApiError looking(Reply.Rejected rejected, ResourceName queue) {
        String leader = "The node that leads queue " + queue.name();
        return rejected.code() == RejectionCode.EXPRESSION_INVALID
                ? expression(leader + " does not understand it.")
                : new ApiError(
                        ErrorShape.BROWSE_BUSY,
                        leader + " already looks through queues for " + rejected.detail()
                                + " calls: try again in a second.");
    }

    /** An invalid CEL expression. */
    public static ApiError expression(String reason) {
        return invalid("Value for parameter Expression is invalid. Reason: " + reason);
    }

    /** A receipt handle that does not belong to this queue. */
    public static ApiError receiptHandle(String handle) {
        return new ApiError(
                ErrorShape.RECEIPT_HANDLE_IS_INVALID,
                "The input receipt handle \"" + handle + "\" is not a valid receipt handle.");
    }

    /** A message body with characters that XML 1.0 does not allow. */
    public static ApiError characters() {
        return new ApiError(ErrorShape.INVALID_MESSAGE_CONTENTS, illegalCharacters());
    }

    /** The error for a text other than a body with such characters; null if it has none. */
    public static @Nullable ApiError illegal(String text) {
        return MessageText.isLegal(text) ? null : invalid(illegalCharacters());
    }

    private static String illegalCharacters() {
        return "Invalid characters found. Valid unicode characters are"
                + " #x9 | #xA | #xD | #x20 to #xD7FF | #xE000 to #xFFFD | #x10000 to #x10FFFF";
    }

    /** A message that is sent by itself and exceeds its queue's limit. */
    public static ApiError tooLong(String limitBytes) {
        return invalid(
                "One or more parameters are invalid. Reason: Message must be shorter than " + limitBytes + " bytes.");
    }

    /** A batch entry that exceeds its queue's limit. */
    public static ApiError entryTooLong(String limitBytes) {
        return invalid("One or more parameters cannot be validated. Reason: Message must be shorter than " + limitBytes
                + " bytes.");
    }

    /** A visibility timeout that would end more than 12 hours after the receive. */
    public static ApiError hiddenTooLong(long seconds) {
        return value(
                seconds,
                "VisibilityTimeout",
                "Total VisibilityTimeout for the message is beyond the limit [43200 seconds]");
    }

    /** A receipt handle whose message no longer exists. */
    public static ApiError messageGone(String handle) {
        return value(
                handle, "ReceiptHandle", "Message does not exist or is not available for visibility timeout change.");
    }

    /** AWS documents the limit but no error for it, so this is one that the caller may retry. */
    private static ApiError tooManyMoves(String limit) {
        return new ApiError(
                ErrorShape.REQUEST_THROTTLED,
                "At most " + limit + " message move tasks may be active in an account at a time.");
    }

    private static ApiError noDeadLetters(ResourceName queue) {
        return invalid("Queue " + queue.name() + " has no dead-letter queue: set RedrivePolicy first, or discard.");
    }

    /** The default error for a rejection by the catalog or a queue. */
    public static ApiError rejected(Reply.Rejected rejected, ResourceName queue) {
        String detail = rejected.detail();
        return switch (rejected.code()) {
            case RESOURCE_MISSING -> missingQueue();
            case ATTRIBUTES_DIFFER ->
                new ApiError(
                        ErrorShape.QUEUE_NAME_EXISTS,
                        "A queue already exists with the same name and a different value for attribute " + detail);
            case DELETED_RECENTLY -> deletedRecently();
            case NAME_HELD -> stillBeingDeleted(queue);
            case PURGE_IN_PROGRESS ->
                new ApiError(
                        ErrorShape.PURGE_QUEUE_IN_PROGRESS,
                        "Only one PurgeQueue operation on " + queue.name() + " is allowed every 60 seconds.");
            case IN_FLIGHT_LIMIT -> tooManyInFlight(detail, queue);
            case MESSAGE_TOO_LONG -> tooLong(detail);
            case MESSAGE_GONE -> messageGone(detail);
            case HIDDEN_TOO_LONG ->
                invalid("Value for parameter VisibilityTimeout is invalid. Reason: Total"
                        + " VisibilityTimeout for the message is beyond the limit [43200 seconds]");
            case ATTRIBUTE_INVALID -> attributeInvalid(detail);
            case MOVE_UNDER_WAY ->
                invalid("There is already a task running. Only one active task is allowed for a source queue arn at"
                        + " a given time.");
            case MOVE_MISSING -> missingTask();
            case NOT_FIFO -> noGroups();
            case TOO_MANY_MOVES -> tooManyMoves(detail);
            case NO_PRIORITIES -> noPriorities();
            case TOO_MANY_PARKED -> tooManyParked(detail, queue);
            case GROUP_MISSING -> missingGroup(detail, queue);
            case NOT_FIRST_OF_GROUP -> notFirstOfGroup(detail);
            case FIRST_OF_GROUP_NOT_STUCK -> firstOfGroupNotStuck(detail);
            case NO_DEAD_LETTERS -> noDeadLetters(queue);
            case TOO_MANY -> new ApiError(ErrorShape.OVER_LIMIT, "The cluster has no room for more queues.");
            case LIMIT_REACHED, BYTES_QUOTA_REACHED, RESOURCES_QUOTA_REACHED ->
                new ApiError(ErrorShape.OVER_LIMIT, detail);
            case TOO_MANY_TAGS -> tooManyTags(queue);
            case POLICY_CHANGED ->
                new ApiError(
                        ErrorShape.REQUEST_THROTTLED,
                        "Request is throttled: the policy of queue " + queue.name() + " is being changed by others.");
            // Not expected here: only a failed edit leaves the policy unchanged, and its own error is returned instead.
            case POLICY_UNCHANGED -> invalid("The policy of queue " + queue.name() + " is so already.");
            case NOT_READY -> new ApiError(ErrorShape.SERVICE_UNAVAILABLE, "No tablet is ready to take a queue yet.");
            case RECEIPT_EXPIRED -> receiptExpired(detail);
            case NOT_IN_FLIGHT ->
                new ApiError(ErrorShape.MESSAGE_NOT_INFLIGHT, "The specified message isn't in flight.");
            case GROUP_REQUIRED -> missing("MessageGroupId");
            case LEASE_LOST -> leaseLost(detail);
            case EARLIER_MESSAGE_FAILED -> invalid(BatchRules.EARLIER_ENTRY_FAILED);
            case SCHEDULE_EXISTS, SCHEDULE_MISSING, SCHEDULES_FULL, SCHEDULED_TOO_FAR -> scheduling(rejected, queue);
            case DEDUPLICATION_REQUIRED -> deduplication();
            case BROWSE_BUSY, EXPRESSION_INVALID -> looking(rejected, queue);
            case REQUEST_ID_REUSED, REQUEST_ID_EXPIRED, REQUEST_IDS_FULL ->
                RequestIdErrors.of(rejected.code()).orElseThrow();
            case KEY_REUSED, KEYS_FULL, QUEUE_FULL, LIFETIME_TOO_LONG -> sending(rejected, queue);
            default -> throw new IllegalStateException("not a rejection of queues: " + rejected);
        };
    }

    public static ApiError notFirstOfGroup(String group) {
        return invalid("Nothing was skipped: that message is not the first of message group " + group
                + ". It may have left meanwhile.");
    }

    public static ApiError firstOfGroupNotStuck(String group) {
        return invalid("Nothing was skipped: the first message of message group " + group + " has not failed yet, or"
                + " a consumer is working on it. To skip it anyway, name its id, which 'sluice group list' shows.");
    }

    public static ApiError missingGroup(String group, ResourceName queue) {
        return new ApiError(
                ErrorShape.RESOURCE_NOT_FOUND,
                "Message group " + group + " of queue " + queue.name() + " has no message that is not delayed.");
    }

    /** A short poll of a standard queue that has reached its limit of messages in flight. */
    private static ApiError tooManyInFlight(String most, ResourceName queue) {
        return new ApiError(
                ErrorShape.OVER_LIMIT,
                "Too many messages of queue " + queue.name() + " are in flight: " + most + ", the most that its "
                        + Limits.IN_FLIGHT_ATTRIBUTE + " allows.");
    }

    private static ApiError tooManyParked(String most, ResourceName queue) {
        return new ApiError(
                ErrorShape.OVER_LIMIT,
                "Queue " + queue.name() + " has " + most + " parked message groups: resume some first.");
    }

    /** A priority on a queue that does not support them. */
    public static ApiError noPriorities() {
        return invalid("The request include parameter Priority which is not valid for this queue: it needs a standard"
                + " queue whose attribute MessagePriorities is true");
    }

    private static ApiError scheduling(Reply.Rejected rejected, ResourceName queue) {
        if (rejected.code() == RejectionCode.SCHEDULE_EXISTS) {
            return value(
                    rejected.detail(),
                    "ScheduleId",
                    "The queue has a schedule of this id: cancel or reschedule that one.");
        }
        if (rejected.code() == RejectionCode.SCHEDULE_MISSING) {
            return new ApiError(
                    ErrorShape.RESOURCE_NOT_FOUND,
                    "Queue " + queue.name() + " has no schedule " + rejected.detail()
                            + ": it has sent for the last time, was cancelled, or never was.");
        }
        return rejected.code() == RejectionCode.SCHEDULES_FULL
                ? new ApiError(
                        ErrorShape.OVER_LIMIT,
                        "Queue " + queue.name() + " has " + Limits.SCHEDULES_MAX
                                + " schedules, and no queue may have more: cancel some, or use another queue.")
                : invalid("A schedule may be at most 100 years ahead.");
    }

    /** Attributes that only the queue can check, because they depend on others. */
    private static ApiError attributeInvalid(String name) {
        if (name.equals(QueueAttribute.FIFO_THROUGHPUT_LIMIT.awsName())) {
            return throughputLimit();
        }
        return name.equals(QueueAttribute.FIFO_QUEUE.awsName()) ? queueType() : attributeValue(name);
    }

    /** Why a queue rejects a send with such options. */
    private static ApiError sending(Reply.Rejected rejected, ResourceName queue) {
        if (rejected.code() == RejectionCode.QUEUE_FULL) {
            return new ApiError(
                    ErrorShape.OVER_LIMIT,
                    "Queue " + queue.name() + " is full: it has reached its " + rejected.detail()
                            + ". Sends resume when messages are deleted, or schedules cancelled.");
        }
        if (rejected.code() == RejectionCode.KEY_REUSED) {
            return new ApiError(
                    ErrorShape.IDEMPOTENT_PARAMETER_MISMATCH,
                    "Queue " + queue.name() + " remembers the idempotency key " + rejected.detail()
                            + " with another content: what is sent under one key must be the same.");
        }
        return rejected.code() == RejectionCode.KEYS_FULL
                ? new ApiError(
                        ErrorShape.OVER_LIMIT,
                        "Queue " + queue.name() + " remembers " + rejected.detail()
                                + " idempotency keys, and no queue may remember more: use shorter windows, or another"
                                + " queue.")
                : invalid("Value for parameter TimeToLiveSeconds is invalid. Reason: The queue keeps no"
                        + " message longer than " + rejected.detail() + " seconds, its MessageRetentionPeriod.");
    }
}
