package io.sluice.client.cli.apply;

import io.sluice.client.SluiceClient;
import io.sluice.client.StreamInfo;
import io.sluice.client.SubscriptionInfo;
import io.sluice.client.cli.support.Fields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads an account's resources in the form of a resource file, without counters, secrets and default values. */
record Export(SluiceClient client) {

    private static final Set<String> SUBSCRIPTION_ATTRIBUTES =
            Set.of("RawMessageDelivery", "FilterPolicy", "FilterPolicyScope", "RedrivePolicy", "DeliveryPolicy");
    private static final Pattern NO_SETTING = Pattern.compile(
            "(Approximate|Subscriptions|Effective|Beginning).*|.*Timestamp|(Queue|Topic)Arn|Fifo(Queue|Topic)|Owner");
    private static final Set<String> DEFAULTS = Set.of(
            "DelaySeconds=0",
            "MessageRetentionPeriod=345600",
            "ReceiveMessageWaitTimeSeconds=0",
            "VisibilityTimeout=30",
            "SqsManagedSseEnabled=true",
            "ContentBasedDeduplication=false",
            "DeduplicationScope=queue",
            "FifoThroughputLimit=perQueue",
            "DisplayName=",
            "RawMessageDelivery=false",
            "FilterPolicyScope=MessageAttributes");

    Map<String, Object> all() {
        Map<String, Object> queues = byName(client.queues().listQueues(""), this::queue);
        Map<String, Object> streams = byName(client.streams().listStreams(), this::stream);
        Map<String, Object> topics = byName(
                client.topics().listTopics(),
                name -> topic(name, Map.of("sqs", queues.keySet(), "kinesis", streams.keySet())));
        return withoutEmpty(Fields.of("queues", queues, "topics", topics, "streams", streams));
    }

    private Map<String, Object> queue(String name) {
        Map<String, String> shown = new TreeMap<>(client.queues().attributes(name, List.of("All")));
        shown.remove("MaximumMessageSize", "1048576");
        return Fields.of(
                "attributes",
                settings(shown),
                "tags",
                new TreeMap<>(client.queues().tags(name)));
    }

    private Map<String, Object> topic(String name, Map<String, Set<String>> exported) {
        Map<String, String> shown = new TreeMap<>(client.topics().describe(name).attributes());
        // The default policy has the topic's ARN, which another cluster would not share.
        shown.remove(
                "Policy",
                client.definitions()
                        .checkTopic(name, Plan.implied(name, "FifoTopic"), Map.of())
                        .attributes()
                        .get("Policy"));
        return Fields.of(
                "attributes",
                settings(shown),
                "tags",
                new TreeMap<>(client.topics().tags(name)),
                "subscriptions",
                client.topics().subscriptions(name).stream()
                        .map(one -> subscription(one, exported.getOrDefault(one.protocol(), Set.of())))
                        .toList());
    }

    private Map<String, Object> subscription(SubscriptionInfo info, Set<String> exported) {
        Map<String, String> shown = new TreeMap<>(client.topics().subscriptionAttributes(info.arn()));
        shown.keySet().retainAll(SUBSCRIPTION_ATTRIBUTES);
        String name = Plan.nameOf(info.endpoint());
        boolean byName = exported.contains(name) && account(info.endpoint()).equals(account(info.topicArn()));
        Map<String, Object> subscription = byName
                ? new LinkedHashMap<>(Map.of(info.protocol().equals("sqs") ? "queue" : "stream", name))
                : Fields.of("protocol", info.protocol(), "endpoint", info.endpoint());
        subscription.put("attributes", settings(shown));
        return withoutEmpty(subscription);
    }

    private Map<String, Object> stream(String name) {
        StreamInfo info = client.streams().describe(name);
        Map<String, Object> stream = new LinkedHashMap<>(Map.of("shards", info.shards()));
        for (StreamSetting<?> setting : StreamSetting.ALL) {
            Object value = setting.current().apply(info);
            if (!value.equals(setting.initial())) {
                stream.put(setting.key(), unquoted(value.toString()));
            }
        }
        Map<String, Object> pipes = new TreeMap<>();
        client.consumerGroups()
                .pipes(name)
                .forEach(pipe -> pipes.put(
                        pipe.name(),
                        withoutEmpty(
                                Fields.of("queue", pipe.queue(), "filter", JsonText.meaning(pipe.filterPolicy())))));
        stream.put("tags", new TreeMap<>(client.streams().tags(name)));
        stream.put("pipes", pipes);
        return stream;
    }

    private static Map<String, Object> settings(Map<String, String> shown) {
        shown.computeIfPresent(JsonText.REDRIVE_POLICY, (name, policy) -> JsonText.withTarget(policy, Plan::nameOf));
        Map<String, Object> settings = new TreeMap<>();
        shown.forEach((name, value) -> {
            if (!NO_SETTING.matcher(name).matches() && !DEFAULTS.contains(name + "=" + value)) {
                settings.put(name, name.endsWith("Policy") ? JsonText.meaning(value) : unquoted(value));
            }
        });
        return settings;
    }

    private static Object unquoted(String text) {
        return text.matches("true|false")
                ? Boolean.valueOf(text)
                : text.matches("0|[1-9]\\d{0,8}") ? Integer.valueOf(text) : text;
    }

    private static String account(String arn) {
        return arn.split(":", -1)[4];
    }

    private static Map<String, Object> byName(List<String> listed, Function<String, Map<String, Object>> read) {
        Map<String, Object> resources = new TreeMap<>();
        listed.stream().map(Plan::nameOf).forEach(name -> resources.put(name, withoutEmpty(read.apply(name))));
        return resources;
    }

    private static Map<String, Object> withoutEmpty(Map<String, Object> members) {
        members.values().removeAll(List.of("", Map.of(), List.of()));
        return members;
    }
}
