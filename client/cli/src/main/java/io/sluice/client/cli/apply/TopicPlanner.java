package io.sluice.client.cli.apply;

import io.sluice.client.TopicClient;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Plans the section {@code topics}, with the subscriptions. */
record TopicPlanner(Plan plan, TopicClient topics) {
    private static final String FILTER = "FilterPolicy";
    private static final String SCOPE = "FilterPolicyScope";

    /** What identifies a subscription within its topic. */
    private record Target(String protocol, String endpoint) {}

    void addAll(YamlValue section) {
        Plan.Names names = new Plan.Names("topic", section, plan.client());
        section.members().forEach(topic -> add(topic, names.exists(topic.name())));
    }

    private void add(YamlValue topic, boolean exists) {
        topic.allowOnly("attributes", "tags", "subscriptions");
        String name = topic.name();
        Map<String, String> tags = plan.tags(topic);
        Attributes attributes = new Attributes(
                plan,
                topic,
                Plan.implied(name, "FifoTopic"),
                given -> plan.client().definitions().checkTopic(name, given, tags));
        Map<Target, String> arns = new HashMap<>();
        if (exists) {
            plan.warnOfUnnamed(topic, Export.ofTopic(plan.client(), name), attributes);
            attributes
                    .missingFrom(topics.describe(name).attributes())
                    .forEach((key, value) -> plan.add(
                            topic, "change topic " + name + ": " + key, () -> topics.setAttribute(name, key, value)));
            plan.addTags(topic, "topic " + name, () -> topics.tags(name), missing -> topics.tag(name, missing));
            topics.subscriptions(name).forEach(one -> arns.put(new Target(one.protocol(), one.endpoint()), one.arn()));
        } else {
            plan.add(topic, "create topic " + name, () -> topics.createTopic(name, attributes.wanted(), tags));
        }
        Set<Target> declared = new HashSet<>();
        for (YamlValue subscription : topic.member("subscriptions").elements()) {
            subscription.require(
                    declared.add(addSubscription(name, subscription, arns)), "this endpoint appears twice");
        }
    }

    private Target addSubscription(String topic, YamlValue subscription, Map<Target, String> arns) {
        Target target = target(subscription);
        YamlValue replay = subscription.member("attributes").member("ReplayPolicy");
        replay.require(!replay.isGiven(), "a replay is no setting; start it with sluice topic replay");
        Attributes attributes = new Attributes(
                plan,
                subscription,
                Map.of(),
                given -> plan.client().definitions().checkSubscription(topic, target.protocol, target.endpoint, given));
        Target listed = new Target(target.protocol, attributes.identifier());
        String shown = (listed.endpoint.startsWith("arn:") ? target.endpoint : listed.endpoint) + " to " + topic;
        String arn = arns.get(listed);
        if (arn == null) {
            subscription.require(!target.endpoint.contains(":****@"), "replace **** by the password");
            plan.add(
                    subscription,
                    "subscribe " + shown,
                    () -> topics.subscribe(topic, target.protocol, target.endpoint, attributes.wanted()));
        } else {
            if (listed.endpoint.contains(":****@") && !listed.endpoint.equals(target.endpoint)) {
                plan.warn(subscription, "exists, and its password cannot be compared; unsubscribe first to change it");
            }
            Map<String, String> current = topics.subscriptionAttributes(arn);
            plan.warnOfUnnamed(subscription, Export.ofSubscription(current), attributes);
            changes(attributes, current)
                    .forEach((key, value) -> plan.add(
                            subscription,
                            "change subscription of " + shown + ": " + key,
                            () -> topics.setSubscriptionAttribute(arn, key, value)));
        }
        return listed;
    }

    /** Each is set alone, so those come first that permit others: a nested filter needs its scope. */
    private static Map<String, String> changes(Attributes attributes, Map<String, String> current) {
        Map<String, String> missing = attributes.missingFrom(current);
        if (!current.containsKey(SCOPE) && !missing.containsKey(FILTER)) {
            missing.remove(SCOPE, "MessageAttributes"); // The default is not shown without a filter.
        }
        Map<String, String> ordered = new LinkedHashMap<>(missing);
        ordered.values().removeIf(value -> !value.matches("MessageBody|(?i)true"));
        ordered.putAll(missing);
        return ordered;
    }

    private Target target(YamlValue subscription) {
        for (Plan.Names names : List.of(plan.queues(), plan.streams(), plan.deliveryStreams())) {
            YamlValue resource = subscription.member(names.kind());
            if (resource.isGiven()) {
                subscription.allowOnly(names.kind(), "attributes");
                names.requireKnown(resource, resource.text());
                return new Target(
                        Map.of("queue", "sqs", "stream", "kinesis").getOrDefault(names.kind(), "firehose"),
                        resource.text());
            }
        }
        subscription.allowOnly("queue", "stream", "firehose", "protocol", "endpoint", "attributes");
        YamlValue endpoint = subscription.member("endpoint");
        Target target = new Target(
                subscription.member("protocol").text(),
                endpoint.text().startsWith("arn:") ? plan.localized(endpoint.text()) : endpoint.text());
        if (target.protocol.matches("sqs|kinesis")) {
            Plan.Names names = target.protocol.equals("sqs") ? plan.queues() : plan.streams();
            String name = Plan.nameOf(target.endpoint);
            if (!target.endpoint.startsWith("arn:")) {
                names.requireKnown(endpoint, target.endpoint);
            } else if (plan.home().foreignArn(target.endpoint).isPresent()) {
                plan.warn(
                        endpoint,
                        "belongs to another account than " + plan.home().account() + ", and is not checked");
            } else if (!names.declared().contains(name) && !names.exists(name)) {
                plan.warn(endpoint, "there is no " + names.kind() + " " + name + ", so its messages will be dropped");
            }
        }
        return target;
    }
}
