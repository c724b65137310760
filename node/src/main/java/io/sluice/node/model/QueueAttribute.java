package io.sluice.node.model;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The attributes of queues with their names, types, ranges and defaults. */
public enum QueueAttribute {
    DELAY_SECONDS("DelaySeconds", number(0, 900, 0), Shown.ALWAYS),
    MAXIMUM_MESSAGE_SIZE("MaximumMessageSize", number(1024, 1_048_576, 1_048_576), Shown.ALWAYS),
    MESSAGE_RETENTION_PERIOD("MessageRetentionPeriod", number(60, 1_209_600, 345_600), Shown.ALWAYS),
    RECEIVE_MESSAGE_WAIT_TIME_SECONDS("ReceiveMessageWaitTimeSeconds", number(0, 20, 0), Shown.ALWAYS),
    VISIBILITY_TIMEOUT("VisibilityTimeout", number(0, 43_200, 30), Shown.ALWAYS),
    POLICY("Policy", Kind.TEXT),
    REDRIVE_POLICY("RedrivePolicy", Kind.TEXT),
    REDRIVE_ALLOW_POLICY("RedriveAllowPolicy", Kind.TEXT),
    KMS_MASTER_KEY_ID("KmsMasterKeyId", Kind.TEXT),
    KMS_DATA_KEY_REUSE_PERIOD_SECONDS(
            "KmsDataKeyReusePeriodSeconds", number(60, 86_400, 300), Shown.IF_CHANGED_OR_WITH_KEY),
    SQS_MANAGED_SSE_ENABLED("SqsManagedSseEnabled", choice(Kind.FLAG, "false", "true"), Shown.ALWAYS),
    /** Not in AWS: how long message traces are kept, in seconds. */
    TRACE_RETENTION_PERIOD("TraceRetentionPeriod", number(0, 1_209_600, 0), Shown.IF_SET),
    /** Not in AWS: whether messages that exceed their own time to live are moved to the dead-letter queue. */
    DEAD_LETTER_EXPIRED("DeadLetterExpired", choice(Kind.FLAG, "false", "true"), Shown.IF_SET),
    /** Not in AWS: how long an idempotency key is remembered by default, in seconds. */
    IDEMPOTENCY_WINDOW("IdempotencyWindow", number(1, 604_800, 86_400), Shown.IF_SET),
    /** Not in AWS, where the limit is fixed: maximum number of messages in flight. */
    IN_FLIGHT_LIMIT(Limits.IN_FLIGHT_ATTRIBUTE, number(1, Limits.IN_FLIGHT_MAX, Limits.IN_FLIGHT_MAX), Shown.IF_SET),
    /** Not in AWS: whether messages can have priorities. */
    MESSAGE_PRIORITIES("MessagePriorities", choice(Kind.FLAG, "false", "true"), Shown.IF_SET),
    /** Not in AWS: whether sends can ask for Sluice's own features through AWS's parameters. */
    EXTENSIONS("Extensions", choice(Kind.FLAG, "false", "true"), Shown.IF_SET),
    /** Not in AWS: from so many messages on, sends are refused; 0 for no limit. */
    MAXIMUM_MESSAGES("MaximumMessages", number(0, Limits.QUOTA_MAX, 0), Shown.IF_SET),
    /** Not in AWS: likewise, from so many bytes on. */
    MAXIMUM_BYTES("MaximumBytes", number(0, Limits.QUOTA_MAX, 0), Shown.IF_SET),
    /** Not in AWS: how long a failed message waits for its next delivery. */
    RETRY_POLICY("RetryPolicy", new Values(Kind.TEXT, 0, 0, List.of(), ""), Shown.IF_SET, Format.RETRY_POLICIES),
    /** Not in AWS: the queue is deleted when no consumer has used it for so many seconds; 0 for never. */
    EXPIRES_AFTER("ExpiresAfter", number(5, 31_536_000, 0), Shown.IF_SET, Format.QUEUE_EXPIRY),
    FIFO_QUEUE("FifoQueue", new Values(Kind.FIFO, 0, 0, List.of("true"), ""), Shown.IF_SET),
    CONTENT_BASED_DEDUPLICATION("ContentBasedDeduplication", choice(Kind.FIFO, "false", "true"), Shown.ALWAYS),
    DEDUPLICATION_SCOPE("DeduplicationScope", choice(Kind.FIFO, "queue", "messageGroup"), Shown.ALWAYS),
    FIFO_THROUGHPUT_LIMIT("FifoThroughputLimit", choice(Kind.FIFO, "perQueue", "perMessageGroupId"), Shown.ALWAYS),
    QUEUE_ARN("QueueArn", Kind.COMPUTED),
    /** Not in AWS, and not among All: differs between any two queues, also of two clusters. */
    QUEUE_ID("QueueId", Kind.COMPUTED),
    CREATED_TIMESTAMP("CreatedTimestamp", Kind.COMPUTED),
    LAST_MODIFIED_TIMESTAMP("LastModifiedTimestamp", Kind.COMPUTED),
    APPROXIMATE_NUMBER_OF_MESSAGES("ApproximateNumberOfMessages", Kind.COMPUTED),
    APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE("ApproximateNumberOfMessagesNotVisible", Kind.COMPUTED),
    APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED("ApproximateNumberOfMessagesDelayed", Kind.COMPUTED),
    /** Not in AWS: the size of all messages and schedules. */
    APPROXIMATE_NUMBER_OF_BYTES("ApproximateNumberOfBytes", Kind.COMPUTED),
    /** Not in AWS: those that this size leaves out, because they were sent before the cluster counted sizes. */
    APPROXIMATE_NUMBER_OF_MESSAGES_WITHOUT_SIZE("ApproximateNumberOfMessagesWithoutSize", Kind.COMPUTED);

    /** Requests all attributes. */
    public static final String ALL = "All";

    /** Only queues on streams have this attribute. A sweep then moves their dead letters, as a receive would. */
    public static final String SWEEPS_DEAD_LETTERS = "SweepsDeadLetters";

    private final String awsName;

    @SuppressWarnings("ImmutableEnumChecker") // its list is immutable
    private final Values values;

    private final Shown shown;
    private final int formatMin;

    QueueAttribute(String awsName, Kind kind) {
        this(awsName, new Values(kind, 0, 0, List.of(), ""), Shown.IF_SET);
    }

    QueueAttribute(String awsName, Values values, Shown shown) {
        this(awsName, values, shown, Format.LOWEST_SERVED);
    }

    QueueAttribute(String awsName, Values values, Shown shown, int formatMin) {
        this.awsName = awsName;
        this.values = values;
        this.shown = shown;
        this.formatMin = formatMin;
    }

    /** Determines how a value is validated. */
    public enum Kind {
        /** An integer within a range. */
        NUMBER,
        FLAG,
        /** A text or JSON document with its own rules; an empty one removes the attribute. */
        TEXT,
        /** Only for FIFO queues. */
        FIFO,
        /** Computed by the queue; cannot be set. */
        COMPUTED
    }

    /** When GetQueueAttributes returns the attribute. */
    private enum Shown {
        ALWAYS,
        IF_SET,
        IF_CHANGED_OR_WITH_KEY
    }

    private record Values(Kind kind, long least, long greatest, List<String> choices, String byDefault) {}

    private static Values number(long least, long greatest, long byDefault) {
        return new Values(Kind.NUMBER, least, greatest, List.of(), Long.toString(byDefault));
    }

    private static Values choice(Kind kind, String byDefault, String other) {
        return new Values(kind, 0, 0, List.of(byDefault, other), byDefault);
    }

    public static Optional<QueueAttribute> named(String name) {
        return Arrays.stream(values())
                .filter(attribute -> attribute.awsName.equals(name))
                .findFirst();
    }

    public String awsName() {
        return awsName;
    }

    /** From this format on, every node knows the attribute, so it can be set. */
    public int formatMin() {
        return formatMin;
    }

    public Kind kind() {
        return values.kind();
    }

    public boolean isOnlyForFifo() {
        return kind() == Kind.FIFO;
    }

    /** Whether this is a number whose range goes beyond that of an {@code int}. */
    public boolean isLarge() {
        return values.greatest() > Integer.MAX_VALUE;
    }

    /** Whether the number is within the attribute's range. */
    public boolean holds(long value) {
        return (value >= values.least() && value <= values.greatest()) || (this == EXPIRES_AFTER && value == 0);
    }

    /** Tells people which values it takes; empty for a text. */
    public String expectation() {
        return kind() == Kind.NUMBER
                ? "a whole number of " + unit() + " from " + values.least() + " to " + values.greatest()
                        + (this == EXPIRES_AFTER ? ", or 0 for never" : "")
                : String.join(" or ", values.choices());
    }

    private String unit() {
        return switch (this) {
            case MAXIMUM_MESSAGE_SIZE, MAXIMUM_BYTES -> "bytes";
            case IN_FLIGHT_LIMIT, MAXIMUM_MESSAGES -> "messages";
            default -> "seconds";
        };
    }

    /** Whether the text is one of the attribute's choices. */
    public boolean allows(String value) {
        return values.choices().contains(value);
    }

    /** The stored value or the default; empty if there is neither. */
    public String in(Map<String, String> stored) {
        return stored.getOrDefault(awsName, values.byDefault());
    }

    public long numberIn(Map<String, String> stored) {
        return Long.parseLong(in(stored));
    }

    public boolean isTrueIn(Map<String, String> stored) {
        return in(stored).equals("true");
    }

    /** The value that GetQueueAttributes returns; empty if it omits the attribute. */
    public String shownIn(Map<String, String> stored) {
        return switch (shown) {
            case ALWAYS -> in(stored);
            case IF_SET -> stored.getOrDefault(awsName, "");
            case IF_CHANGED_OR_WITH_KEY ->
                in(stored).equals(values.byDefault())
                                && KMS_MASTER_KEY_ID.in(stored).isEmpty()
                        ? ""
                        : in(stored);
        };
    }
}
