package io.sluice.client.cli.apply;

import io.sluice.client.HttpHandler;
import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.StreamInfo;
import io.sluice.client.SubscriptionInfo;
import io.sluice.client.cli.relocation.DescribedQueue;
import io.sluice.client.cli.stream.HandlerSettings;
import io.sluice.client.cli.stream.LinkSettings;
import io.sluice.client.cli.stream.StreamSettings;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.QueueLimits;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads an account's resources in the form of a resource file, without counters, secrets and default values. */
record Export(SluiceClient client, Omissions omissions) {

    private static final Set<String> SUBSCRIPTION_ATTRIBUTES =
            Set.of("RawMessageDelivery", "FilterPolicy", "FilterPolicyScope", "RedrivePolicy", "DeliveryPolicy");
    private static final Pattern NO_SETTING = Pattern.compile(
            "(Approximate|Subscriptions|Effective|Beginning).*|.*Timestamp|(Queue|Topic)Arn|Fifo(Queue|Topic)|Owner");
    private static final Set<String> DEFAULTS = Set.of(
            "DelaySeconds=0",
            "MessageRetentionPeriod=345600",
            "ReceiveMessageWaitTimeSeconds=0",
            "VisibilityTimeout=30",
            "SqsManagedSseEnabled=false",
            "KmsDataKeyReusePeriodSeconds=300",
            "ContentBasedDeduplication=false",
            "DeduplicationScope=queue",
            "FifoThroughputLimit=perQueue",
            "DisplayName=",
            "RawMessageDelivery=false",
            "FilterPolicyScope=MessageAttributes");

    Map<String, Object> all() {
        Home home = Home.of(client);
        Quotas quotas = Quotas.read(client, omissions::ofQuotas).orElse(Quotas.NONE);
        Map<String, String> limitsOfNew = quotas.ofNewQueues(home.account());
        Set<String> queueNames = Set.copyOf(list("queue"));
        Map<String, Object> queues = byName(queueNames, name -> queue(name, queueNames, limitsOfNew));
        Map<String, Object> streams = byName(list("stream"), name -> stream(name, queueNames));
        Map<String, Object> firehose = new FirehoseExport(client.firehose(), omissions).sections();
        Map<String, Set<?>> subscribers = Map.of(
                "sqs", queueNames,
                "kinesis", streams.keySet(),
                "firehose", ((Map<?, ?>) firehose.getOrDefault("firehose", Map.of())).keySet());
        Map<String, Object> topics = byName(list("topic"), name -> topic(name, subscribers));
        Map<String, Object> file = withoutEmpty(Fields.of("queues", queues, "topics", topics, "streams", streams));
        file.putAll(withoutEmpty(firehose));
        if (file.toString().contains(home.account()) || file.toString().contains(home.region())) {
            file.put(Home.KEY, Fields.of("account", home.account(), "region", home.region()));
        }
        if (!quotas.section().isEmpty()) {
            file.put("accounts", quotas.section());
        }
        omissions.ofAccount();
        return file;
    }

    private List<String> list(String kind) {
        return Plan.list(client, kind, leftOut -> omissions.add("the account", leftOut));
    }

    static Map<String, String> ofQueue(Map<String, String> attributes) {
        Map<String, String> shown = new TreeMap<>(attributes);
        shown.remove("MaximumMessageSize", "1048576");
        return shown;
    }

    static Map<String, String> ofSubscription(Map<String, String> attributes) {
        Map<String, String> shown = new TreeMap<>(attributes);
        shown.keySet().retainAll(SUBSCRIPTION_ATTRIBUTES);
        return shown;
    }

    private Map<String, Object> queue(String name, Set<String> queues, Map<String, String> limitsOfNew) {
        DescribedQueue found = DescribedQueue.read(client, name);
        Map<String, String> shown = ofQueue(found.attributes());
        limitsOfNew.forEach((attribute, limit) -> {
            if (!limit.equals("0")) {
                shown.putIfAbsent(attribute, "0"); // or the file's quota would give the queue a limit
            }
        });
        omissions.ofQueue(name);
        nameDeadLetterQueue("queue " + name, shown, queues);
        Map<String, String> tags = new TreeMap<>(client.queues().tags(name));
        Map<String, Object> queue = new LinkedHashMap<>();
        found.placement().ifPresent(placement -> Dedication.export(placement, tags, queue));
        queue.putAll(Fields.of(
                "attributes",
                settings(shown),
                "tags",
                tags,
                "pipes",
                pipes("queue", name, pipesOfQueue(name), queues)));
        return queue;
    }

    /** A file with a dead-letter queue that does not exist would be refused. */
    private void nameDeadLetterQueue(String owner, Map<String, String> attributes, Set<?> queues) {
        JsonText.parse(attributes.getOrDefault(JsonText.REDRIVE_POLICY, "")).ifPresent(policy -> {
            String target = Plan.nameOf(policy.path(JsonText.REDRIVE_TARGET).asText());
            if (queues.contains(target)) {
                attributes.put(
                        JsonText.REDRIVE_POLICY,
                        policy.put(JsonText.REDRIVE_TARGET, target).toString());
            } else {
                attributes.remove(JsonText.REDRIVE_POLICY);
                omissions.add(owner, "its RedrivePolicy, because the queue " + target + " is missing");
            }
        });
    }

    static Map<String, String> ofTopic(SluiceClient client, String name) {
        Map<String, String> shown = new TreeMap<>(client.topics().describe(name).attributes());
        // The default policy has the topic's ARN, which another cluster would not share.
        shown.remove(Attributes.POLICY, ofNewTopic(client, name).get(Attributes.POLICY));
        return shown;
    }

    static Map<String, String> ofNewTopic(SluiceClient client, String name) {
        return client.definitions()
                .checkTopic(name, Plan.implied(name, "FifoTopic"), Map.of())
                .getAttributesMap();
    }

    private Map<String, Object> topic(String name, Map<String, Set<?>> exported) {
        omissions.ofTopic(name);
        return Fields.of(
                "attributes",
                settings(ofTopic(client, name)),
                "tags",
                new TreeMap<>(client.topics().tags(name)),
                "subscriptions",
                client.topics().subscriptions(name).stream()
                        .map(one -> subscription(one, exported))
                        .filter(one -> !one.isEmpty())
                        .toList());
    }

    /** Empty if its subscriber is missing, because such a file would be refused. */
    private Map<String, Object> subscription(SubscriptionInfo info, Map<String, Set<?>> exported) {
        Map<String, String> all = client.topics().subscriptionAttributes(info.arn());
        Map<String, String> shown = ofSubscription(all);
        String owner = "subscription of " + info.endpoint() + " to " + Plan.nameOf(info.topicArn());
        nameDeadLetterQueue(owner, shown, exported.getOrDefault("sqs", Set.of()));
        if (all.containsKey("ReplayPolicy")) {
            omissions.add(owner, "its ReplayPolicy");
        }
        String endpoint = info.protocol().startsWith("http")
                ? omissions.withVariables(info.endpoint(), Plan.nameOf(info.topicArn()))
                : info.endpoint();
        String name = Plan.nameOf(info.endpoint());
        boolean own = exported.containsKey(info.protocol())
                && account(info.endpoint()).equals(account(info.topicArn()));
        if (own && !exported.getOrDefault(info.protocol(), Set.of()).contains(name)) {
            omissions.add(
                    "topic " + Plan.nameOf(info.topicArn()), "the subscription of " + name + ", which is missing");
            return Map.of();
        }
        Map<String, Object> subscription = own
                ? new LinkedHashMap<>(Map.of(
                        Map.of("sqs", "queue", "kinesis", "stream").getOrDefault(info.protocol(), "firehose"), name))
                : Fields.of("protocol", info.protocol(), "endpoint", endpoint);
        subscription.put("attributes", settings(shown));
        return withoutEmpty(subscription);
    }

    private Map<String, Object> stream(String name, Set<String> queues) {
        omissions.ofStream(name);
        StreamInfo info = client.streams().describe(name);
        Map<String, Object> stream = new LinkedHashMap<>(Map.of("shards", info.shards()));
        stream.putAll(StreamSettings.TABLE.differences(
                new StreamSettings(client.streams(), info), StreamSettings.defaults(client.streams(), name)));
        stream.put(StreamPlanner.POLICY, JsonText.meaning(policyOfStream(name)));
        stream.put("tags", new TreeMap<>(client.streams().tags(name)));
        stream.put("pipes", pipes("stream", name, client.pipes().list(PipeClient.Source.ofStream(name)), queues));
        return stream;
    }

    private String policyOfStream(String name) {
        try {
            return client.streams().policy(name);
        } catch (SluiceException.Rejected e) {
            omissions.add("stream " + name, "whatever GetResourcePolicy would show (" + e.code() + ")");
            return "";
        }
    }

    private Map<String, Object> pipes(String kind, String source, List<PipeClient.Info> listed, Set<String> queues) {
        String owner = kind + " " + source;
        Map<String, Object> pipes = new TreeMap<>();
        for (PipeClient.Info info : listed) {
            PipeClient.Definition pipe = info.definition();
            String queue = pipe.handler().map(HttpHandler::deadLetterQueue).orElse(pipe.queue());
            if (!queue.isEmpty() && !queues.contains(queue)) {
                omissions.add(owner, "the pipe " + pipe.name() + ", because its queue is missing");
                continue;
            }
            if (info.paused()) {
                omissions.add(owner, "the pause of its pipe " + pipe.name());
            }
            Map<String, Object> fields =
                    Fields.of("queue", pipe.queue(), "filter", JsonText.meaning(pipe.filterPolicy()));
            pipe.handler()
                    .map(handler -> handler.withUrls(handler.urls().stream()
                            .map(url -> omissions.withVariables(url, source + "_" + pipe.name() + "_url"))
                            .toList()))
                    .map(HandlerSettings::of)
                    .ifPresent(fields::putAll);
            pipe.handler().ifPresent(any -> fields.put("secret", omissions.variableFor(source + "_" + pipe.name())));
            pipe.link().map(LinkSettings::of).ifPresent(fields::putAll);
            pipes.put(pipe.name(), withoutEmpty(fields));
        }
        return pipes;
    }

    /** The key need not have this permission. */
    private List<PipeClient.Info> pipesOfQueue(String name) {
        try {
            return client.pipes().list(PipeClient.Source.ofQueue(name));
        } catch (SluiceException.Rejected e) {
            omissions.add("queue " + name, "whatever ListPipes would show (" + e.code() + ")");
            return List.of();
        }
    }

    static Map<String, Object> settings(Map<String, String> shown) {
        Map<String, Object> settings = new TreeMap<>();
        shown.forEach((name, value) -> {
            if (!NO_SETTING.matcher(name).matches() && !DEFAULTS.contains(name + "=" + value)) {
                settings.put(name, setting(name, value));
            }
        });
        return settings;
    }

    private static Object setting(String name, String value) {
        if (QueueLimits.ALL.contains(name)) {
            return Long.valueOf(value);
        }
        return name.endsWith("Policy") ? JsonText.meaning(value) : unquoted(value);
    }

    private static Object unquoted(String text) {
        return text.matches("true|false")
                ? Boolean.valueOf(text)
                : text.matches("0|[1-9]\\d{0,8}") ? Integer.valueOf(text) : text;
    }

    private static String account(String arn) {
        return arn.split(":", -1)[4];
    }

    private static Map<String, Object> byName(Collection<String> listed, Function<String, Map<String, Object>> read) {
        Map<String, Object> resources = new TreeMap<>();
        new TreeSet<>(listed).forEach(name -> resources.put(name, withoutEmpty(read.apply(name))));
        return resources;
    }

    private static Map<String, Object> withoutEmpty(Map<String, Object> members) {
        members.values().removeAll(List.of("", Map.of(), List.of()));
        return members;
    }
}
