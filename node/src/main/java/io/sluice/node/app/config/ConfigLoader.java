package io.sluice.node.app.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Loads a node's configuration. Environment variables override the YAML file, which overrides the defaults. */
public final class ConfigLoader {
    private static final int FILE_BYTES_MAX = 4 << 20;

    private final YamlTexts yaml = new YamlTexts();
    private final Map<String, String> variables;

    public ConfigLoader(Map<String, String> variables) {
        this.variables = Map.copyOf(variables);
    }

    /**
     * Loads and validates the configuration.
     *
     * @param file the YAML file; empty to use only defaults and environment variables
     * @throws ConfigException with the key and the reason if anything is invalid
     */
    public NodeConfig load(Optional<Path> file) {
        ObjectNode tree = file.isPresent() ? parse(file.get()) : JsonNodeFactory.instance.objectNode();
        Environment environment = new Environment(yaml, variables);
        environment.overlay(tree, NodeConfig.class);
        try {
            return RecordBinder.bind(NodeConfig.class, tree, NodeConfig.defaults());
        } catch (ConfigException complaint) {
            throw environment.explain(complaint);
        }
    }

    private ObjectNode parse(Path file) {
        JsonNode tree;
        try {
            tree = yaml.parse(SavedText.read(file, FILE_BYTES_MAX));
        } catch (IOException unreadable) {
            throw new ConfigException("", String.valueOf(unreadable.getMessage()));
        }
        if (tree.isNull()) {
            return JsonNodeFactory.instance.objectNode();
        }
        if (tree instanceof ObjectNode keys) {
            return keys;
        }
        throw new ConfigException("", "must be a map of keys");
    }
}
