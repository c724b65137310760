package io.sluice.node.edge.topic.settings;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.filter.FilterPolicy;
import io.sluice.node.api.filter.InvalidFilterException;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.message.MessageText;
import io.sluice.node.api.message.Notifications;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.Names;
import io.sluice.node.api.topic.ArchivePolicies;
import io.sluice.node.api.topic.DeliveryPolicies;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.api.topic.TopicAttributes;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.WrittenPolicies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Validates and shows the attributes of a subscription. A stored value is empty if it is the default. */
public record SubscriptionAttributes(TopicArns arns, Subscriber subscriber) {
    private static final String RAW = SubscriptionVersion.RAW;
    private static final String SCOPE = SubscriptionVersion.FILTER_SCOPE;
    static final String REDRIVE = WrittenPolicies.REDRIVE;
    private static final String FILTER = SubscriptionVersion.FILTER_POLICY;
    private static final String SCOPE_DEFAULT = "MessageAttributes";
    private static final int REDRIVE_CHARS_MAX = 1_024;
    private static final String TARGET = TopicArns.DEAD_LETTER_TARGET;
    private static final List<String> ADDED =
            List.of("DeliveriesFailed", "DeliveriesWaiting", "LastDeliveryError", "SigningSecret");

    public SortedMap<String, String> forSubscribe(ApiCall call, Map<String, String> given) {
        SortedMap<String, String> stored = new TreeMap<>();
        given.forEach((name, value) -> stored.put(
                name,
                TopicErrors.inAttributes(() -> check(call, name, Optional.of(value), "Unknown attribute " + name))));
        checkTogether(stored);
        return stored;
    }

    /** Returns the value to store. */
    public String forChange(ApiCall call, SortedMap<String, String> before, String name, Optional<String> given) {
        String value = check(call, name, given, "AttributeName");
        SortedMap<String, String> after = new TreeMap<>(before);
        after.put(name, value);
        checkTogether(after);
        return value;
    }

    public SortedMap<String, String> show(
            SubscriptionView view, TopicReply.SubscriptionStatus status, boolean withAdded) {
        SubscriptionVersion subscription = status.subscription();
        SortedMap<String, String> shown = new TreeMap<>(subscription.attributes());
        shown.put("SubscriptionArn", TopicArns.ofSubscription(arns.of(status.topic()), subscription));
        shown.put("TopicArn", arns.of(status.topic()));
        shown.put("Protocol", subscriber.protocol());
        shown.put("Endpoint", view.endpoint(subscription));
        shown.keySet().removeIf(WrittenPolicies::isHidden);
        shown.computeIfPresent(REDRIVE, (name, stored) -> stored.substring(stored.indexOf('\n') + 1));

        shown.put("Owner", subscriber.owner());
        shown.put("SubscriptionPrincipal", subscriber.principal());
        shown.putIfAbsent(SubscriptionVersion.AUTHENTICATED, "true");
        shown.put("PendingConfirmation", Boolean.toString(!subscription.isConfirmed()));
        shown.remove(SubscriptionVersion.EXPIRY);
        shown.remove(SubscriptionVersion.TOKEN);
        showDeliveries(status, shown);
        view.addSecrets(subscriber, shown);
        if (!withAdded) {
            shown.keySet().removeAll(ADDED);
        }
        shown.putIfAbsent(RAW, "false");
        if (shown.containsKey(FILTER)) {
            shown.putIfAbsent(SCOPE, SCOPE_DEFAULT);
        } else if (!view.call().isGrpc()) {
            // AWS hides it, although the next filter gets this scope.
            shown.remove(SCOPE);
        }
        return shown;
    }

    private void showDeliveries(TopicReply.SubscriptionStatus status, Map<String, String> shown) {
        SubscriptionVersion subscription = status.subscription();
        if (shown.containsKey(SubscriptionVersion.REPLAY_POLICY)) {
            shown.put(SubscriptionVersion.REPLAY_POLICY, ArchivePolicies.shownReplay(subscription));
            String ended = shown.containsKey(SubscriptionVersion.REPLAY_ERROR) ? "Failed" : "Completed";
            shown.put(
                    "ReplayStatus",
                    !status.replaying() ? ended : subscription.isConfirmed() ? "In progress" : "Pending");
        }
        if (subscriber.isHttp()) {
            shown.put(
                    "EffectiveDeliveryPolicy",
                    DeliveryPolicies.effective(status.topic(), subscription).toString());
        }
        if (subscriber.isOutside()) {
            shown.put("DeliveriesWaiting", Integer.toString(status.waiting()));
            shown.put("DeliveriesFailed", Integer.toString(status.failed()));
        }
        status.lastAttempt().stream()
                .filter(attempt -> !attempt.outcome().isSuccess())
                .forEach(attempt -> shown.put(
                        "LastDeliveryError",
                        Notifications.timestamp(attempt.millis()) + " "
                                + (attempt.status() == 0 ? attempt.answer() : "status " + attempt.status())));
    }

    /** Rules between attributes. */
    private void checkTogether(SortedMap<String, String> attributes) {
        boolean raw = !attributes.getOrDefault(RAW, "").isEmpty();
        TopicErrors.require(
                !raw || subscriber.isHttp() || !subscriber.isOutside(),
                "Delivery protocol [" + subscriber.protocol() + "] does not support raw message delivery.");
        DeliveryPolicies.checkContentType(attributes.getOrDefault(DeliveryPolicies.ATTRIBUTE, ""), raw);
        checkScope(attributes);
    }

    private String check(ApiCall call, String name, Optional<String> given, String unknown) {
        String value = given.orElse("");
        return switch (name) {
            case RAW -> {
                TopicErrors.require(
                        !value.isEmpty() || call.isGrpc(), name + ": Invalid value []. Must be true or false.");
                yield TopicAttributes.flag(name, value, false);
            }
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
            case SubscriptionVersion.REPLAY_POLICY -> ArchivePolicies.storedReplay(value);
            case "SubscriptionRoleArn" ->
                subscriber.protocol().equals(Subscriber.FIREHOSE)
                        ? TopicAttributes.matching(value, "|arn:[!-~]{1,508}", name + ": must be an ARN")
                        : TopicAttributes.matching(value, "", name + ": only the protocol firehose has this attribute");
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
        try {
            JsonObjects.read(value);
        } catch (JsonProcessingException malformed) {
            throw TopicErrors.invalid(REDRIVE + ": " + JsonObjects.problem(malformed));
        }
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
        boolean fifo = subscriber.protocol().equals(Subscriber.QUEUE) && Names.isFifo(subscriber.endpoint());
        TopicErrors.require(
                Names.isFifo(queue.name()) == fifo,
                REDRIVE
                        + (fifo
                                ? ": must use a FIFO queue as DLQ for a FIFO Subscription to a FIFO Topic."
                                : ": must use a standard queue as DLQ for a subscription of a standard queue."));
        String canonical = "{\"" + TARGET + "\":\"" + arns.of(queue) + "\"}";
        boolean keepsText = text.equals(target.asText())
                && !value.equals(canonical)
                && value.length() <= REDRIVE_CHARS_MAX
                && MessageText.isLegal(value);
        return keepsText ? canonical + "\n" + value : canonical;
    }
}
