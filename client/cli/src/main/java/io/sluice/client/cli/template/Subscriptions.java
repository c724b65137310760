package io.sluice.client.cli.template;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import org.yaml.snakeyaml.nodes.Node;

/** Translates subscriptions. That of a function becomes a queue of its own, whose pipe calls the function. */
record Subscriptions(Resources resources, Functions functions, EventSources sources) {
    /** Lambda tries the event of a topic so often. */
    private static final int ATTEMPTS = 3;

    /** An {@code AWS::SNS::Subscription}, or an element of a topic's list. Returns false if it is skipped. */
    boolean add(Value declared, Value properties, Value topic) {
        String protocol = properties.member("Protocol").text().toLowerCase(Locale.ROOT);
        Value endpoint = properties.member("Endpoint");
        if (protocol.equals("lambda")) {
            return addFunction(declared, properties, topic, functions.find(endpoint));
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

    /** An event of SAM. Returns false if it is skipped. */
    boolean addEvent(Value event, Functions.Target function) {
        Value properties = event.member("Properties");
        Value topic = properties.member("Topic");
        Value throughQueue = properties.member("SqsSubscription");
        if (!throughQueue.isMapping() && !throughQueue.flagOr(false)) {
            return addFunction(event, properties, topic, function);
        }
        Value settings = throughQueue.isMapping() ? throughQueue : throughQueue.replacedBy((Node) null);
        Value given = settings.member("QueueArn");
        String name = function.id() + event.name();
        Value queue = given.isGiven() ? given : addQueue(event, name + "Queue", topic);
        subscribe(event, properties, topic, queue);
        if (settings.member("Enabled").flagOr(true) && functions.isCallable(function, event)) {
            sources.addBatching(
                    functions.addPipe(resources.find(Kind.QUEUE, queue), name, function, event, Integer.MAX_VALUE),
                    settings);
        }
        return true;
    }

    private boolean addFunction(Value declared, Value properties, Value topic, Functions.Target function) {
        if (!functions.isCallable(function, declared)) {
            return false;
        }
        String topicName = resources.nameIn(Kind.TOPIC, topic).replace(resources.stack.name + "-", "");
        String id = function.id() + "-" + topicName.replace('.', '-');
        Value queue = addQueue(declared, id, topic);
        subscribe(declared, properties, topic, queue);
        Draft added = resources.find(Kind.QUEUE, queue);
        functions
                .addPipe(added, function.id(), function, declared, Integer.MAX_VALUE)
                .set("format", declared, "lambda-sns");
        functions
                .setting(function, "DeadLetterQueue")
                .or(() -> functions.setting(function, "DeadLetterConfig"))
                .map(setting -> setting.member("TargetArn"))
                .ifPresent(target -> addDeadLetters(added, target));
        return true;
    }

    private void addDeadLetters(Draft queue, Value target) {
        if (!target.text().matches("arn:[^:]*:sqs:.*")) {
            resources.note(target, "skipped, because it is no queue; an event is tried until it expires");
            return;
        }
        var unused = resources.find(Kind.QUEUE, target);
        ObjectNode policy = Json.newObject()
                .put("deadLetterTargetArn", resources.nameIn(Kind.QUEUE, target))
                .put("maxReceiveCount", ATTEMPTS);
        queue.section("attributes", target).set("RedrivePolicy", target, policy);
    }

    /** Returns a reference to it. */
    private Value addQueue(Value place, String id, Value topic) {
        String name = Kind.QUEUE.generateName(
                resources.stack.name + "-" + id, topic.text().endsWith(".fifo"));
        var unused = resources.declare(place, Kind.QUEUE, name);
        resources.generatedNames.put(id, name);
        return place.replacedBy(name);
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
