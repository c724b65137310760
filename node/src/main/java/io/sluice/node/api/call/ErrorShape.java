package io.sluice.node.api.call;

/**
 * Errors of the API, by the names of AWS's service model ({@code sqs-2012-11-05}). Each has two names: that of the
 * model, and the code of the older query protocol, which failed batch entries carry.
 */
public enum ErrorShape {
    /** The account has no queue of this name. */
    QUEUE_DOES_NOT_EXIST("QueueDoesNotExist", "AWS.SimpleQueueService.NonExistentQueue", true),
    /** A queue with this name exists and has other attributes. */
    QUEUE_NAME_EXISTS("QueueNameExists", "QueueAlreadyExists", true),
    /** The name cannot be reused yet after a deletion. */
    QUEUE_DELETED_RECENTLY("QueueDeletedRecently", "AWS.SimpleQueueService.QueueDeletedRecently", true),
    /** The queue was purged less than 60 seconds ago. */
    PURGE_QUEUE_IN_PROGRESS("PurgeQueueInProgress", "AWS.SimpleQueueService.PurgeQueueInProgress", true),
    /** The receipt handle does not belong to this queue. */
    RECEIPT_HANDLE_IS_INVALID("ReceiptHandleIsInvalid", "ReceiptHandleIsInvalid", true),
    /** The message is no longer hidden under this receipt handle. */
    MESSAGE_NOT_INFLIGHT("MessageNotInflight", "AWS.SimpleQueueService.MessageNotInflight", true),
    /** A limit is reached, such as that of messages in flight, or the cluster's state forbids a change. */
    OVER_LIMIT("OverLimit", "OverLimit", true),
    /** A parameter is invalid. */
    INVALID_PARAMETER_VALUE("InvalidParameterValue", "InvalidParameterValue", true),
    /** A required parameter is missing. */
    MISSING_PARAMETER("MissingParameter", "MissingParameter", true),
    /** The attribute does not exist, or cannot be combined with the others. */
    INVALID_ATTRIBUTE_NAME("InvalidAttributeName", "InvalidAttributeName", true),
    /** The value of a queue attribute is invalid. */
    INVALID_ATTRIBUTE_VALUE("InvalidAttributeValue", "InvalidAttributeValue", true),
    /** The message contains characters that are not allowed. */
    INVALID_MESSAGE_CONTENTS("InvalidMessageContents", "InvalidMessageContents", true),
    /** Two entries of a batch have the same id. */
    BATCH_ENTRY_IDS_NOT_DISTINCT("BatchEntryIdsNotDistinct", "AWS.SimpleQueueService.BatchEntryIdsNotDistinct", true),
    /** The messages of a batch are too large together. */
    BATCH_REQUEST_TOO_LONG("BatchRequestTooLong", "AWS.SimpleQueueService.BatchRequestTooLong", true),
    /** The batch has no entries. */
    EMPTY_BATCH_REQUEST("EmptyBatchRequest", "AWS.SimpleQueueService.EmptyBatchRequest", true),
    /** The id of an entry is not 1 to 80 letters, digits, hyphens and underscores. */
    INVALID_BATCH_ENTRY_ID("InvalidBatchEntryId", "AWS.SimpleQueueService.InvalidBatchEntryId", true),
    /** The batch has more entries than the protocol allows. */
    TOO_MANY_ENTRIES_IN_BATCH_REQUEST(
            "TooManyEntriesInBatchRequest", "AWS.SimpleQueueService.TooManyEntriesInBatchRequest", true),
    /** The operation or option is not supported. */
    UNSUPPORTED_OPERATION("UnsupportedOperation", "AWS.SimpleQueueService.UnsupportedOperation", true),
    /** A node, a tablet or another named resource does not exist. */
    RESOURCE_NOT_FOUND("ResourceNotFoundException", "ResourceNotFoundException", true),
    /** The caller is not allowed to do this. Not in AWS's model. */
    ACCESS_DENIED("AccessDeniedException", "AccessDenied", true),
    /** The call carries no credentials. Not in AWS's model. */
    MISSING_AUTHENTICATION_TOKEN("MissingAuthenticationTokenException", "MissingAuthenticationToken", true),
    /** The credentials are unknown or wrong. Not in AWS's model. */
    UNRECOGNIZED_CLIENT("UnrecognizedClientException", "InvalidClientTokenId", true),
    /** STS: an OIDC token is forged, or is not meant for this cluster. */
    INVALID_IDENTITY_TOKEN("InvalidIdentityTokenException", "InvalidIdentityToken", true),
    /** An OIDC token or a session has expired. */
    EXPIRED_TOKEN("ExpiredTokenException", "ExpiredToken", true),
    /** An idempotency key or a request id was reused with different content. Not an SQS error. */
    IDEMPOTENT_PARAMETER_MISMATCH("IdempotentParameterMismatch", "IdempotentParameterMismatch", true),
    /** The request was executed too long ago to repeat its response. Not an AWS error. */
    REQUEST_ID_EXPIRED("RequestIdExpired", "RequestIdExpired", true),
    /** A receive has found only messages that cannot be decrypted. Not an AWS error. */
    MESSAGE_UNREADABLE("MessageUnreadable", "MessageUnreadable", false),
    /** The call needs a search that goes on when it is repeated at the same node. Not an AWS error. */
    SEARCH_IN_PROGRESS("SearchInProgress", "SearchInProgress", false),
    /** A part of the signature is missing. Not in AWS's model. */
    INCOMPLETE_SIGNATURE("IncompleteSignatureException", "IncompleteSignature", true),
    /** The signature does not match. Not in AWS's model. */
    INVALID_SIGNATURE("InvalidSignatureException", "SignatureDoesNotMatch", true),
    /** A presigned request has expired. Not in AWS's model. */
    REQUEST_EXPIRED("RequestExpired", "RequestExpired", true),
    /** The limit of concurrent browse and search calls is reached. Not an AWS error. */
    BROWSE_BUSY("BrowseBusy", "BrowseBusy", false),
    /** Too many requests are waiting. Nothing was done; the caller may retry. */
    REQUEST_THROTTLED("RequestThrottled", "RequestThrottled", false),
    /** The disks are nearly full and the call would add data. Nothing was done. Not an SQS error. */
    INSUFFICIENT_STORAGE("InsufficientStorage", "InsufficientStorage", false),
    /** No leader could answer. The call may have taken effect; retry with the same request id. */
    SERVICE_UNAVAILABLE("ServiceUnavailable", "ServiceUnavailable", false),
    /** The call's deadline has passed. It may have taken effect; retry with the same request id. */
    REQUEST_TIMEOUT("RequestTimeout", "RequestTimeout", false),
    /** A bug in the node. */
    INTERNAL_FAILURE("InternalFailure", "InternalFailure", false),
    /** SNS: a parameter is invalid. */
    INVALID_PARAMETER("InvalidParameterException", "InvalidParameter", true),
    /** SNS: the topic or subscription does not exist. */
    NOT_FOUND("NotFoundException", "NotFound", true),
    /** SNS: the cluster has no room for another topic. */
    TOPIC_LIMIT_EXCEEDED("TopicLimitExceededException", "TopicLimitExceeded", true),
    /** SNS: the topic has too many subscriptions. */
    SUBSCRIPTION_LIMIT_EXCEEDED("SubscriptionLimitExceededException", "SubscriptionLimitExceeded", true),
    /** SNS: the topic has too many filter policies. */
    FILTER_POLICY_LIMIT_EXCEEDED("FilterPolicyLimitExceededException", "FilterPolicyLimitExceeded", true),
    /** SNS: the topic has too many tags. */
    TAG_LIMIT_EXCEEDED("TagLimitExceededException", "TagLimitExceeded", true),
    /** SNS and Kinesis: a field violates a constraint of the service model. */
    VALIDATION("ValidationException", "Validation", true),
    /** Kinesis: a parameter is invalid. */
    INVALID_ARGUMENT("InvalidArgumentException", "InvalidArgument", true),
    /** Kinesis: the stream exists already, or is being changed. */
    RESOURCE_IN_USE("ResourceInUseException", "ResourceInUse", true),
    /** Kinesis: too many streams, shards or tags. */
    LIMIT_EXCEEDED("LimitExceededException", "LimitExceeded", true),
    /** Kinesis: the shard iterator is older than five minutes. */
    EXPIRED_ITERATOR("ExpiredIteratorException", "ExpiredIterator", true),
    /** Kinesis: a shard's rate limit is exceeded. Retry after a pause. */
    THROUGHPUT_EXCEEDED("ProvisionedThroughputExceededException", "ProvisionedThroughputExceeded", true),
    /** Kinesis: a dry run would have succeeded. */
    DRY_RUN_OPERATION("DryRunOperationException", "DryRunOperation", true),
    /** Firehose: the version of a delivery stream is not the current one. */
    CONCURRENT_MODIFICATION("ConcurrentModificationException", "ConcurrentModification", true),
    /** SNS: the topic's state forbids the call, as when a topic with an archive is deleted. */
    INVALID_STATE("InvalidStateException", "InvalidState", true),
    /** SNS: the topic has too many running replays. */
    REPLAY_LIMIT_EXCEEDED("ReplayLimitExceededException", "ReplayLimitExceeded", true),
    /** SNS: the device's endpoint is disabled. */
    ENDPOINT_DISABLED("EndpointDisabledException", "EndpointDisabled", true),
    /** SNS: the platform application is disabled. */
    PLATFORM_APPLICATION_DISABLED("PlatformApplicationDisabledException", "PlatformApplicationDisabled", true),
    /** SNS: the one-time password of a phone number is wrong. */
    VERIFICATION("VerificationException", "Verification", true),
    /** DynamoDB: the condition of a write does not hold. */
    CONDITIONAL_CHECK_FAILED("ConditionalCheckFailedException", "ConditionalCheckFailed", true),
    /** DynamoDB: a part of a transaction has failed, and nothing was written. */
    TRANSACTION_CANCELED("TransactionCanceledException", "TransactionCanceled", true);

    private final String shapeName;
    private final String queryCode;
    private final boolean senderFault;

    ErrorShape(String shapeName, String queryCode, boolean senderFault) {
        this.shapeName = shapeName;
        this.queryCode = queryCode;
        this.senderFault = senderFault;
    }

    /** The name in the service model, sent in the trailer {@code sluice-error-code}. */
    public String shapeName() {
        return shapeName;
    }

    /** The code of the query protocol, sent in failed batch entries. */
    public String queryCode() {
        return queryCode;
    }

    /** Whether the caller is at fault. */
    public boolean senderFault() {
        return senderFault;
    }
}
