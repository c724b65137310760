package io.sluice.client.cli.template;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The types of resources whose names and ARNs a template can refer to. */
enum Kind {
    QUEUE("AWS::SQS::Queue", "QueueName", 80, "sqs", ""),
    TOPIC("AWS::SNS::Topic", "TopicName", 256, "sns", ""),
    STREAM("AWS::Kinesis::Stream", "Name", 128, "kinesis", "stream/"),
    DELIVERY_STREAM("AWS::KinesisFirehose::DeliveryStream", "DeliveryStreamName", 64, "firehose", "deliverystream/"),
    FUNCTION("AWS::(Lambda|Serverless)::Function", "FunctionName", 64, "lambda", "function:"),
    BUCKET("AWS::S3::Bucket", "BucketName", 63, "s3", "");

    private static final int HASH_CHARS = 8;

    private final String types;
    private final String nameProperty;
    private final int nameCharsMax;
    private final String service;
    private final String arnPrefix;

    Kind(String types, String nameProperty, int nameCharsMax, String service, String arnPrefix) {
        this.types = types;
        this.nameProperty = nameProperty;
        this.nameCharsMax = nameCharsMax;
        this.service = service;
        this.arnPrefix = arnPrefix;
    }

    static Optional<Kind> of(String type) {
        return Stream.of(values()).filter(kind -> type.matches(kind.types)).findFirst();
    }

    String nameProperty() {
        return nameProperty;
    }

    String service() {
        return service;
    }

    boolean isCreated() {
        return this != FUNCTION && this != BUCKET;
    }

    /** A name that is too long ends with a hash of itself, so that it stays unique and the same each time. */
    String generateName(String wanted, boolean fifo) {
        String suffix = fifo ? ".fifo" : "";
        String name = this == BUCKET ? wanted.toLowerCase(Locale.ROOT).replace('_', '-') : wanted;
        int room = nameCharsMax - suffix.length();
        String hash = Hashing.sha256()
                .hashString(name, StandardCharsets.UTF_8)
                .toString()
                .substring(0, HASH_CHARS);
        return (name.length() <= room ? name : name.substring(0, room - HASH_CHARS - 1) + "-" + hash) + suffix;
    }

    String arn(String region, String account, String name) {
        return "arn:aws:" + service + ":" + (this == BUCKET ? ":" : region + ":" + account) + ":" + arnPrefix + name;
    }
}
