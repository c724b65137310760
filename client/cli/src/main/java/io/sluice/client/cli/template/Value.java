package io.sluice.client.cli.template;

import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A value of a template. It is evaluated when it is first read, so what Sluice does not need cannot fail, and what
 * nobody has read can be listed.
 */
final class Value {
    private static final int DEPTH_MAX = 50;

    private final Source source;
    private final String name;
    private final Mark mark;
    private final @Nullable Node node;

    /** Published templates repeat keys that nothing here reads. */
    private boolean repeated;

    private @Nullable Value evaluated;
    private @Nullable Map<String, Value> members;
    private @Nullable List<Value> elements;

    /** @param evaluate replaces an intrinsic function by its result, and returns any other value itself */
    record Source(Path file, UnaryOperator<Value> evaluate) {}

    /** @param node null if there is none, as for {@code AWS::NoValue} */
    Value(Source source, String name, Mark mark, @Nullable Node node) {
        this.source = source;
        this.name = name;
        this.mark = mark;
        this.node = node;
    }

    /** Its key, or that of its list. */
    String name() {
        return name;
    }

    Mark mark() {
        return mark;
    }

    @Nullable
    Node unevaluated() {
        return node;
    }

    /** Another value in this one's place. */
    Value replacedBy(@Nullable Node other) {
        return new Value(source, name, mark, other);
    }

    Value replacedBy(String text) {
        return replacedBy(textNode(text));
    }

    Value replacedBy(List<String> texts) {
        return replacedBy(listNode(texts.stream().map(this::textNode).toList()));
    }

    Node textNode(String text) {
        return scalarNode(Tag.STR, text);
    }

    Node scalarNode(Tag tag, String text) {
        return new ScalarNode(tag, text, mark, mark, DumperOptions.ScalarStyle.PLAIN);
    }

    SequenceNode listNode(List<Node> nodes) {
        return new SequenceNode(Tag.SEQ, true, new ArrayList<>(nodes), mark, mark, DumperOptions.FlowStyle.BLOCK);
    }

    MappingNode mappingNode(List<NodeTuple> pairs) {
        return new MappingNode(Tag.MAP, true, new ArrayList<>(pairs), mark, mark, DumperOptions.FlowStyle.BLOCK);
    }

    Value evaluated() {
        if (evaluated == null) {
            require(!repeated, "appears twice");
            evaluated = source.evaluate.apply(this);
        }
        return evaluated;
    }

    boolean isGiven() {
        Node result = evaluated().node;
        return result != null && !result.getTag().equals(Tag.NULL);
    }

    boolean isMapping() {
        return evaluated().node instanceof MappingNode;
    }

    boolean isList() {
        return evaluated().node instanceof SequenceNode;
    }

    <T> Optional<T> ifGiven(Function<Value, T> read) {
        return isGiven() ? Optional.of(read.apply(this)) : Optional.empty();
    }

    Collection<Value> members() {
        return byKey().values();
    }

    Value member(String key) {
        return byKey().getOrDefault(key, new Value(source, key, mark, null));
    }

    /** Does not evaluate that member. */
    boolean has(String key) {
        return byKey().containsKey(key);
    }

    private Map<String, Value> byKey() {
        Value result = evaluated();
        if (result.members == null) {
            require(isMapping() || !isGiven(), "expected lines of the form 'name: value'");
            Map<String, Value> found = new LinkedHashMap<>();
            for (NodeTuple pair : result.node instanceof MappingNode map ? map.getValue() : List.<NodeTuple>of()) {
                Value key = child(pair.getKeyNode());
                Value member = new Value(source, key.text(), key.mark, pair.getValueNode());
                member.require(!member.name.startsWith("Fn::"), "this macro is not supported; expand it first");
                member.repeated = found.put(member.name, member) != null;
            }
            result.members = found;
        }
        return result.members;
    }

    /** A single value counts as a list of one. */
    List<Value> elements() {
        return positions().stream().filter(one -> one.evaluated().node != null).toList();
    }

    /** The elements, which it does not evaluate. */
    List<Value> positions() {
        Value result = evaluated();
        if (!(result.node instanceof SequenceNode list)) {
            return isGiven() ? List.of(this) : List.of();
        }
        if (result.elements == null) {
            result.elements = list.getValue().stream().map(this::child).toList();
        }
        return result.elements;
    }

    String text() {
        if (!(evaluated().node instanceof ScalarNode scalar) || !isGiven()) {
            throw wrong(isGiven() ? "expected a single value" : "is missing");
        }
        require(!scalar.getValue().contains("{{resolve:"), "a dynamic reference cannot be resolved; use a parameter");
        return scalar.getValue();
    }

    String textOr(String otherwise) {
        return ifGiven(Value::text).orElse(otherwise);
    }

    /** CloudFormation reads YAML 1.1, in which {@code yes} and {@code on} are true. */
    boolean flagOr(boolean otherwise) {
        String text = textOr(Boolean.toString(otherwise));
        require(text.matches("(?i)true|false|yes|no|on|off"), "must be true or false");
        return text.matches("(?i)true|yes|on");
    }

    int numberOr(int otherwise) {
        require(textOr("0").matches("-?\\d{1,9}"), "must be a whole number");
        return isGiven() ? Integer.parseInt(text()) : otherwise;
    }

    /** The whole value, without any intrinsic function. */
    Node plain() {
        return plain(0);
    }

    private Node plain(int depth) {
        require(depth <= DEPTH_MAX, "is nested more than " + DEPTH_MAX + " deep");
        if (isMapping()) {
            return mappingNode(members().stream()
                    .filter(member -> member.evaluated().node != null)
                    .map(member -> new NodeTuple(member.textNode(member.name), member.plain(depth + 1)))
                    .toList());
        }
        if (isList()) {
            return listNode(elements().stream().map(one -> one.plain(depth + 1)).toList());
        }
        Node scalar = evaluated().node;
        return scalarNode(scalar == null ? Tag.NULL : scalar.getTag(), textOr("null"));
    }

    /** The paths of the members that nobody has read, at any depth. */
    Stream<String> unread() {
        if (evaluated == null) {
            return Stream.empty();
        }
        Stream<String> inElements =
                Stream.ofNullable(evaluated.elements).flatMap(List::stream).flatMap(Value::unread);
        Stream<String> inMembers = (isMapping() ? members().stream() : Stream.<Value>empty())
                .flatMap(member -> member.evaluated == null
                        ? Stream.of(member.name)
                        : member.unread().map(path -> member.name + "." + path));
        return Stream.concat(inMembers, inElements).distinct();
    }

    void require(boolean condition, String cause) {
        if (!condition) {
            throw wrong(cause);
        }
    }

    CommandFailure wrong(String cause) {
        return new CommandFailure(ExitCode.ERROR, about(cause));
    }

    String about(String text) {
        return source.file + ", line " + (mark.getLine() + 1) + ": " + name + ": " + text;
    }

    private Value child(Node inner) {
        return new Value(source, name, inner.getStartMark(), inner);
    }
}
