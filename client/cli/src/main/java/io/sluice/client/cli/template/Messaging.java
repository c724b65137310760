package io.sluice.client.cli.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Translates queues, topics, streams and their policies. */
final class Messaging {
    private static final List<String> QUEUE_ATTRIBUTES = List.of(
            "DeduplicationScope",
            "DelaySeconds",
            "FifoThroughputLimit",
            "KmsDataKeyReusePeriodSeconds",
            "MaximumMessageSize",
            "MessageRetentionPeriod",
            "ReceiveMessageWaitTimeSeconds",
            "RedriveAllowPolicy",
            "RedrivePolicy",
            "VisibilityTimeout");

    private static final List<String> TOPIC_ATTRIBUTES = List.of(
            "ArchivePolicy",
            "DisplayName",
            "FifoThroughputScope",
            "MaximumMessageSize",
            "SignatureVersion",
            "TracingConfig");

    /** As many as Kinesis gives such a stream. */
    private static final int ON_DEMAND_SHARDS = 4;

    private final Resources resources;

    /** By the ARN of their resource. */
    private final Map<String, ObjectNode> policies = new HashMap<>();

    Messaging(Resources resources) {
        this.resources = resources;
    }

    void addQueue(Value resource) {
        addAttributes(resource, Kind.QUEUE, QUEUE_ATTRIBUTES)
                .copyFlag("SqsManagedSseEnabled", resource.member("Properties").member("SqsManagedSseEnabled"));
    }

    void addTopic(Value resource) {
        var unused = addAttributes(resource, Kind.TOPIC, TOPIC_ATTRIBUTES);
    }

    private Draft addAttributes(Value resource, Kind kind, List<String> names) {
        Value properties = resource.member("Properties");
        Draft declared = resources.declare(resource, kind);
        declared.copyTags(properties.member("Tags"));
        Draft attributes = declared.section("attributes", resource);
        names.forEach(name -> attributes.copy(name, properties.member(name)));
        Value byContent = properties.member("ContentBasedDeduplication");
        if (byContent.flagOr(false) || resources.stack.nameOf(resource, kind).endsWith(".fifo")) {
            attributes.copyFlag(byContent.name(), byContent);
        }
        Value key = properties.member("KmsMasterKeyId");
        return resources.stack.withPlaceholders(() -> attributes.copy(key.name(), key));
    }

    void addStream(Value resource) {
        Value properties = resource.member("Properties");
        Draft stream = resources.declare(resource, Kind.STREAM);
        stream.copyTags(properties.member("Tags"));
        Value mode = properties.member("StreamModeDetails").member("StreamMode");
        mode.require(mode.textOr("PROVISIONED").matches("PROVISIONED|ON_DEMAND"), "must be PROVISIONED or ON_DEMAND");
        if (mode.isGiven()) {
            stream.set("onDemand", mode, mode.text().equals("ON_DEMAND"));
        }
        if (mode.textOr("").equals("ON_DEMAND")) {
            stream.set("shards", mode, ON_DEMAND_SHARDS);
        }
        stream.copy("shards", properties.member("ShardCount"))
                .copy("retentionHours", properties.member("RetentionPeriodHours"))
                .copy("recordKibMax", properties.member("MaxRecordSizeInKiB"));
    }

    /** AWS would keep just one of several policies of a resource, by chance. Here they are joined. */
    void addPolicy(Value resource, Kind kind, String targetsProperty) {
        Value document = resource.member("Properties").member("PolicyDocument");
        ObjectNode given = resources.stack.withPlaceholders(() -> Json.object(document));
        accountsAsTexts(given);
        for (Value target :
                resource.member("Properties").member(targetsProperty).elements()) {
            ObjectNode policy = policies.merge(
                    kind.arn("", "", resources.nameIn(kind, target)), given.deepCopy(), Messaging::joined);
            resources.find(kind, target).section("attributes", document).set("Policy", document, policy);
        }
    }

    /** Returns false for the policy of anything but a stream. */
    boolean addStreamPolicy(Value resource) {
        Value target = resource.member("Properties").member("ResourceArn");
        if (!target.text().matches("arn:[^/]*:stream/[^/]*")) {
            resources.omit(resource, "a template can set only the policy of a stream; use PutResourcePolicy");
            return false;
        }
        Value document = resource.member("Properties").member("ResourcePolicy");
        ObjectNode given = resources.stack.withPlaceholders(() -> Json.object(document));
        accountsAsTexts(given);
        ObjectNode policy = policies.merge(
                Kind.STREAM.arn("", "", resources.nameIn(Kind.STREAM, target)), given, Messaging::joined);
        resources.find(Kind.STREAM, target).set("policy", document, policy);
        return true;
    }

    /** YAML reads an account without quotes as a number. */
    private static void accountsAsTexts(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(member -> member.setValue(accountAsText(member.getValue())));
        } else if (node instanceof ArrayNode list) {
            IntStream.range(0, list.size()).forEach(i -> list.set(i, accountAsText(list.get(i))));
        }
        node.forEach(Messaging::accountsAsTexts);
    }

    private static JsonNode accountAsText(JsonNode node) {
        return node.isNumber() && node.asText().matches("\\d{12}") ? TextNode.valueOf(node.asText()) : node;
    }

    private static ObjectNode joined(ObjectNode first, ObjectNode second) {
        ArrayNode statements = first.arrayNode();
        Set<String> ids = new HashSet<>();
        for (JsonNode given : List.of(first.path("Statement"), second.path("Statement"))) {
            for (JsonNode statement : given.isArray() ? given : List.of(given)) {
                if (statement instanceof ObjectNode object
                        && !ids.add(object.path("Sid").asText())) {
                    object.remove("Sid");
                }
                statements.add(statement);
            }
        }
        // Only the newer version has variables, and a denial with one must not become plain text.
        if (second.path("Version").asText().equals("2012-10-17")) {
            first.set("Version", second.path("Version"));
        }
        return first.set("Statement", statements);
    }
}
