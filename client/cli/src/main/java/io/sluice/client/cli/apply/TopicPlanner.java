package io.sluice.client.cli.apply;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.sluice.client.TopicClient;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Plans the section {@code topics}, with the subscriptions. */
record TopicPlanner(Plan plan, TopicClient topics, Secrets secrets) {
    private static final String FILTER = "FilterPolicy";
    private static final String SCOPE = "FilterPolicyScope";
    private static final String WITH_QUERY = "EndpointWithQuery";

    /** As on AWS, a template resets these by leaving them out. Otherwise a filter that is gone would drop messages. */
    private static final Map<String, String> DEFAULTS =
            Map.of(FILTER, "", SCOPE, "MessageAttributes", "RawMessageDelivery", "false");

    /** What identifies a subscription within its topic. */
    private record Target(String protocol, String endpoint) {
        boolean isMasked() {
            return protocol.startsWith("http") && endpoint.contains(Secrets.MASK);
        }
    }

    void addAll(YamlValue section) {
        Plan.Names names = new Plan.Names("topic", section, plan.client());
        section.members().forEach(topic -> add(topic, names.exists(topic.name())));
    }

    private void add(YamlValue topic, boolean exists) {
        topic.allowOnly("attributes", "tags", "subscriptions");
        String name = topic.name();
        Map<String, String> tags = plan.tags(topic, "topic");
        Map<String, String> current = exists
                ? topics.describe(name).attributes()
                : plan.grants("topic", name).generated().isEmpty() ? Map.of() : Export.ofNewTopic(plan.client(), name);
        Attributes attributes = new Attributes(
                plan,
                topic,
                Plan.implied(name, "FifoTopic"),
                policy -> plan.grants("topic", name).joinedWith(policy, current.getOrDefault(Attributes.POLICY, "")),
                given -> plan.client().definitions().checkTopic(name, given, tags));
        ListMultimap<Target, String> arns = ArrayListMultimap.create();
        if (exists) {
            plan.warnOfUnnamed(topic, Export.ofTopic(plan.client(), name), attributes);
            attributes
                    .missingFrom(current)
                    .forEach((key, value) -> plan.add(
                            topic, "change topic " + name + ": " + key, () -> topics.setAttribute(name, key, value)));
            plan.addTags(topic, "topic", () -> topics.tags(name), missing -> topics.tag(name, missing));
            topics.subscriptions(name).forEach(one -> arns.put(new Target(one.protocol(), one.endpoint()), one.arn()));
        } else {
            plan.add(topic, "create topic " + name, () -> topics.createTopic(name, attributes.wanted(), tags));
        }
        Set<Object> declared = new HashSet<>();
        for (YamlValue subscription : topic.member("subscriptions").elements()) {
            addSubscription(name, subscription, arns, declared);
        }
    }

    /**
     * @param arns by their targets as listed; URLs that differ only in their secrets are listed alike
     * @param declared the ARNs that earlier subscriptions of the file have, and the targets of new ones
     */
    private void addSubscription(
            String topic, YamlValue subscription, ListMultimap<Target, String> arns, Set<Object> declared) {
        Target target = target(subscription);
        YamlValue replay = subscription.member("attributes").member("ReplayPolicy");
        replay.require(!replay.isGiven(), "a replay is no setting; start it with sluice topic replay");
        Attributes attributes = new Attributes(
                plan,
                subscription,
                Map.of(),
                policy -> policy,
                given -> plan.client().definitions().checkSubscription(topic, target.protocol, target.endpoint, given));
        Target listed = new Target(target.protocol, attributes.identifier());
        String shown = (listed.endpoint.startsWith("arn:") ? target.endpoint : listed.endpoint) + " to " + topic;
        List<String> fitting = fitting(target, listed, arns.get(listed));
        Optional<String> existing =
                fitting.stream().filter(arn -> !declared.contains(arn)).findFirst();
        boolean hasQuery = listed.endpoint.contains("?");
        subscription.require(
                existing.isPresent()
                        ? declared.add(existing.get())
                        : fitting.isEmpty() && declared.add(hasQuery ? target : listed),
                "this endpoint appears twice");
        if (existing.isEmpty()) {
            subscription.require(!target.isMasked(), Secrets.URL_NEEDS_SECRETS);
            plan.add(
                    subscription,
                    "subscribe " + shown,
                    () -> topics.subscribe(topic, target.protocol, target.endpoint, attributes.wanted()));
        } else {
            String arn = existing.get();
            Map<String, String> current = topics.subscriptionAttributes(arn);
            Map<String, String> kept = Export.ofSubscription(current);
            Map<String, String> changes = changes(attributes, current);
            if (plan.isOfTemplate()) {
                new TreeMap<>(DEFAULTS).forEach((key, value) -> {
                    if (!attributes.wanted().containsKey(key)
                            && !current.getOrDefault(key, value).equals(value)) {
                        changes.put(key, value);
                        kept.remove(key);
                    }
                });
            }
            plan.warnOfUnnamed(subscription, kept, attributes);
            subscription.require(
                    changes.isEmpty() || fitting.size() == 1 || !hasQuery,
                    "is listed like another subscription, so a change needs the"
                            + " secrets of its URL, and sns:ReadSecrets");
            if (current.getOrDefault(WITH_QUERY, listed.endpoint).contains(Secrets.MASK) && !target.isMasked()) {
                plan.addUnshown(
                        subscription, "subscribe " + shown, () -> subscribeAgain(subscription, topic, target, arn));
            }
            changes.forEach((key, value) -> plan.add(
                    subscription,
                    "change subscription of " + shown + ": " + key,
                    () -> topics.setSubscriptionAttribute(arn, key, value)));
        }
    }

    /** The subscriptions that may be those of this target. Of several passwords, the newest is the likeliest. */
    private List<String> fitting(Target target, Target listed, List<String> arns) {
        if (!listed.endpoint.contains("?")) {
            return arns.reversed();
        }
        return arns.stream()
                .filter(arn -> target.isMasked()
                        || Secrets.fits(
                                topics.subscriptionAttributes(arn).getOrDefault(WITH_QUERY, listed.endpoint),
                                target.endpoint))
                .toList();
    }

    /** A password cannot be read, but with the same one Subscribe returns the subscription that exists. */
    private void subscribeAgain(YamlValue place, String topic, Target target, String arn) {
        Map<String, String> settings = Export.ofSubscription(topics.subscriptionAttributes(arn));
        place.require(
                topics.subscribe(topic, target.protocol, target.endpoint, settings)
                        .equals(arn),
                "was subscribed with another password or token, and now is with both; once the new subscription is"
                        + " confirmed, run: sluice topic unsubscribe " + arn);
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
        String protocol = subscription.member("protocol").text();
        // Only a URL has variables. A subscriber may choose an email address that looks like one, and export writes it.
        Target target = new Target(
                protocol,
                protocol.startsWith("http")
                        ? secrets.inUrl(endpoint, endpoint.text())
                        : endpoint.text().startsWith("arn:") ? plan.localized(endpoint.text()) : endpoint.text());
        Plan.Names names = Map.of("sqs", plan.queues(), "kinesis", plan.streams(), "firehose", plan.deliveryStreams())
                .get(target.protocol);
        if (names != null) {
            requireKnown(names, endpoint, target.endpoint);
        }
        return target;
    }

    /** A topic drops the messages for a subscriber that does not exist. What the key may not see cannot be checked. */
    private void requireKnown(Plan.Names names, YamlValue place, String endpoint) {
        String name = Plan.nameOf(endpoint);
        if (!endpoint.startsWith("arn:")) {
            names.requireKnown(place, endpoint);
        } else if (plan.home().foreignArn(endpoint).isPresent()) {
            plan.warn(place, "belongs to another account than " + plan.home().account() + ", and is not checked");
        } else if (names.declared().contains(name)
                || names.exists(name)
                || names.existing().get().whole()) {
            names.requireKnown(place, name);
        } else {
            plan.warn(place, "is missing or outside this key's scope, and is not checked");
        }
    }
}
