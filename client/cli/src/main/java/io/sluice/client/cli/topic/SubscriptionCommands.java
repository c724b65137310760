package io.sluice.client.cli.topic;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.client.SubscriptionInfo;
import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code sluice topic} for subscriptions. */
final class SubscriptionCommands {
    private SubscriptionCommands() {}

    @Command(
            name = "subscribe",
            mixinStandardHelpOptions = true,
            description = "Subscribes an endpoint to a topic and prints the subscription's ARN.")
    static final class Subscribe implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "TOPIC", description = "Name or ARN of the topic.")
        private String topic;

        @Parameters(
                index = "1",
                paramLabel = "ENDPOINT",
                description = "A queue or stream by name or ARN, a URL, an email address, +NUMBER, or a device's ARN."
                        + " @FILE reads it from a file.")
        private String endpoint;

        @Option(
                names = "--protocol",
                paramLabel = "NAME",
                description = "kinesis for a stream's name, or email-json (default: as the endpoint looks).")
        private String protocol = "";

        @Option(names = "--raw", description = "Deliver the message itself instead of a JSON envelope.")
        private boolean raw;

        @Option(
                names = "--filter",
                paramLabel = "POLICY",
                description = "Deliver only messages that match this filter policy: JSON or @FILE.")
        private String filter = "";

        @Option(
                names = "--filter-body",
                description = "Match the filter against the JSON body instead of the attributes.")
        private boolean filterBody;

        @Option(
                names = "--dead-letter-queue",
                paramLabel = "QUEUE",
                description = "Gets the messages that the endpoint does not take.")
        private String deadLetterQueue = "";

        @Override
        public Integer call() throws IOException {
            BodyText.refuseFileName(filter);
            return cluster.run((client, out) -> {
                var resources = new SubscribedResources(client, cluster.global().connection());
                Map<String, String> attributes = new TreeMap<>();
                attributes.put("RawMessageDelivery", Boolean.toString(raw));
                attributes.putAll(BodyText.settings(Map.of("FilterPolicy", filter)));
                attributes.put("FilterPolicyScope", filterBody ? "MessageBody" : "MessageAttributes");
                if (!deadLetterQueue.isEmpty()) {
                    attributes.put(
                            "RedrivePolicy",
                            new ObjectMapper()
                                    .writeValueAsString(
                                            Map.of("deadLetterTargetArn", resources.queueArn(deadLetterQueue))));
                }
                String target = BodyText.setting(endpoint);
                String chosen = protocol.isEmpty() ? protocolOf(target) : protocol;
                String arn = client.topics().subscribe(topic, chosen, resources.endpoint(chosen, target), attributes);
                if (chosen.matches("http.*|email.*")) {
                    cluster.err().println("the endpoint gets a link, and messages only after it has followed that");
                }
                out.print(() -> Map.of("arn", arn), () -> arn);
            });
        }

        private static String protocolOf(String endpoint) {
            if (endpoint.matches("https?://.*")) {
                return endpoint.substring(0, endpoint.indexOf(':'));
            }
            if (endpoint.matches("arn:\\w+:(kinesis|sns):.*")) {
                return endpoint.contains(":sns:") ? "application" : "kinesis";
            }
            return endpoint.contains("@") ? "email" : endpoint.startsWith("+") ? "sms" : "sqs";
        }
    }

    @Command(name = "unsubscribe", mixinStandardHelpOptions = true, description = "Ends a subscription.")
    static final class Unsubscribe implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "SUBSCRIPTION", description = "ARN of the subscription.")
        private String arn;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                client.topics().unsubscribe(arn);
                out.print(() -> Map.of("unsubscribed", arn), () -> "unsubscribed");
            });
        }
    }

    @Command(name = "subscriptions", mixinStandardHelpOptions = true, description = "Lists subscriptions.")
    static final class ListAll implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "TOPIC",
                description = "Name or ARN of the topic (default: all topics).")
        private String topic = "";

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<SubscriptionInfo> all = topic.isEmpty()
                        ? client.topics().subscriptions()
                        : client.topics().subscriptions(topic);
                var objects = all.stream()
                        .map(one -> Fields.of("arn", one.arn(), "protocol", one.protocol(), "endpoint", one.endpoint()))
                        .toList();
                var rows = all.stream()
                        .map(one -> List.of(one.arn(), one.endpoint()))
                        .toList();
                out.print(
                        () -> Map.of("subscriptions", objects),
                        () -> Output.table(List.of("SUBSCRIPTION", "ENDPOINT"), rows));
            });
        }
    }

    @Command(
            name = "subscription",
            mixinStandardHelpOptions = true,
            description = "Sets the given attributes of a subscription, and shows all.")
    static final class Show implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "SUBSCRIPTION", description = "ARN of the subscription.")
        private String arn;

        @Parameters(
                index = "1..*",
                arity = "0..*",
                paramLabel = "NAME=VALUE",
                description = "Attributes to set in this order; @FILE reads a value, an empty one is the default.")
        private Map<String, String> attributes = new LinkedHashMap<>();

        @Override
        public Integer call() throws IOException {
            return cluster.run((client, out) -> {
                BodyText.settings(attributes)
                        .forEach((name, value) -> client.topics().setSubscriptionAttribute(arn, name, value));
                Map<String, String> all = new TreeMap<>(client.topics().subscriptionAttributes(arn));
                out.print(() -> Map.of("attributes", all), () -> Output.pairs("ATTRIBUTE", all));
            });
        }
    }
}
