package io.sluice.client.cli.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The resource file that is being made of a template, and the notes on what it leaves out. */
final class Resources {
    private static final Map<Kind, String> KINDS =
            Map.of(Kind.QUEUE, "queue", Kind.TOPIC, "topic", Kind.STREAM, "stream", Kind.DELIVERY_STREAM, "firehose");

    /** The longest that a queue allows: 14 days. */
    private static final int FAILED_RETENTION_SECONDS = 1_209_600;

    private static final Pattern ARN =
            Pattern.compile("arn:[\\w-]+:(\\w+):[\\w-]*:(\\d*):(?:(?:delivery)?stream/)?([\\w.-]+)(?:/consumer/.*)?");

    private static final Pattern QUEUE_URL = Pattern.compile("https?://.*/(\\d{12})/([\\w.-]+)");

    final Stack stack;
    final Draft file;
    final List<String> notes = new ArrayList<>();
    final List<String> omissions = new ArrayList<>();
    final List<Translation.Resource> declared = new ArrayList<>();
    final ListMultimap<Translation.Resource, JsonNode> grants = LinkedListMultimap.create();
    final SetMultimap<Translation.Resource, String> switchedOff = LinkedHashMultimap.create();

    /** Resources that have become a part of another, and so are not skipped. */
    final Set<Value> taken = new HashSet<>();

    final Map<String, String> generatedNames = new LinkedHashMap<>();
    final Set<String> skippedDeliveryStreams = new HashSet<>();

    Resources(Stack stack) {
        this.stack = stack;
        this.file = Draft.at(stack.root);
    }

    void note(Value place, String text) {
        notes.add(place.about(text));
    }

    /** Tells of something that messages depend on, and that Sluice cannot do. */
    void omit(Value place, String text) {
        omissions.add(place.about(text));
    }

    /** Adds a resource of the template. */
    Draft declare(Value resource, Kind kind) {
        String name = stack.nameOf(resource, kind);
        if (resource.member("Properties").member(kind.nameProperty()).textOr("").isEmpty()) {
            generatedNames.put(resource.name(), name);
        }
        return declare(resource, kind, name);
    }

    Draft declare(Value place, Kind kind, String name) {
        place.require(!has(kind, name), "another resource has the name " + name + " too");
        declared.add(resource(kind, name));
        Draft added = section(kind).section(name, place);
        if (kind == Kind.QUEUE || kind == Kind.STREAM) {
            var unused = added.section("pipes", place); // so that apply tells of pipes that the template has dropped
        }
        return added;
    }

    /** Adds a queue that the template implies, and returns a reference to it. */
    Value generateQueue(Value place, String id, boolean fifo) {
        String name = Kind.QUEUE.generateName(stack.name + "-" + id, fifo);
        var unused = declare(place, Kind.QUEUE, name);
        generatedNames.put(id, name);
        return place.replacedBy(name);
    }

    /** The name of the queue that keeps what a function has failed at: the destination, or else a generated one. */
    String queueForFailures(Value destination, String id, boolean fifo) {
        if (stack.serviceOf(destination).equals("sqs")) {
            var unused = find(Kind.QUEUE, destination);
            return nameIn(Kind.QUEUE, destination);
        }
        Value queue = generateQueue(destination, id + "-failed", fifo);
        find(Kind.QUEUE, queue)
                .section("attributes", destination)
                .set("MessageRetentionPeriod", destination, FAILED_RETENTION_SECONDS);
        note(destination, "names no queue, so what fails is kept in " + queue.text());
        return queue.text();
    }

    /** Lets a source send to a queue or publish to a topic, by the statement that SAM generates. */
    void grant(Kind kind, Value target, JsonNode principal, String sourceArn) {
        var unused = find(kind, target);
        String name = nameIn(kind, target);
        ObjectNode statement = Json.newObject()
                .put("Effect", "Allow")
                .put("Action", kind == Kind.QUEUE ? "sqs:SendMessage" : "sns:Publish")
                .put("Resource", kind.arn(stack.region, stack.account, name))
                .set("Principal", principal);
        statement
                .putObject("Condition")
                .putObject("ArnEquals")
                .put("aws:SourceArn", sourceArn.replaceFirst("^arn:[^:]*:sns:[^:]*", "arn:aws:sns:" + stack.region));
        grants.put(resource(kind, name), statement);
    }

    static Translation.Resource resource(Kind kind, String name) {
        return new Translation.Resource(Objects.requireNonNull(KINDS.get(kind)), name);
    }

    boolean has(Kind kind, String name) {
        return section(kind).has(name);
    }

    /** The resource that a value names. One from outside the template is added, with no settings. */
    Draft find(Kind kind, Value reference) {
        String name = nameIn(kind, reference);
        if (!has(kind, name)) {
            note(reference, name + " is not in the template; it is created if the cluster lacks it");
        }
        return section(kind).section(name, reference);
    }

    /** Adds a queue from outside the template, unless it has another account. The cluster judges all else. */
    void findQueue(Value arn) {
        if (arn.textOr("").matches("arn:[\\w-]+:sqs:[\\w-]*:" + stack.account + ":[\\w.-]+")) {
            var unused = find(Kind.QUEUE, arn);
        }
    }

    void findDeadLetterQueue(Value properties) {
        Value policy = properties.member("RedrivePolicy");
        if (policy.isMapping()) {
            findQueue(policy.member("deadLetterTargetArn"));
        }
    }

    /** Takes an ARN, a queue's URL or a name. The cluster has one set of names for all regions. */
    String nameIn(Kind kind, Value reference) {
        String text = reference.text();
        Matcher arn = ARN.matcher(text);
        Matcher url = QUEUE_URL.matcher(text);
        if (arn.matches() && arn.group(1).equals(kind.service())) {
            return ofAccount(reference, arn.group(2), arn.group(3));
        }
        if (kind == Kind.QUEUE && url.matches()) {
            return ofAccount(reference, url.group(1), url.group(2));
        }
        reference.require(text.matches("[\\w.-]+"), "is no ARN of " + kind.service() + ": " + text);
        return text;
    }

    private String ofAccount(Value reference, String account, String name) {
        reference.require(
                account.equals(stack.account),
                name + " belongs to the account " + account + ", but these resources have " + stack.account);
        return name;
    }

    Draft section(Kind kind) {
        return file.section(resource(kind, "").section(), stack.root);
    }
}
