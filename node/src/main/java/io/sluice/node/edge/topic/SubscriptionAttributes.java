package io.sluice.node.edge.topic;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.node.command.Subscriber;
import io.sluice.node.command.SubscriptionVersion;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.edge.resource.Arn;
import io.sluice.node.edge.resource.JsonObjects;
import io.sluice.node.edge.resource.LocatedResource;
import io.sluice.node.edge.resource.Names;
import io.sluice.node.edge.topic.filter.FilterPolicy;
import io.sluice.node.edge.topic.filter.InvalidFilterException;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Validates and shows the attributes of a subscription. A stored value is empty if it is the default. */
record SubscriptionAttributes(TopicArns arns, Subscriber subscriber) {
    static final String RAW = "RawMessageDelivery";
    static final String SCOPE = "FilterPolicyScope";
    static final String REDRIVE = "RedrivePolicy";
    private static final String FILTER = SubscriptionVersion.FILTER_POLICY;
    private static final String SCOPE_DEFAULT = "MessageAttributes";
    private static final String TARGET = "deadLetterTargetArn";

    SortedMap<String, String> forSubscribe(ApiCall call, Map<String, String> given) {
        SortedMap<String, String> stored = new TreeMap<>();
        given.forEach((name, value) -> stored.put(
                name,
                TopicErrors.inAttributes(() -> check(call, name, Optional.of(value), "Unknown attribute " + name))));
        checkScope(stored);
        return stored;
    }

    /** Returns the value to store. */
    String forChange(ApiCall call, SortedMap<String, String> before, String name, Optional<String> given) {
        String value = check(call, name, given, "AttributeName");
        SortedMap<String, String> after = new TreeMap<>(before);
        after.put(name, value);
        checkScope(after);
        return value;
    }

    SortedMap<String, String> show(SubscriptionVersion subscription, LocatedResource topic) {
        SortedMap<String, String> shown = new TreeMap<>(subscription.attributes());
        shown.put("SubscriptionArn", arns.ofSubscription(topic.name(), topic.id(), subscription.id()));
        shown.put("TopicArn", arns.of(topic.name()));
        shown.put("Protocol", subscriber.protocol());
        shown.put("Endpoint", subscriber.endpoint());
        shown.put("Owner", subscriber.owner());
        shown.put("SubscriptionPrincipal", subscriber.principal());
        shown.put("ConfirmationWasAuthenticated", "true");
        shown.put("PendingConfirmation", "false");
        shown.putIfAbsent(RAW, "false");
        if (shown.containsKey(FILTER)) {
            shown.putIfAbsent(SCOPE, SCOPE_DEFAULT);
        } else {
            shown.remove(SCOPE);
        }
        return shown;
    }

    static Optional<ResourceName> deadLetterQueue(SubscriptionVersion subscription) {
        return TopicArns.queue(JsonObjects.parseValue(subscription.attribute(REDRIVE))
                .path(TARGET)
                .asText());
    }

    private String check(ApiCall call, String name, Optional<String> given, String unknown) {
        String value = given.orElse("");
        return switch (name) {
            case RAW -> TopicAttributes.flag(name, value, false);
            case SCOPE ->
                value.equals(SCOPE_DEFAULT)
                        ? ""
                        : TopicAttributes.matching(
                                value,
                                "MessageBody",
                                name + ": Invalid value [" + value
                                        + "]. Please use either MessageBody or MessageAttributes");
            case FILTER -> filter(value);
            case REDRIVE -> given.isEmpty() ? "" : redrive(call, value);
            case DeliveryPolicies.ATTRIBUTE -> DeliveryPolicies.ofSubscription(value);
            case "ReplayPolicy", "SubscriptionRoleArn" ->
                TopicAttributes.matching(value, "", name + ": Sluice does not support this attribute");
            default -> throw TopicErrors.invalid(unknown);
        };
    }

    private static String filter(String value) {
        if (value.isEmpty() || value.matches("\\s*\\{\\s*}\\s*")) {
            return "";
        }
        try {
            FilterPolicy.parse(value);
            return value;
        } catch (InvalidFilterException invalid) {
            throw TopicErrors.invalid(String.valueOf(invalid.getMessage()));
        }
    }

    private static void checkScope(SortedMap<String, String> attributes) {
        String filter = attributes.getOrDefault(FILTER, "");
        boolean onBody = !attributes.getOrDefault(SCOPE, "").isEmpty();
        TopicErrors.require(
                filter.isEmpty() || onBody || !FilterPolicy.parse(filter).isNested(),
                "Filter policy scope MessageAttributes does not support nested filter policy");
    }

    private String redrive(ApiCall call, String value) {
        JsonNode target = JsonObjects.parseValue(value).path(TARGET);
        TopicErrors.require(target.isTextual(), REDRIVE + ": missing required value");
        String text = arns.complete(call, ResourceKind.QUEUE, target.asText());
        String field = REDRIVE + ": " + TARGET;
        Arn arn = Arn.parse(text).orElseThrow(() -> TopicErrors.invalid(field + " is an invalid arn"));
        ResourceName queue =
                TopicArns.queue(text).orElseThrow(() -> TopicErrors.invalid(field + " must be a SQS queue"));
        TopicErrors.require(
                arn.region().equals(arns.region()), field + " must be in the same region as the subscription");
        TopicErrors.require(
                arn.account().equals(subscriber.owner()),
                field + " must belong to the same account as the subscription");
        boolean fifo = Names.isFifo(subscriber.endpoint());
        TopicErrors.require(
                Names.isFifo(queue.name()) == fifo,
                REDRIVE
                        + (fifo
                                ? ": must use a FIFO queue as DLQ for a FIFO Subscription to a FIFO Topic."
                                : ": must use a standard queue as DLQ for a subscription of a standard queue."));
        return "{\"" + TARGET + "\":\"" + arns.of(queue) + "\"}";
    }
}
