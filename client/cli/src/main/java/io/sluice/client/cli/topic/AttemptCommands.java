package io.sluice.client.cli.topic;

import io.sluice.client.DeliveryAttempt;
import io.sluice.client.MessageAttribute;
import io.sluice.client.SubscriptionInfo;
import io.sluice.client.TopicClient;
import io.sluice.client.TopicMessage;
import io.sluice.client.cli.support.AttributeText;
import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Spans;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code sluice topic} that follow and repeat deliveries. */
final class AttemptCommands {
    private static final String SUBSCRIPTION = "ARN of the subscription; sms or application for direct messages.";
    private static final String WHEN = "such as 2027-01-31T09:30:00Z, or 2h for two hours ago.";
    private static final int ANSWER_COLUMNS = 80;

    private AttemptCommands() {}

    @Command(
            name = "confirm",
            mixinStandardHelpOptions = true,
            description = "Confirms a subscription with the token that its endpoint got.")
    static final class Confirm implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "TOPIC", description = "Name or ARN of the topic.")
        private String topic;

        @Parameters(index = "1", paramLabel = "TOKEN", description = "The token, or the whole link.")
        private String token;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                String arn = client.topics().confirm(topic, token.substring(token.lastIndexOf('=') + 1));
                out.print(() -> Map.of("arn", arn), () -> arn);
            });
        }
    }

    @Command(
            name = "attempts",
            mixinStandardHelpOptions = true,
            description = "Lists the last delivery attempts of a subscription.")
    static final class Attempts implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "SUBSCRIPTION", description = SUBSCRIPTION)
        private String arn;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<DeliveryAttempt> attempts = client.topics().attempts(arn);
                out.print(
                        () -> json(attempts),
                        () -> Output.table(
                                List.of("TIME", "MESSAGE", "ATTEMPT", "OUTCOME", "STATUS", "MS", "ANSWER"),
                                attempts.stream().map(Attempts::row).toList()));
            });
        }

        private static List<String> row(DeliveryAttempt attempt) {
            return fields(attempt).values().stream()
                    .map(value -> value.toString()
                            .replaceAll("\\s+", " ")
                            .replaceFirst("(.{" + ANSWER_COLUMNS + "}).+", "$1..."))
                    .toList();
        }
    }

    @Command(
            name = "captured",
            mixinStandardHelpOptions = true,
            description = "Shows the emails, SMS and push notifications that were kept because no provider is set.")
    static final class Captured implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(
                arity = "0..1",
                paramLabel = "TOPIC",
                description = "Name or ARN of the topic (default: all topics, and direct messages).")
        private String topic = "";

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                TopicClient topics = client.topics();
                Stream<String> subscribed = (topic.isEmpty() ? topics.subscriptions() : topics.subscriptions(topic))
                        .stream()
                                .filter(one -> one.protocol().matches("email.*|sms|application"))
                                .map(SubscriptionInfo::arn);
                List<DeliveryAttempt> captured = Stream.concat(
                                subscribed, topic.isEmpty() ? Stream.of("sms", "application") : Stream.empty())
                        .flatMap(arn -> topics.attempts(arn).stream())
                        .filter(attempt -> attempt.outcome().equals("CAPTURED"))
                        .sorted(Comparator.comparing(DeliveryAttempt::time))
                        .toList();
                out.print(
                        () -> json(captured),
                        () -> captured.stream()
                                .map(one -> "--- " + one.time() + " " + one.messageId() + "\n" + one.answer())
                                .collect(Collectors.joining("\n\n")));
            });
        }
    }

    @Command(
            name = "redeliver",
            mixinStandardHelpOptions = true,
            description = "Sends again what has failed to reach a URL, an address, a number or a device.")
    static final class Redeliver implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "SUBSCRIPTION", description = SUBSCRIPTION)
        private String arn;

        @Option(
                names = "--since",
                required = true,
                paramLabel = "TIME",
                description = "Failures from this time on, " + WHEN)
        private String since;

        @Override
        public Integer call() {
            Instant from = time(since);
            return cluster.run((client, out) -> {
                int count = client.topics().redeliver(arn, from);
                out.print(() -> Map.of("count", count), () -> count + " are sent again");
            });
        }
    }

    @Command(
            name = "replay",
            mixinStandardHelpOptions = true,
            description = "Delivers a topic's archive to a subscription, and then live messages again.")
    static final class Replay implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "SUBSCRIPTION", description = "ARN of the subscription.")
        private String arn;

        @Option(
                names = "--since",
                required = true,
                paramLabel = "TIME",
                description = "Messages from this time on, " + WHEN)
        private String since;

        @Option(
                names = "--until",
                paramLabel = "TIME",
                description = "The end. The subscription then gets nothing until its ReplayPolicy is cleared.")
        private @Nullable String until;

        @Override
        public Integer call() {
            Instant from = time(since);
            Optional<Instant> end = Optional.ofNullable(until).map(AttemptCommands::time);
            return cluster.run((client, out) -> {
                client.topics().replay(arn, from, end);
                out.print(
                        () -> Map.of("replaying", arn),
                        () -> "replaying; 'sluice topic subscription' shows its ReplayStatus");
            });
        }
    }

    @Command(
            name = "test-filter",
            mixinStandardHelpOptions = true,
            description = "Tries a filter policy against a message; exits with 4 if it does not match.")
    static final class TestFilter implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "POLICY", description = "The filter policy: JSON or @FILE.")
        private String policy;

        @Option(
                names = "--body",
                paramLabel = "JSON",
                description = "Match against this body, or that of @FILE, instead of attributes.")
        private String body = "";

        @Option(
                names = {"-a", "--attribute"},
                paramLabel = "NAME=TYPE:VALUE",
                description = "Message attribute, such as color=String:red; repeatable.")
        private Map<String, String> attributes = new TreeMap<>();

        @Override
        public Integer call() throws IOException {
            BodyText.refuseFileName(policy);
            BodyText.refuseFileName(body);
            Map<String, String> read = BodyText.settings(Map.of("FilterPolicy", policy, "body", body));
            Map<String, MessageAttribute> parsed = new TreeMap<>();
            attributes.forEach((name, value) -> parsed.put(name, AttributeText.parse(value)));
            return cluster.call((client, out) -> {
                boolean matches = client.topics()
                        .testFilter(
                                read.getOrDefault("FilterPolicy", ""),
                                !body.isEmpty(),
                                new TopicMessage(read.getOrDefault("body", ""), "", parsed, "", "", null));
                out.print(() -> Map.of("matches", matches), () -> matches ? "matches" : "does not match");
                return matches ? ExitCode.OK : ExitCode.CONDITION;
            });
        }
    }

    private static Instant time(String text) {
        try {
            return text.contains("-") ? Instant.parse(text) : Instant.now().minus(Spans.parse(text));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("'" + text + "' is not a time " + WHEN, e);
        }
    }

    private static Map<String, Object> json(List<DeliveryAttempt> attempts) {
        return Map.of("attempts", attempts.stream().map(AttemptCommands::fields).toList());
    }

    private static Map<String, Object> fields(DeliveryAttempt attempt) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("time", attempt.time().toString());
        fields.put("message_id", attempt.messageId());
        fields.put("attempt", attempt.attempt());
        fields.put("outcome", attempt.outcome());
        fields.put("status", attempt.status());
        fields.put("duration_ms", attempt.duration().toMillis());
        fields.put("answer", attempt.answer());
        return fields;
    }
}
