package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.JsonApi;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.TestHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Gives resources random settings, exports them, and applies the file under another account and region. Each setting
 * must read back equal, or be named as left out.
 */
@Tag("tools")
final class ExportRoundTripTest {
    private static final Path ROOT = Path.of("target", "clusters", "export").toAbsolutePath();
    private static final int RESOURCES = 40;
    private static final Pattern CHOICE = Pattern.compile("<([^<>]*)>");
    private static final String TEXT = "<no|True|null|007|1.50|1e3|0x1F|2026-01-01|12:30|a: b|- c|@d|=|gr\u00fcn|5.0>";
    private static final Pattern LINE = Pattern.compile(
            "(?:\\[(?<kind>\\w+)] |(?<only>[a-z-]+) )?(?<name>\\S+) (?<value>.*?)(?: => (?<leftOut>.*))?");
    private static final Map<String, String> SET_ATTRIBUTE = Map.of(
            "queue", "Queue/SetQueueAttributes {queueUrl: '$name', attributes: {%s: '%s'}}",
            "topic", "Topic/SetTopicAttributes {topicArn: '$arn', attributeName: '%s', attributeValue: '%s'}",
            "subscription",
                    "Topic/SetSubscriptionAttributes {subscriptionArn: '$arn',"
                            + " attributeName: '%s', attributeValue: '%s'}");

    /** Methods that read, move messages, undo a setting, or change a part of something that is named as left out. */
    private static final Pattern NO_SETTING = Pattern.compile(
            "(Get|List|Describe|Check|Test|Diagnose|Trace|Browse|Search|Send|Receive|Consume|Publish|PutRecord"
                    + "|ChangeMessage|Purge|Redrive|Redeliver|Un|Delete|Remove|Deregister|Disable|Decrease|Stop).*"
                    + "|.*(MoveTask|MessageGroup(Head)?|Shards?|PhoneNumber)|CancelSchedule|RescheduleMessage"
                    + "|(Move|Discard)Messages"
                    + "|SpreadStream|ResetConsumerGroup|ConfirmSubscription|CreatePlatformEndpoint"
                    + "|Set(Endpoint|PlatformApplication)Attributes|Create(Queue|Topic|Stream)|Subscribe"
                    // These two change what CreatePipe sets.
                    + "|UpdatePipe|SetPipePaused"
                    // These two can set nothing, because Sluice bills nothing.
                    + "|UpdateAccountSettings|UpdateStreamWarmThroughput");

    private final long seed = Long.getLong("export.seed", 1);
    private final Random random = new Random(seed);
    private final Set<String> used = new HashSet<>();
    private final List<String> warnings = new ArrayList<>();
    private final Map<Call, JsonNode> expected = new LinkedHashMap<>();

    /** A method and its request, for one resource. */
    private record Call(String kind, String name, String text) {}

    private record Site(JsonApi api, String region, String account) {
        JsonNode run(Call call) throws Exception {
            String[] words = call.text
                    .replace("$arn", arn(call))
                    .replace("$name", call.name)
                    .replace("$home", region + ":$account")
                    .replace("$region", region)
                    .replace("$account", account)
                    .split(" ", 2);
            return api.call(words[0], words[1]);
        }

        JsonNode read(Call call) throws Exception {
            return comparable(JsonApi.JSON.readTree(run(call)
                    .toString()
                    .replaceAll("\\b" + account + "\\b", "ACCOUNT")
                    .replace(region, "REGION")));
        }

        private String arn(Call call) throws Exception {
            return switch (call.kind) {
                case "queue" -> "arn:aws:sqs:$home:$name";
                case "stream" -> "arn:aws:kinesis:$home:stream/$name";
                case "subscription" ->
                    run(new Call("topic", call.name, "Topic/ListSubscriptionsByTopic {topicArn: '$arn'}"))
                            .at("/subscriptions/0/subscriptionArn")
                            .asText();
                default -> "arn:aws:sns:$home:$name";
            };
        }
    }

    @Test
    void theTableHasEverySettingOfTheModels() throws IOException {
        String table = lines() + SET_ATTRIBUTE.toString();
        JsonNode sqs = JsonApi.JSON.readTree(
                Path.of("../node/src/main/models/published/sqs.json").toFile());

        assertThat(sqs.at("/shapes/QueueAttributeName/enum"))
                .map(JsonNode::asText)
                .filteredOn(name -> !name.matches("All|QueueArn|FifoQueue|Approximate.*|.*Timestamp"))
                .isNotEmpty()
                .allMatch(table::contains);
        assertThat(Stream.of(
                                QueueServiceGrpc.getServiceDescriptor(),
                                TopicServiceGrpc.getServiceDescriptor(),
                                StreamServiceGrpc.getServiceDescriptor(),
                                ConsumerGroupServiceGrpc.getServiceDescriptor())
                        .flatMap(service -> service.getMethods().stream())
                        .filter(method ->
                                !NO_SETTING.matcher(method.getBareMethodName()).matches())
                        .map(method -> method.getFullMethodName().replaceAll(".*\\.|Service", "")))
                .allMatch(table::contains);
    }

    @Test
    @Timeout(300)
    void everySettingArrivesOrIsNamed() throws Exception {
        Directories.delete(ROOT);
        try (Cluster laptop = start("us-east-1", "000000000000");
                Cluster production = start("eu-west-1", "123456789012")) {
            Site source = new Site(new JsonApi(laptop), "us-east-1", "000000000000");
            for (int number = 0; number < RESOURCES; number++) {
                String name = "r" + number + (number % 2 == 0 ? "" : ".fifo");
                create(source, name);
                configure(source, name, false);
                configure(source, name, true);
            }
            assertThat(lines()).filteredOn(line -> !line.startsWith("[")).isSubsetOf(used);

            Operator.Ended export = new Operator(laptop).execute("export");
            assertThat(export.exitCode()).as(export.err()).isEqualTo(ExitCode.CONDITION);
            // The pipes get new signing keys.
            Path file = Files.writeString(
                    ROOT.resolve("exported.yaml"), export.out().replaceAll("(?m)^ *secret: \\$\\{EXPORTED_.*\n", ""));
            new Operator(production).run("apply " + file);

            Site target = new Site(new JsonApi(production), "eu-west-1", "123456789012");
            for (Map.Entry<Call, JsonNode> read : expected.entrySet()) {
                assertThat(target.read(read.getKey()))
                        .as("seed %d: %s", seed, read.getKey())
                        .isEqualTo(read.getValue());
            }
            warnings.forEach(warning -> assertThat(export.err()).containsPattern(warning));
            assertThat(new Operator(production).run("apply " + file)).contains("nothing to change");
        }
    }

    private static Cluster start(String region, String account) throws IOException {
        return Cluster.start(
                ClusterPlan.ofOne()
                        .with(TestHandler.ALLOWED_NETWORKS, TestHandler.LOOPBACK)
                        .with("SLUICE_EDGE_REGION", region)
                        .with("SLUICE_EDGE_ACCOUNT_ID", account)
                        .with("SLUICE_TIER_LOCATION", ROOT.resolve("tier").toString()),
                ROOT.resolve(region));
    }

    /** The streams beside FIFO queues and topics are on demand. */
    private static void create(Site site, String name) throws Exception {
        boolean fifo = name.endsWith(".fifo");
        String queue = fifo ? "FifoQueue: 'true'" : "";
        for (String call : List.of(
                "Queue/CreateQueue {queueName: '$name', attributes: {%s}}".formatted(queue),
                "Queue/CreateQueue {queueName: 'dead-$name', attributes: {%s}}".formatted(queue),
                "Topic/CreateTopic {name: '$name', attributes: {FifoTopic: '%s'}}".formatted(fifo),
                "Topic/Subscribe {topicArn: '$arn', protocol: 'sqs', endpoint: 'arn:aws:sqs:$home:$name'}",
                "Stream/CreateStream {streamName: '$name', %s}"
                        .formatted(fifo ? "streamModeDetails: {streamMode: 'ON_DEMAND'}" : "shardCount: 1"))) {
            site.run(new Call("topic", name, call));
        }
    }

    /** Makes either settings that must arrive, and notes how they read, or those that may be left out. */
    private void configure(Site site, String name, boolean leftOut) throws Exception {
        String kind = "";
        List<Call> reads = new ArrayList<>();
        for (String text : lines()) {
            Matcher line = LINE.matcher(choose(choose(text.replace("$text", TEXT))));
            assertThat(line.matches()).as(text).isTrue();
            String call = line.group("name") + " " + line.group("value");
            boolean fits =
                    line.group("only") == null || line.group("only").equals("standard") != name.endsWith(".fifo");
            if (line.group("kind") != null) {
                kind = line.group("kind");
                reads.add(new Call(kind, name, call));
            } else if (fits && leftOut == (line.group("leftOut") != null) && random.nextBoolean()) {
                used.add(text);
                site.run(new Call(
                        kind,
                        name,
                        line.group("value").startsWith("= ")
                                ? Objects.requireNonNull(SET_ATTRIBUTE.get(kind))
                                        .formatted(
                                                line.group("name"),
                                                line.group("value").substring(2))
                                : call));
                if (leftOut) {
                    warnings.add((kind.equals("account") ? kind : kind + " " + name) + ": .*" + line.group("leftOut"));
                }
            }
        }
        for (Call read : reads) {
            if (!leftOut && !read.kind.equals("account")) {
                expected.put(read, site.read(read));
            }
        }
    }

    private String choose(String text) {
        return CHOICE.matcher(text).replaceAll(choice -> {
            String[] options = choice.group(1).split("\\|", -1);
            return Matcher.quoteReplacement(options[random.nextInt(options.length)]);
        });
    }

    /** Without times, ids and states; documents are parsed, and numbers are compared by value. */
    private static JsonNode comparable(JsonNode value) throws IOException {
        if (value.isTextual() && value.asText().startsWith("{")) {
            return comparable(JsonApi.JSON.readTree(value.asText()));
        }
        if (value instanceof ObjectNode object) {
            object.properties()
                    .removeIf(
                            member -> member.getKey().matches(".*(Timestamp|Time)|SubscriptionArn|stream(Id|Status)"));
            for (Map.Entry<String, JsonNode> member : object.properties()) {
                member.setValue(comparable(member.getValue()));
            }
        } else if (value instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, comparable(array.get(i)));
            }
        }
        return value.isNumber() ? DoubleNode.valueOf(value.doubleValue()) : value;
    }

    private static List<String> lines() throws IOException {
        return Files.readString(Path.of("src/test/resources/export-settings.txt"))
                .replace("\n  ", " ")
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }
}
