package io.sluice.client.cli.apply;

import com.fasterxml.jackson.databind.node.TextNode;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.setting.Setting;
import io.sluice.client.cli.setting.SettingTable;
import io.sluice.client.cli.setting.SettingType;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.template.YamlNumbers;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A value of a YAML file that knows its place, for errors. Scalars are taken as they are written, so {@code 007} and
 * {@code no} stay texts.
 *
 * @param name its key, or that of its list
 * @param node null if the file does not have it
 */
record YamlValue(Path file, int line, String name, @Nullable Node node) {
    private static final int JSON_CHARS_MAX = 256 * 1024;
    private static final int JSON_DEPTH_MAX = 50;
    private static final int ALIASES_MAX = 10_000;

    YamlValue {
        if (node != null && !node.getTag().startsWith(Tag.PREFIX)) {
            throw new YamlValue(file, line, name, null)
                    .wrong("the tag " + node.getTag() + " is not supported; write the value itself, or quote it");
        }
    }

    /** How scalars without quotes become JSON. */
    enum Scalars {
        /** As YAML 1.2 means them. */
        TYPED,
        /** The same, but an account's number is a text. */
        POLICY,
        /** Only JSON's own spellings are no texts, so {@code True} is one. */
        LITERAL
    }

    static YamlValue parse(Path file, String text) throws IOException {
        LoaderOptions options = new LoaderOptions();
        options.setMergeOnCompose(true);
        options.setMaxAliasesForCollections(ALIASES_MAX);
        try {
            YamlValue root = new YamlValue(file, 1, "the file", null);
            for (Node node : new Yaml(options).composeAll(new StringReader(JsonText.asYaml(text)))) {
                YamlValue document = root.child(node);
                if (document.isGiven()) {
                    document.require(!root.isGiven(), "has a second document; join them, or apply each alone");
                    root = document;
                }
            }
            return root;
        } catch (MarkedYAMLException e) {
            String cause = (e.getContext() == null ? "" : e.getContext() + ", ") + e.getProblem();
            throw new YamlValue(file, e.getProblemMark().getLine() + 1, "invalid YAML", null).wrong(cause);
        } catch (YAMLException e) {
            throw new IOException(file + ": invalid YAML: " + e.getMessage(), e);
        }
    }

    CommandFailure wrong(String cause) {
        return new CommandFailure(ExitCode.ERROR, about(cause));
    }

    String about(String text) {
        return file + ", line " + line + ": " + name + ": " + text;
    }

    /** Makes a call whose refusal is this value's fault. */
    <T> T blame(Supplier<T> call) {
        try {
            return call.get();
        } catch (SluiceException.Rejected | IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    boolean isGiven() {
        return node != null && !node.getTag().equals(Tag.NULL);
    }

    /** The values of a mapping, in the file's order. */
    List<YamlValue> members() {
        if (!(node instanceof MappingNode mapping)) {
            require(!isGiven(), "expected lines of the form 'name: value'");
            return List.of();
        }
        Map<String, YamlValue> members = new LinkedHashMap<>();
        for (NodeTuple pair : mapping.getValue()) {
            YamlValue key = child(pair.getKeyNode());
            YamlValue member = new YamlValue(file, key.line, key.text(), pair.getValueNode());
            member.require(members.putIfAbsent(member.name, member) == null, "appears twice");
        }
        return List.copyOf(members.values());
    }

    YamlValue member(String key) {
        return members().stream()
                .filter(member -> member.name.equals(key))
                .findFirst()
                .orElse(new YamlValue(file, line, key, null));
    }

    /** Keys that begin with {@code x-} are free for anchors, as in Compose files. */
    void allowOnly(String... keys) {
        members()
                .forEach(member -> member.require(
                        List.of(keys).contains(member.name) || member.name.startsWith("x-"),
                        "unknown key; expected " + String.join(", ", keys)));
    }

    /** A single value counts as a list of one. */
    List<YamlValue> elements() {
        return node instanceof SequenceNode list
                ? list.getValue().stream().map(this::child).toList()
                : isGiven() ? List.of(this) : List.of();
    }

    String text() {
        if (!(node instanceof ScalarNode scalar)) {
            throw wrong(node == null ? "is missing" : "expected a single value");
        }
        return scalar.getValue();
    }

    <T> Optional<T> ifGiven(Function<YamlValue, T> read) {
        return isGiven() ? Optional.of(read.apply(this)) : Optional.empty();
    }

    int number(int min, int max) {
        return blame(() -> SettingType.number(text(), min, max));
    }

    boolean flag() {
        return blame(() -> SettingType.FLAG.inFile().apply(List.of(text())));
    }

    /** Applies the members that are settings of the table. */
    <T> T applyTo(T before, SettingTable<T> table) {
        T changed = before;
        for (Setting<T, ?> setting : table.rows()) {
            YamlValue value = member(setting.key());
            if (value.isGiven()) {
                T subject = changed;
                List<String> texts = (setting.type().repeatable() ? value.elements() : List.of(value))
                        .stream().map(YamlValue::text).toList();
                changed = value.blame(() -> setting.fromFile(texts).apply(subject));
            }
        }
        return changed;
    }

    /** A mapping or a list as JSON, null as the empty text, and anything else as its text. */
    String textOrJson(Scalars scalars) {
        if (!isGiven()) {
            return "";
        }
        return node instanceof ScalarNode
                ? text()
                : appendJson(new StringBuilder(), 0, scalars).toString();
    }

    void require(boolean condition, String cause) {
        if (!condition) {
            throw wrong(cause);
        }
    }

    private StringBuilder appendJson(StringBuilder json, int depth, Scalars scalars) {
        require(depth <= JSON_DEPTH_MAX && json.length() <= JSON_CHARS_MAX, "is too large or too deeply nested");
        if (node instanceof ScalarNode scalar) {
            return json.append(json(scalar, scalars));
        }
        boolean mapping = node instanceof MappingNode;
        String separator = "";
        json.append(mapping ? '{' : '[');
        for (YamlValue part : mapping ? members() : elements()) {
            part.appendJson(
                    json.append(separator).append(mapping ? TextNode.valueOf(part.name) + ":" : ""),
                    depth + 1,
                    scalars);
            separator = ",";
        }
        return json.append(mapping ? '}' : ']');
    }

    private static String json(ScalarNode scalar, Scalars scalars) {
        String text = scalar.getValue();
        if (scalar.getTag().equals(Tag.STR) || (scalars == Scalars.POLICY && text.matches("\\d{12}"))) {
            return TextNode.valueOf(text).toString();
        }
        String meant = text;
        if (scalars != Scalars.LITERAL && scalar.getTag().equals(Tag.NULL) && !text.isEmpty()) {
            meant = "null";
        } else if (scalars != Scalars.LITERAL && scalar.getTag().equals(Tag.BOOL)) {
            meant = text.toLowerCase(Locale.ROOT);
        }
        return meant.matches("true|false|null")
                ? meant
                : YamlNumbers.asJson(scalar).orElse(TextNode.valueOf(text).toString());
    }

    private YamlValue child(Node inner) {
        return new YamlValue(file, inner.getStartMark().getLine() + 1, name, inner);
    }
}
