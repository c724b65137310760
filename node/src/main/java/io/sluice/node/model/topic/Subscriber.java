package io.sluice.node.model.topic;

import io.sluice.node.model.Creator;
import java.util.Optional;

/**
 * Who subscribed, and where messages go.
 *
 * @param owner the subscribing account
 * @param principal ARN of the caller that subscribed
 * @param protocol as SNS names it, or kinesis
 * @param endpoint an ARN, a URL, an email address or a phone number; a URL with secrets may be sealed
 * @param secret random text from which the ARN, the tokens and the signing key are derived; may be sealed
 * @param creator more about that caller; absent in development mode, and in subscriptions of earlier formats
 */
public record Subscriber(
        String owner, String principal, String protocol, String endpoint, String secret, Optional<Creator> creator) {

    public static final String QUEUE = "sqs";
    public static final String STREAM = "kinesis";
    public static final String FIREHOSE = "firehose";

    /** One without a creator. */
    public Subscriber(String owner, String principal, String protocol, String endpoint, String secret) {
        this(owner, principal, protocol, endpoint, secret, Optional.empty());
    }

    public Subscriber withCreator(Optional<Creator> given) {
        return new Subscriber(owner, principal, protocol, endpoint, secret, given);
    }

    public Subscriber with(String otherEndpoint, String otherSecret) {
        return new Subscriber(owner, principal, protocol, otherEndpoint, otherSecret, creator);
    }

    /** Whether messages leave the cluster. */
    public boolean isOutside() {
        return !protocol.equals(QUEUE) && !isStream();
    }

    /** Whether messages become records: of a stream, or of a delivery stream. */
    public boolean isStream() {
        return protocol.equals(STREAM) || protocol.equals(FIREHOSE);
    }

    public boolean isHttp() {
        return protocol.startsWith("http");
    }

    public boolean needsConfirmation() {
        return isHttp() || protocol.startsWith("email");
    }
}
