package io.sluice.node.model;

import java.util.Locale;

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
    ITEMS(5, "dynamodb"),
    /** As in Amazon Data Firehose. One that takes direct puts has a stream of this kind, which no listing shows. */
    DELIVERY_STREAM(6, "firehose"),
    /** A queue of Kinesis. Its references and its dead letters are two queues of this kind. */
    STREAM_QUEUE(7, "kinesis"),
    /** A channel of Kinesis. It stores no data. */
    CHANNEL(8, "kinesis");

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

    /** Whether a resource may have rows on every tablet, the catalog included. */
    public boolean spansTablets() {
        return this == STREAM || this == DELIVERY_STREAM;
    }

    /** What people call it. */
    public String noun() {
        return this == TOPIC_ACCOUNT
                ? "direct messages"
                : name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** What stands before the name in an ARN. */
    public String arnPrefix() {
        return switch (this) {
            case STREAM -> "stream/";
            case ITEMS -> "table/";
            case DELIVERY_STREAM -> "deliverystream/";
            case STREAM_QUEUE -> "queue/";
            case CHANNEL -> "channel/";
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
