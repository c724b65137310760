package io.sluice.node.model;

/** Kind of a resource. The number is stored on disk and must never change. */
public enum ResourceKind {
    /** A queue as in Amazon SQS. */
    QUEUE(1, "sqs"),
    /** A topic as in Amazon SNS. */
    TOPIC(2, "sns"),
    /** A stream as in Amazon Kinesis Data Streams. */
    STREAM(3, "kinesis"),
    /** A hidden topic for each account, which holds its devices and sends its direct messages. */
    TOPIC_ACCOUNT(4, "sns"),
    /** A table of items. It has an ARN, but no row in the catalog. */
    ITEMS(5, "dynamodb");

    private final int number;
    private final String service;

    ResourceKind(int number, String service) {
        this.service = service;
        this.number = number;
    }

    /** The name of the AWS service in ARNs and in the actions of policies. */
    public String service() {
        return service;
    }

    public int number() {
        return number;
    }

    /** Lowest format version that knows this kind. */
    public int formatMin() {
        return this == QUEUE ? Format.FIRST : Format.THIRD;
    }

    /** Whether a resource may have rows on every tablet, the catalog included. */
    public boolean spansTablets() {
        return this == STREAM;
    }

    /** What stands before the name in an ARN. */
    public String arnPrefix() {
        return switch (this) {
            case STREAM -> "stream/";
            case ITEMS -> "table/";
            case QUEUE, TOPIC, TOPIC_ACCOUNT -> "";
        };
    }

    public static ResourceKind of(int number) {
        for (ResourceKind kind : values()) {
            if (kind.number == number) {
                return kind;
            }
        }
        throw new IllegalArgumentException("no resource kind has the number " + number);
    }
}
