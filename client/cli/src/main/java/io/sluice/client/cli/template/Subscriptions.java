package io.sluice.client.cli.template;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.Node;

/** Translates subscriptions. That of a function becomes a queue of its own, whose pipe calls the function. */
record Subscriptions(Resources resources, Functions functions, EventSources sources) {
    /** Lambda tries the event of a topic so often again, unless the function says otherwise. */
    private static final int RETRIES = 2;

    /** An {@code AWS::SNS::Subscription}, or an element of a topic's list. Returns false if it is skipped. */
    boolean add(Value declared, Value properties, Value topic) {
        String protocol = properties.member("Protocol").text().toLowerCase(Locale.ROOT);
        Value endpoint = properties.member("Endpoint");
        if (protocol.equals("lambda")) {
            addFunction(declared, properties, topic, functions.find(endpoint));
            return true;
        }
        if (protocol.equals("firehose")
                && resources.skippedDeliveryStreams.contains(resources.nameIn(Kind.DELIVERY_STREAM, endpoint))) {
            resources.note(declared, "skipped, because its delivery stream is");
            return false;
        }
        Draft subscription = resources.find(Kind.TOPIC, topic).append("subscriptions", declared);
        if (protocol.equals("firehose")) {
            subscription.set("firehose", endpoint, resources.nameIn(Kind.DELIVERY_STREAM, endpoint));
        } else {
            resources.findQueue(endpoint);
            subscription.set("protocol", declared, protocol).set("endpoint", endpoint, endpoint.text());
        }
        addAttributes(subscription, properties)
                .copy("DeliveryPolicy", properties.member("DeliveryPolicy"))
                .copyFlag("RawMessageDelivery", properties.member("RawMessageDelivery"));
        return true;
    }

    /** An event of SAM. */
    void addEvent(Value event, Functions.Target function) {
        Value properties = event.member("Properties");
        Value topic = properties.member("Topic");
        Value throughQueue = properties.member("SqsSubscription");
        if (!throughQueue.isMapping() && !throughQueue.flagOr(false)) {
            addFunction(event, properties, topic, function);
            return;
        }
        Value settings = throughQueue.isMapping() ? throughQueue : throughQueue.replacedBy((Node) null);
        Value given = settings.member("QueueArn");
        String name = function.id() + event.name();
        Value queue = given.isGiven() ? given : resources.generateQueue(event, name + "Queue", isFifo(topic));
        subscribe(event, properties, topic, queue);
        String topicArn =
                Kind.TOPIC.arn(resources.stack.region, resources.stack.account, resources.nameIn(Kind.TOPIC, topic));
        resources.grant(Kind.QUEUE, queue, TextNode.valueOf("*"), topicArn);
        // SAM ignores the settings' Enabled.
        if (functions.isCalled(function, event, name, Kind.QUEUE, queue)) {
            sources.addBatching(
                    functions.addPipe(resources.find(Kind.QUEUE, queue), name, function, event, Integer.MAX_VALUE),
                    settings);
        }
    }

    /** The queue is subscribed even if the function is not called yet, because a topic keeps nothing for later. */
    private void addFunction(Value declared, Value properties, Value topic, Functions.Target function) {
        if (!functions.hasUrl(function) && !isResolved(properties, topic)) {
            resources.note(declared, "skipped, because its function has no URL and its topic cannot be resolved");
            return;
        }
        String topicName = resources.nameIn(Kind.TOPIC, topic).replace(resources.stack.name + "-", "");
        String id = function.id() + "-" + topicName.replace('.', '-');
        Value queue = resources.generateQueue(declared, id, isFifo(topic));
        subscribe(declared, properties, topic, queue);
        if (functions.isCalled(function, declared, function.id(), Kind.QUEUE, queue)) {
            Draft added = resources.find(Kind.QUEUE, queue);
            functions
                    .addPipe(added, function.id(), function, declared, Integer.MAX_VALUE)
                    .set("format", declared, "lambda-sns");
            addDeadLetters(added, id, function, isFifo(topic));
        }
    }

    /** A function may name a dead-letter queue, a destination for failures, or both. A queue is preferred. */
    private void addDeadLetters(Draft queue, String id, Functions.Target function, boolean fifo) {
        Optional<Value> config = functions.invokeConfig(function);
        Stream.of(
                        functions
                                .setting(function, "DeadLetterQueue")
                                .or(() -> functions.setting(function, "DeadLetterConfig"))
                                .map(setting -> setting.member("TargetArn")),
                        config.map(given -> given.member("DestinationConfig").member("OnFailure"))
                                .filter(Value::isGiven)
                                .map(onFailure -> onFailure.member("Destination")))
                .flatMap(Optional::stream)
                .min(Comparator.comparing(
                        target -> !resources.stack.serviceOf(target).equals("sqs")))
                .ifPresent(target -> {
                    int retries = config.map(given ->
                                    given.member("MaximumRetryAttempts").numberOr(RETRIES))
                            .orElse(RETRIES);
                    ObjectNode policy = Json.newObject()
                            .put("deadLetterTargetArn", resources.queueForFailures(target, id, fifo))
                            .put("maxReceiveCount", retries + 1);
                    queue.section("attributes", target).set("RedrivePolicy", target, policy);
                });
    }

    private boolean isResolved(Value properties, Value topic) {
        return Stack.ifResolved(() -> List.of(
                        resources.nameIn(Kind.TOPIC, topic),
                        properties.member("FilterPolicy").plain(),
                        properties.member("RedrivePolicy").plain()))
                .isPresent();
    }

    private static boolean isFifo(Value topic) {
        return topic.text().endsWith(".fifo");
    }

    private void subscribe(Value declared, Value properties, Value topic, Value queue) {
        var unusedQueue = resources.find(Kind.QUEUE, queue);
        Draft subscription = resources.find(Kind.TOPIC, topic).append("subscriptions", declared);
        var unused = addAttributes(subscription.set("queue", queue, resources.nameIn(Kind.QUEUE, queue)), properties);
    }

    private Draft addAttributes(Draft subscription, Value properties) {
        resources.findDeadLetterQueue(properties);
        Draft attributes = subscription.section("attributes", properties);
        Value filter = properties.member("FilterPolicy");
        if (filter.isGiven()) {
            attributes
                    .set(filter.name(), filter, Json.object(filter))
                    .copy("FilterPolicyScope", properties.member("FilterPolicyScope"));
        }
        return attributes.copy("RedrivePolicy", properties.member("RedrivePolicy"));
    }
}
