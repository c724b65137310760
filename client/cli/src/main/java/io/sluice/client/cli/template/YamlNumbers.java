package io.sluice.client.cli.template;

import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Tells which scalars of a template or a resource file are numbers. */
public final class YamlNumbers {
    /** Without what YAML 1.1 also takes, because 0777, +4917 and 12:30 are ids, phone numbers and times. */
    private static final Pattern DECIMAL = Pattern.compile("-?((0|[1-9]\\d*)(\\.\\d*)?|\\.\\d+)([eE][+-]?\\d{1,9})?");

    private YamlNumbers() {}

    /** The number as JSON writes it, with all its digits. */
    public static Optional<String> asJson(ScalarNode scalar) {
        return Optional.of(scalar.getValue())
                .filter(text -> !scalar.getTag().equals(Tag.STR)
                        && DECIMAL.matcher(text).matches())
                .map(text -> text.replaceFirst("^(-?)\\.", "$10.").replaceFirst("\\.(?!\\d)", ""));
    }
}
