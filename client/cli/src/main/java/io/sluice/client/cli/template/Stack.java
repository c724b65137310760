package io.sluice.client.cli.template;

import com.google.common.base.Splitter;
import io.sluice.client.cli.support.CommandFailure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.yaml.snakeyaml.nodes.Node;

/** A template with its parameters, in one account and region: tells what each reference stands for. */
final class Stack implements Intrinsics.Scope {
    final String name;
    final String account;
    final String region;
    final Value root;
    final Parameters parameters;

    private final Intrinsics intrinsics = new Intrinsics(this);
    private final Map<String, Boolean> conditions = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();

    /** The names and conditions that are being evaluated, outermost first. */
    private final List<String> evaluating = new ArrayList<>();

    private Consumer<String> references = resource -> {};
    private boolean takesPlaceholders;

    Stack(Path file, Node document, TemplateOptions options, String name, String account, String region) {
        this.name = name;
        this.account = account;
        this.region = region;
        this.root = new Value(
                new Value.Source(file, intrinsics::evaluate), "the template", document.getStartMark(), document);
        this.parameters = new Parameters(root.member("Parameters"), options.values());
    }

    Value resources() {
        return root.member("Resources");
    }

    static String typeOf(Value resource) {
        return resource.member("Type").text();
    }

    /** Whether a resource or an output has no condition, or one that holds. */
    boolean isEnabled(Value declared) {
        Value condition = declared.member("Condition");
        return !condition.isGiven() || condition(condition, condition.text());
    }

    /** For a value that nothing needs if it cannot be resolved. */
    static <T> Optional<T> ifResolved(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (CommandFailure | Unavailable unresolved) {
            return Optional.empty();
        }
    }

    /** The service in an ARN. Evaluates a copy, so that no made-up ARN of a skipped resource stays in the value. */
    String serviceOf(Value arn) {
        return withPlaceholders(() -> arn.replacedBy(arn.unevaluated()).textOr(""))
                .replaceFirst("arn:[^:]*:(\\w*):.*", "$1");
    }

    /** Tells the listener of each resource that values refer to from now on. */
    void onReference(Consumer<String> listener) {
        references = listener;
    }

    /** Reads a value in which a made-up ARN does no harm: that of a role, a key, or a sender that a policy allows. */
    <T> T withPlaceholders(Supplier<T> read) {
        return with(true, read);
    }

    private <T> T with(boolean placeholders, Supplier<T> read) {
        boolean before = takesPlaceholders;
        takesPlaceholders = placeholders;
        try {
            return read.get();
        } finally {
            takesPlaceholders = before;
        }
    }

    String nameOf(Value resource, Kind kind) {
        return once(names, resource, resource.name(), () -> {
            Value properties = resource.member("Properties");
            String flag = kind == Kind.QUEUE ? "FifoQueue" : "FifoTopic";
            boolean fifo = properties.member(flag).flagOr(false);
            String given = properties.member(kind.nameProperty()).textOr("");
            properties
                    .member(flag)
                    .require(
                            given.isEmpty()
                                    || (kind != Kind.QUEUE && kind != Kind.TOPIC)
                                    || fifo == given.endsWith(".fifo"),
                            "must be true if and only if the name ends with .fifo, and the name is " + given);
            return given.isEmpty() ? kind.generateName(name + "-" + resource.name(), fifo) : given;
        });
    }

    /** As AWS writes it. The cluster takes that too. */
    String queueUrl(String queue) {
        return "https://sqs." + region + ".amazonaws.com/" + account + "/" + queue;
    }

    @Override
    public boolean condition(Value place, String condition) {
        Value defined = root.member("Conditions");
        place.require(defined.has(condition), "there is no condition " + condition);
        return once(conditions, place, "condition " + condition, () -> intrinsics.holds(defined.member(condition)));
    }

    private <T> T once(Map<String, T> known, Value place, String key, Supplier<T> compute) {
        T result = known.get(key);
        if (result == null) {
            requireNoCycle(place, evaluating, key);
            evaluating.add(key);
            try {
                result = with(false, compute);
            } finally {
                evaluating.remove(key);
            }
            known.put(key, result);
        }
        return result;
    }

    static void requireNoCycle(Value place, List<String> path, String next) {
        if (path.contains(next)) {
            throw place.wrong("the references form a cycle: "
                    + String.join(" -> ", path.subList(path.indexOf(next), path.size())) + " -> " + next);
        }
    }

    @Override
    public Value mappings() {
        return root.member("Mappings");
    }

    @Override
    public Value imported(Value place, String export) {
        return parameters.imported(place, export);
    }

    @Override
    public Value ref(Value place, String target) {
        return switch (target) {
            case "AWS::AccountId" -> place.replacedBy(account);
            case "AWS::Region" -> place.replacedBy(region);
            case "AWS::Partition" -> place.replacedBy("aws");
            case "AWS::URLSuffix" -> place.replacedBy("amazonaws.com");
            case "AWS::StackName" -> place.replacedBy(name);
            case "AWS::StackId" ->
                place.replacedBy("arn:aws:cloudformation:" + region + ":" + account + ":stack/" + name + "/"
                        + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
            case "AWS::NotificationARNs" -> place.replacedBy(List.of());
            case "AWS::NoValue" -> place.replacedBy((Node) null);
            default -> parameters.has(target) ? parameters.value(place, target) : attribute(place, target, "");
        };
    }

    /** @param attribute empty for what {@code Ref} gives */
    @Override
    public Value attribute(Value place, String id, String attribute) {
        if (!resources().has(id)) {
            place.require(
                    isGeneratedBySam(id),
                    "there is no " + (attribute.isEmpty() ? "parameter or " : "") + "resource " + id);
            return place.replacedBy(placeholder(place, id, id.endsWith("Role") ? "AWS::IAM::Role" : "", attribute));
        }
        Value resource = resources().member(id);
        place.require(isEnabled(resource), "refers to " + id + ", whose condition is false");
        references.accept(id);
        String type = typeOf(resource);
        Value properties = resource.member("Properties");
        boolean arn = attribute.matches("|.*(Arn|ARN)");
        return place.replacedBy(
                switch (type) {
                    case "AWS::Lambda::Alias", "AWS::Lambda::Version" ->
                        arn ? standsFor(resource, "FunctionName") : placeholder(place, id, type, attribute);
                    case "AWS::Kinesis::StreamConsumer" ->
                        arn
                                ? standsFor(resource, "StreamARN") + "/consumer/" + id
                                : placeholder(place, id, type, attribute);
                    case "AWS::Glue::Database" -> glueName(resource, properties.member("DatabaseInput"));
                    case "AWS::Glue::Table" -> glueName(resource, properties.member("TableInput"));
                    default ->
                        Kind.of(type)
                                .flatMap(kind -> attribute(place, kind, nameOf(resource, kind), attribute))
                                .orElseGet(() -> placeholder(place, id, type, attribute));
                });
    }

    private String standsFor(Value resource, String property) {
        return once(
                names,
                resource,
                resource.name(),
                () -> resource.member("Properties").member(property).text());
    }

    String glueName(Value resource, Value input) {
        return once(
                names,
                resource,
                resource.name(),
                () -> input.member("Name").textOr(resource.name().toLowerCase(Locale.ROOT)));
    }

    private Optional<String> attribute(Value place, Kind kind, String own, String attribute) {
        String arn = kind.arn(region, account, own);
        return switch (kind + "." + attribute) {
            case "QUEUE.", "QUEUE.QueueUrl" -> Optional.of(queueUrl(own));
            case "TOPIC.", "TOPIC.TopicArn", "FUNCTION.Alias", "FUNCTION.Version" -> Optional.of(arn);
            case "QUEUE.QueueName", "TOPIC.TopicName", "STREAM.", "DELIVERY_STREAM.", "FUNCTION.", "BUCKET." ->
                Optional.of(own);
            default -> {
                place.require(attribute.equals("Arn") || !kind.isCreated(), own + " has no attribute " + attribute);
                yield Optional.of(arn).filter(any -> attribute.equals("Arn"));
            }
        };
    }

    private boolean isGeneratedBySam(String id) {
        return resources().members().stream()
                .anyMatch(resource -> typeOf(resource).startsWith("AWS::Serverless::")
                        && (id.startsWith(resource.name()) || id.startsWith("Serverless")));
    }

    private String placeholder(Value place, String id, String type, String attribute) {
        if (!takesPlaceholders) {
            throw new Unavailable(place.about("depends on " + id + ", which Sluice does not create"));
        }
        if (!attribute.matches(".*(Arn|ARN)")) {
            return name + "-" + id;
        }
        List<String> words = Splitter.on("::").splitToList(type.toLowerCase(Locale.ROOT));
        String service = words.size() == 3 ? words.get(1) : "cloudformation";
        return "arn:aws:" + service + ":" + (service.equals("iam") ? "" : region) + ":" + account + ":"
                + (words.size() == 3 ? words.get(2) : "resource") + "/" + name + "-" + id;
    }
}
