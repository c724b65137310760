package io.sluice.client.cli.apply;

import io.sluice.client.cli.template.TemplateOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** The values of a template's parameters with {@code NoEcho}, which nothing prints. */
record NoEcho(List<String> values) {
    static final NoEcho NONE = new NoEcho(List.of());

    /** To hide a shorter one would garble every line, and so give it away. */
    private static final int CHARS_MIN = 4;

    static NoEcho read(YamlValue template, TemplateOptions options) throws IOException {
        List<String> values = new ArrayList<>();
        for (YamlValue parameter : template.member("Parameters").members()) {
            if (scalar(parameter.member("NoEcho")).equalsIgnoreCase("true")) {
                values.add(options.readSecret(parameter.name()).orElse(scalar(parameter.member("Default"))));
            }
        }
        values.removeIf(value -> value.length() < CHARS_MIN);
        return new NoEcho(values);
    }

    private static String scalar(YamlValue value) {
        return value.node() instanceof ScalarNode scalar ? scalar.getValue() : "";
    }

    String hiddenIn(String text) {
        String hidden = text;
        for (String value : values) {
            hidden = hidden.replace(value, Secrets.MASK);
        }
        return hidden;
    }
}
