package io.sluice.client.cli.template;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Converts the values of a template to JSON. */
final class Json {
    private static final ObjectMapper MAPPER = new ObjectMapper()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);

    private Json() {}

    static JsonNode of(Value value) {
        return of(value.plain());
    }

    /** For a property that may be a mapping, or a text that holds one. */
    static ObjectNode object(Value value) {
        if ((value.isMapping() ? of(value) : parse(value)) instanceof ObjectNode object) {
            return object;
        }
        throw value.wrong("must be a JSON object");
    }

    /** AWS overlooks closing braces at the end, and its own samples have them. */
    private static @Nullable JsonNode parse(Value value) {
        try (JsonParser parser = MAPPER.createParser(value.text())) {
            JsonNode parsed = MAPPER.readTree(parser);
            String rest = value.text().substring((int) parser.currentLocation().getCharOffset());
            value.require(rest.matches("[\\s}]*"), "has more than one JSON value");
            return parsed;
        } catch (IOException e) {
            throw value.wrong("is no JSON: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    static ObjectNode newObject() {
        return MAPPER.createObjectNode();
    }

    private static JsonNode of(Node node) {
        if (node instanceof MappingNode mapping) {
            ObjectNode object = newObject();
            mapping.getValue()
                    .forEach(pair -> object.set(((ScalarNode) pair.getKeyNode()).getValue(), of(pair.getValueNode())));
            return object;
        }
        if (node instanceof SequenceNode list) {
            return MAPPER.createArrayNode()
                    .addAll(list.getValue().stream().map(Json::of).toList());
        }
        String text = ((ScalarNode) node).getValue();
        if (node.getTag().equals(Tag.NULL)) {
            return MAPPER.nullNode();
        }
        if (node.getTag().equals(Tag.BOOL)) {
            return BooleanNode.valueOf(text.matches("(?i)true|yes|on"));
        }
        return YamlNumbers.asJson((ScalarNode) node)
                .<JsonNode>map(number -> new DecimalNode(new BigDecimal(number)))
                .orElseGet(() -> TextNode.valueOf(text));
    }
}
