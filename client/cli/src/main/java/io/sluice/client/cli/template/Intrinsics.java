package io.sluice.client.cli.template;

import com.google.common.base.Splitter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Evaluates the intrinsic functions of CloudFormation, in their long and short forms. */
final class Intrinsics {
    private static final int DEPTH_MAX = 100;

    /** Anchors and references let a small file stand for a huge one. */
    private static final int VALUES_MAX = 500_000;

    private static final int CHARS_MAX = 16 << 20;
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^${}]*)}");

    private final Scope scope;
    private int depth;
    private int values;
    private long chars;

    /** What the functions refer to. Each result takes the place of the first argument. */
    interface Scope {
        Value ref(Value place, String name);

        Value attribute(Value place, String resource, String attribute);

        Value imported(Value place, String name);

        boolean condition(Value place, String name);

        Value mappings();
    }

    private record Call(String function, Value argument) {
        List<Value> arguments(int min, int max) {
            List<Value> all = argument.isList() ? argument.positions() : List.of();
            argument.require(
                    all.size() >= min && all.size() <= max,
                    function + " takes a list of " + (min == max ? min : min + " to " + max) + " values");
            return all;
        }
    }

    Intrinsics(Scope scope) {
        this.scope = scope;
    }

    Value evaluate(Value value) {
        value.require(++values <= VALUES_MAX, "the template expands to more than " + VALUES_MAX + " values");
        return nested(
                value,
                () -> call(value, false)
                        .map(call -> apply(value, call).evaluated())
                        .orElse(value));
    }

    /** Evaluates the definition of a condition. */
    boolean holds(Value value) {
        return nested(
                value, () -> call(value, true).map(call -> holds(value, call)).orElseGet(() -> value.flagOr(false)));
    }

    private boolean holds(Value value, Call call) {
        return switch (call.function) {
            case "Condition" -> scope.condition(value, call.argument.text());
            case "Fn::Not" -> !holds(call.arguments(1, 1).get(0));
            case "Fn::And" -> call.arguments(1, 10).stream().allMatch(this::holds);
            case "Fn::Or" -> call.arguments(1, 10).stream().anyMatch(this::holds);
            case "Fn::Equals" ->
                compared(call.arguments(2, 2).get(0))
                        .equals(compared(call.arguments(2, 2).get(1)));
            default -> value.flagOr(false);
        };
    }

    private <T> T nested(Value value, Supplier<T> step) {
        value.require(depth < DEPTH_MAX, "functions and references are nested more than " + DEPTH_MAX + " deep");
        depth++;
        try {
            return step.get();
        } finally {
            depth--;
        }
    }

    private static Optional<Call> call(Value value, boolean inCondition) {
        Node node = value.unevaluated();
        if (node != null && !node.getTag().startsWith(Tag.PREFIX)) {
            String name = node.getTag().getValue().substring(1);
            Node argument = node instanceof ScalarNode scalar
                    ? value.textNode(scalar.getValue())
                    : node instanceof SequenceNode list
                            ? value.listNode(list.getValue())
                            : value.mappingNode(((MappingNode) node).getValue());
            return Optional.of(
                    new Call(name.matches("Ref|Condition") ? name : "Fn::" + name, value.replacedBy(argument)));
        }
        if (node instanceof MappingNode mapping
                && mapping.getValue().size() == 1
                && mapping.getValue().get(0).getKeyNode() instanceof ScalarNode key
                && key.getValue().matches(inCondition ? "Ref|Fn::.*|Condition" : "Ref|Fn::.*")) {
            return Optional.of(new Call(
                    key.getValue(), value.replacedBy(mapping.getValue().get(0).getValueNode())));
        }
        return Optional.empty();
    }

    private Value apply(Value place, Call call) {
        Value argument = call.argument;
        return switch (call.function) {
            case "Ref" -> variable(place, argument.text());
            case "Fn::GetAtt" -> attribute(place, call);
            case "Fn::Sub" -> substitute(place, call);
            case "Fn::Join" -> join(place, call.arguments(2, 2));
            case "Fn::Split" -> split(place, call.arguments(2, 2));
            case "Fn::Select" -> select(call.arguments(2, 2));
            case "Fn::FindInMap" -> findInMap(place, call.arguments(3, 4));
            case "Fn::If" ->
                call.arguments(3, 3)
                        .get(scope.condition(place, call.arguments(3, 3).get(0).text()) ? 1 : 2);
            case "Fn::ImportValue" -> scope.imported(place, argument.text());
            case "Fn::Base64" ->
                counted(
                        place,
                        Base64.getEncoder().encodeToString(argument.text().getBytes(StandardCharsets.UTF_8)));
            case "Fn::Length" ->
                place.replacedBy(place.scalarNode(
                        Tag.INT, Integer.toString(argument.elements().size())));
            case "Fn::ToJsonString" -> counted(place, Json.of(argument).toString());
            case "Fn::Equals", "Fn::Not", "Fn::And", "Fn::Or", "Condition" ->
                place.replacedBy(Boolean.toString(holds(place, call)));
            default -> throw place.wrong(call.function + " is not supported; write its value, or use a parameter");
        };
    }

    /** SAM names what it generates like an attribute, as in {@code !Ref Work.Alias}. */
    private Value variable(Value place, String name) {
        int dot = name.indexOf('.');
        return dot < 0
                ? scope.ref(place, name)
                : scope.attribute(place, name.substring(0, dot), name.substring(dot + 1));
    }

    private Value attribute(Value place, Call call) {
        String name = call.argument.elements().stream().map(Value::text).collect(Collectors.joining("."));
        place.require(name.contains("."), "Fn::GetAtt takes a resource and an attribute, such as Orders.Arn");
        return variable(place, name);
    }

    private Value substitute(Value place, Call call) {
        List<Value> arguments = call.argument.isList() ? call.arguments(1, 2) : List.of(call.argument);
        Value variables = arguments.size() == 2 ? arguments.get(1) : place.replacedBy((Node) null);
        return place.replacedBy(VARIABLE.matcher(arguments.get(0).text()).replaceAll(found -> {
            String name = found.group(1).strip();
            String text = name.startsWith("!")
                    ? "${" + found.group(1).replaceFirst("!", "") + "}"
                    : (variables.has(name) ? variables.member(name) : variable(place, name)).text();
            return Matcher.quoteReplacement(count(place, text));
        }));
    }

    private Value join(Value place, List<Value> arguments) {
        String separator = arguments.get(0).text();
        arguments.get(1).require(arguments.get(1).isList(), "Fn::Join needs a list to join");
        return place.replacedBy(arguments.get(1).elements().stream()
                .map(part -> {
                    var unused = count(place, separator);
                    return count(place, part.text());
                })
                .collect(Collectors.joining(separator)));
    }

    private Value split(Value place, List<Value> arguments) {
        String separator = arguments.get(0).text();
        place.require(!separator.isEmpty(), "Fn::Split needs a separator");
        List<String> parts = Splitter.on(separator)
                .limit(VALUES_MAX)
                .splitToList(count(place, arguments.get(1).text()));
        values += parts.size();
        return place.replacedBy(parts);
    }

    private static Value select(List<Value> arguments) {
        int index = arguments.get(0).numberOr(-1);
        List<Value> list = arguments.get(1).isList() ? arguments.get(1).positions() : List.of();
        arguments
                .get(0)
                .require(
                        index >= 0 && index < list.size(),
                        "Fn::Select finds no element " + index + " among " + list.size());
        return list.get(index);
    }

    private Value findInMap(Value place, List<Value> arguments) {
        List<String> keys = arguments.subList(0, 3).stream().map(Value::text).toList();
        Value found = scope.mappings().member(keys.get(0)).member(keys.get(1)).member(keys.get(2));
        if (found.isGiven()) {
            return found;
        }
        place.require(arguments.size() == 4, "Mappings has no " + String.join(".", keys));
        return arguments.get(3).member("DefaultValue");
    }

    /** CloudFormation compares texts, and a boolean of YAML reaches it as true or false. */
    private static Object compared(Value value) {
        if (value.isList() || value.isMapping()) {
            return Json.of(value);
        }
        Node scalar = value.evaluated().unevaluated();
        return scalar != null && scalar.getTag().equals(Tag.BOOL)
                ? Boolean.toString(value.flagOr(false))
                : value.textOr("");
    }

    private Value counted(Value place, String text) {
        return place.replacedBy(count(place, text));
    }

    private String count(Value place, String text) {
        chars += text.length();
        place.require(chars <= CHARS_MAX, "the template expands to more than " + (CHARS_MAX >> 20) + " MiB of text");
        return text;
    }
}
