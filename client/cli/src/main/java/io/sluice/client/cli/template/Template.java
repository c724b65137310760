package io.sluice.client.cli.template;

import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Translates one template of CloudFormation or SAM. It calls no cluster. */
public final class Template {
    /** CloudFormation's own limit. */
    private static final int RESOURCES_MAX = 500;

    /** Those that add nothing but SAM's resources, functions that are known here, or resources that are skipped. */
    private static final String TRANSFORMS =
            "AWS::(Serverless-.*|LanguageExtensions|SecretsManager-.*|CodeDeployBlueGreen)";

    /** Of queues, topics, subscriptions and streams. No message depends on them, or they have no effect on AWS. */
    private static final String HARMLESS_PROPERTIES = "Tags\\..*|(Subscription\\.)?(Region|SubscriptionRoleArn"
            + "|FilterPolicyScope|RawMessageDelivery|DeliveryPolicy)|DeliveryStatusLogging|DataProtectionPolicy"
            + "|StreamEncryption|DesiredShardLevelMetrics|WarmThroughputMiBps";

    private static final String ENCRYPTION_AT_REST = "(Delivery)?StreamEncryption.*";
    private static final String PROTECTIONS = ".*(EncryptionConfiguration(?!Input)|DataProtectionPolicy).*";

    private final Stack stack;
    private final Resources resources;
    private final Messaging messaging;
    private final Functions functions;
    private final EventSources sources;
    private final Subscriptions subscriptions;
    private final List<String> droppedProtections = new ArrayList<>();
    private final List<String> encryptedStreams = new ArrayList<>();
    private final Set<Value> translated = new HashSet<>();

    /** Skipped resources that have their note. */
    private final Set<Value> explained = new HashSet<>();

    private final Map<String, Set<String>> references = new LinkedHashMap<>();

    private Template(Stack stack, TemplateOptions options) {
        this.stack = stack;
        this.resources = new Resources(stack);
        this.messaging = new Messaging(resources);
        this.functions = new Functions(resources, options);
        this.sources = new EventSources(resources, functions);
        this.subscriptions = new Subscriptions(resources, functions, sources);
    }

    public static boolean isOne(@Nullable Node document) {
        return document instanceof MappingNode mapping
                && mapping.getValue().stream()
                        .anyMatch(pair -> pair.getKeyNode() instanceof ScalarNode key
                                && key.getValue().matches("Resources|AWSTemplateFormatVersion|Transform"));
    }

    /** Throws {@link CommandFailure} with the line of what cannot be resolved. */
    public static Translation translate(
            Path file, Node document, TemplateOptions options, String stack, String account, String region) {
        try {
            return new Template(new Stack(file, document, options, stack, account, region), options).translate();
        } catch (Unavailable e) {
            throw new CommandFailure(ExitCode.ERROR, String.valueOf(e.getMessage()));
        }
    }

    private Translation translate() {
        for (Value transform : stack.root.member("Transform").elements()) {
            transform.require(
                    !transform.isMapping() && transform.text().matches(TRANSFORMS),
                    "this macro is not supported; expand it first");
        }
        Collection<Value> all = stack.resources().members();
        stack.resources()
                .require(
                        !all.isEmpty() && all.size() <= RESOURCES_MAX,
                        "a template has 1 to " + RESOURCES_MAX + " resources");
        // Each step may refer to what the earlier ones have declared.
        all.forEach(resource -> translate(resource, this::declaration));
        all.forEach(resource -> translate(resource, this::deliveryStream));
        all.forEach(resource -> translate(resource, this::connection));
        stack.onReference(any -> {});
        all.forEach(new Connectors(resources)::add);
        Set<String> checked = new HashSet<>();
        references.keySet().forEach(id -> requireNoCycle(id, new ArrayList<>(), checked));
        all.forEach(this::noteSkipped);
        Value globals = stack.root.member("Globals");
        noteUnread(
                globals,
                globals.members().stream()
                        .flatMap(kind ->
                                kind.isGiven() ? kind.unread().map(path -> kind.name() + "." + path) : Stream.empty()));
        Map<String, String> outputs = outputs();
        stack.parameters.checkGiven();
        functions.checkGiven();
        return new Translation(
                stack.name,
                Stack.ifResolved(() -> stack.root.member("Description").textOr(""))
                        .orElse(""),
                resources.file.node(),
                resources.declared,
                resources.grants,
                resources.switchedOff,
                resources.notes,
                resources.omissions,
                droppedProtections,
                encryptedStreams,
                resources.generatedNames,
                outputs);
    }

    /** @param steps gives the step for a type, which returns false if it has noted its resource as skipped */
    private void translate(Value resource, Function<String, Optional<Predicate<Value>>> steps) {
        Optional<Predicate<Value>> step = steps.apply(Stack.typeOf(resource));
        if (step.isEmpty() || !stack.isEnabled(resource)) {
            return;
        }
        Set<String> own = references.computeIfAbsent(resource.name(), any -> new LinkedHashSet<>());
        resource.member("DependsOn").elements().forEach(other -> own.add(other.text()));
        // SAM makes resources of their own of a function's events.
        stack.onReference(Stack.typeOf(resource).endsWith("::Function") ? any -> {} : own::add);
        (step.get().test(resource) ? translated : explained).add(resource);
    }

    private Optional<Predicate<Value>> declaration(String type) {
        return switch (type) {
            case "AWS::SQS::Queue" -> always(messaging::addQueue);
            case "AWS::SNS::Topic" -> always(messaging::addTopic);
            case "AWS::Kinesis::Stream" -> always(messaging::addStream);
            default -> Optional.empty();
        };
    }

    private Optional<Predicate<Value>> deliveryStream(String type) {
        return Kind.of(type).filter(Kind.DELIVERY_STREAM::equals).map(any -> new DeliveryStreams(resources)::add);
    }

    private Optional<Predicate<Value>> connection(String type) {
        return switch (type) {
            case "AWS::SQS::Queue" -> always(queue -> resources.findDeadLetterQueue(queue.member("Properties")));
            case "AWS::SQS::QueuePolicy" -> always(resource -> messaging.addPolicy(resource, Kind.QUEUE, "Queues"));
            case "AWS::SQS::QueueInlinePolicy" ->
                always(resource -> messaging.addPolicy(resource, Kind.QUEUE, "Queue"));
            case "AWS::SNS::TopicPolicy" -> always(resource -> messaging.addPolicy(resource, Kind.TOPIC, "Topics"));
            case "AWS::SNS::TopicInlinePolicy" ->
                always(resource -> messaging.addPolicy(resource, Kind.TOPIC, "TopicArn"));
            case "AWS::Kinesis::ResourcePolicy" -> Optional.of(messaging::addStreamPolicy);
            case "AWS::SNS::Topic" -> always(this::addInlineSubscriptions);
            case "AWS::SNS::Subscription" ->
                Optional.of(resource -> subscriptions.add(
                        resource,
                        resource.member("Properties"),
                        resource.member("Properties").member("TopicArn")));
            case "AWS::Lambda::EventSourceMapping" -> Optional.of(sources::addMapping);
            case "AWS::Serverless::Function" -> always(this::addEvents);
            default -> Optional.empty();
        };
    }

    private static Optional<Predicate<Value>> always(Consumer<Value> step) {
        return Optional.of(resource -> {
            step.accept(resource);
            return true;
        });
    }

    private void addInlineSubscriptions(Value topic) {
        Value name = topic.replacedBy(stack.nameOf(topic, Kind.TOPIC));
        for (Value subscription :
                topic.member("Properties").member("Subscription").elements()) {
            var unused = subscriptions.add(subscription, subscription, name);
        }
    }

    private void addEvents(Value resource) {
        var function = new Functions.Target(resource.name(), Optional.of(resource));
        for (Value event : resource.member("Properties").member("Events").members()) {
            if (!event.isGiven()) {
                continue;
            }
            String type = event.member("Type").text();
            String name = resource.name() + event.name();
            Value properties = event.member("Properties");
            if (type.equals("SNS")) {
                subscriptions.addEvent(event, function);
            } else if (type.equals("SQS")) {
                var unused = sources.add(event, name, function, Kind.QUEUE, properties.member("Queue"));
            } else if (type.equals("Kinesis")) {
                var unused = sources.add(event, name, function, Kind.STREAM, properties.member("Stream"));
            }
        }
    }

    private void requireNoCycle(String id, List<String> path, Set<String> checked) {
        Stack.requireNoCycle(stack.resources().member(id), path, id);
        if (checked.add(id)) {
            path.add(id);
            references.getOrDefault(id, Set.of()).forEach(next -> requireNoCycle(next, path, checked));
            path.remove(id);
        }
    }

    private void noteSkipped(Value resource) {
        String type = Stack.typeOf(resource);
        if (translated.contains(resource)) {
            Predicate<String> harmful =
                    path -> type.matches("AWS::(SQS|SNS|Kinesis)::.*") && !path.matches(HARMLESS_PROPERTIES);
            List<String> unread = resource.member("Properties").unread().toList();
            unread.stream()
                    .filter(harmful)
                    .forEach(path -> resources.omit(resource, "Sluice lacks the property " + path));
            unread.stream()
                    .filter(path -> path.matches(PROTECTIONS) && !type.endsWith("::Function"))
                    .forEach(path -> droppedProtections.add(resource.about(
                            "its " + path + " would have no effect; remove it, and protect the data outside Sluice")));
            unread.stream()
                    .filter(path -> path.matches(ENCRYPTION_AT_REST))
                    .forEach(path -> encryptedStreams.add(resource.about("its " + path
                            + " would have no effect; have the operator run sluice encryption activate")));
            Stream<String> beside =
                    Stream.of("Connectors").filter(key -> resource.has(key) && !type.endsWith("::Topic"));
            noteUnread(resource, Stream.concat(unread.stream().filter(harmful.negate()), beside));

        } else if (type.matches("AWS::(CloudFormation::Stack|Serverless::Application)") && stack.isEnabled(resource)) {
            resources.omit(resource, "a nested stack may have queues, topics or streams; apply its template by itself");
        } else if (!explained.contains(resource) && !resources.taken.contains(resource)) {
            boolean known = declaration(type)
                    .or(() -> deliveryStream(type))
                    .or(() -> connection(type))
                    .isPresent();
            resources.note(resource, known ? "skipped, because its condition is false" : "skipped this " + type);
        }
    }

    private void noteUnread(Value place, Stream<String> paths) {
        String unread = paths.collect(Collectors.joining(", "));
        if (!unread.isEmpty()) {
            resources.note(place, "skipped its " + unread);
        }
    }

    private Map<String, String> outputs() {
        Map<String, String> outputs = new LinkedHashMap<>();
        for (Value output : stack.root.member("Outputs").members()) {
            try {
                if (stack.isEnabled(output)) {
                    outputs.put(output.name(), output.member("Value").text());
                }
            } catch (Unavailable e) {
                resources.note(output, "skipped this output, which depends on a skipped resource");
            }
        }
        return outputs;
    }
}
