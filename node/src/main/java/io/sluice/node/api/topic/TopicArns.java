package io.sluice.node.api.topic;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.Names;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.model.topic.WrittenPolicies;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** The ARNs of topics, subscriptions and subscribed queues in one region. */
public record TopicArns(String region) {
    public static final int NAME_CHARS_MAX = 256;

    /** The field of a RedrivePolicy. */
    public static final String DEAD_LETTER_TARGET = "deadLetterTargetArn";

    private static final int QUEUE_CHARS_MAX = 80;
    private static final Pattern SUBSCRIPTION_ID =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** The parts of a subscription's ARN. */
    public record SubscriptionName(ResourceName topic, UUID uuid) {}

    public static boolean isName(String name, int charsMax) {
        int length = name.length() - (Names.isFifo(name) ? Names.FIFO_SUFFIX.length() : 0);
        return name.length() <= charsMax && Names.isName(name.substring(0, length), charsMax);
    }

    /** The queue that an ARN names, whatever its region. */
    public static Optional<ResourceName> queue(String text) {
        return Arn.parse(text)
                .filter(arn -> arn.isOf(ResourceKind.QUEUE) && isName(arn.resource(), QUEUE_CHARS_MAX))
                .map(arn -> new ResourceName(ResourceKind.QUEUE, arn.account(), arn.resource()));
    }

    public static Optional<ResourceName> deadLetterQueue(SubscriptionVersion subscription) {
        String name = WrittenPolicies.REDRIVE;
        String policy = WrittenPolicies.withoutText(name, subscription.attribute(name));
        return queue(JsonObjects.parseValue(policy).path(DEAD_LETTER_TARGET).asText());
    }

    public String of(ResourceName name) {
        return Arn.of(region, name);
    }

    public String of(TopicSettings topic) {
        return of(new ResourceName(ResourceKind.TOPIC, topic.account(), topic.name()));
    }

    public static String ofSubscription(String topicArn, SubscriptionVersion subscription) {
        return topicArn + ":" + SubscriptionSecrets.uuid(subscription);
    }

    /** The stream that an ARN names. */
    public static Optional<ResourceName> stream(String text) {
        return stream(ResourceKind.STREAM, text);
    }

    private static Optional<ResourceName> stream(ResourceKind kind, String text) {
        String prefix = kind.arnPrefix();
        return Arn.parse(text)
                .filter(arn -> arn.isOf(kind) && arn.resource().matches(prefix + "[\\w.-]{1,128}"))
                .map(arn -> new ResourceName(kind, arn.account(), arn.resource().substring(prefix.length())));
    }

    public static Optional<ResourceName> deliveryStream(String text) {
        return stream(ResourceKind.DELIVERY_STREAM, text);
    }

    /** The queue, stream or delivery stream that an ARN names. */
    public static Optional<ResourceName> subscribed(String text) {
        return queue(text).or(() -> stream(text)).or(() -> deliveryStream(text));
    }

    /** Turns the name that a gRPC caller may give into an ARN; other texts stay. */
    public String complete(ApiCall call, ResourceKind kind, String text) {
        return call.isGrpc() && isName(text, NAME_CHARS_MAX) ? of(new ResourceName(kind, call.account(), text)) : text;
    }

    public ResourceName topic(ApiCall call, String text, String parameter) {
        Arn arn = parse(complete(call, ResourceKind.TOPIC, text), parameter);
        TopicErrors.require(isName(arn.resource(), NAME_CHARS_MAX), parameter);
        return new ResourceName(ResourceKind.TOPIC, arn.account(), arn.resource());
    }

    public SubscriptionName subscription(String text) {
        Arn arn = parse(text, "SubscriptionArn");
        String[] parts = arn.resource().split(":", 2);
        TopicErrors.require(
                parts.length == 2 && SUBSCRIPTION_ID.matcher(parts[1]).matches(), "SubscriptionId");
        TopicErrors.require(isName(parts[0], NAME_CHARS_MAX), "SubscriptionArn");
        return new SubscriptionName(
                new ResourceName(ResourceKind.TOPIC, arn.account(), parts[0]), UUID.fromString(parts[1]));
    }

    Arn parse(String text, String parameter) {

        int elements = text.split(":", Arn.PARTS).length;
        if (elements < Arn.PARTS) {
            throw TopicErrors.invalid(parameter + " Reason: An ARN must have at least 6 elements, not " + elements);
        }
        return Arn.parse(text)
                .filter(arn -> arn.isOf(ResourceKind.TOPIC) && arn.region().equals(region))
                .orElseThrow(() -> TopicErrors.invalid(parameter));
    }
}
