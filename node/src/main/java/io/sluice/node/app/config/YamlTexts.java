package io.sluice.node.app.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads YAML with every value as the original text. YAML itself converts some texts to numbers and booleans:
 * {@code 0123} would become 83, and {@code no} false. Here the type of the key decides.
 */
final class YamlTexts {
    /** Looks like a space and often comes with text copied from a web page, but causes misleading YAML errors. */
    private static final char NO_BREAK_SPACE = '\u00A0';

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final YAMLFactory yaml = YAMLFactory.builder()
            .configure(StreamReadFeature.STRICT_DUPLICATE_DETECTION, true)
            .build();

    /** The document's tree; a null node if the document is empty. */
    JsonNode parse(String text) {
        try (YAMLParser parser = yaml.createParser(text)) {
            JsonToken first = parser.nextToken();
            JsonNode tree = first == null ? NODES.nullNode() : node(parser, first);
            RangeCheck.holds(parser.nextToken() == null, "", "has a second YAML document; only one is allowed");
            return tree;
        } catch (JsonProcessingException notYaml) {
            int hidden = text.indexOf(NO_BREAK_SPACE);
            if (hidden >= 0) {
                long line = 1
                        + text.substring(0, hidden)
                                .chars()
                                .filter(c -> c == '\n')
                                .count();
                throw new ConfigException("", "line " + line + " has a no-break space: type a space");
            }
            int line = notYaml.getLocation() == null ? 0 : notYaml.getLocation().getLineNr();
            throw new ConfigException(
                    "", "line " + line + " is not YAML: " + withoutExcerpts(notYaml.getOriginalMessage()));
        } catch (IOException impossible) {
            throw new IllegalStateException("a text cannot fail to be read", impossible);
        }
    }

    /** The parser quotes lines of the file, which may have a URL with a password. */
    private static String withoutExcerpts(String message) {
        return message.replaceAll("(?m)^ {4}.*\\n?", "");
    }

    private static JsonNode node(YAMLParser parser, JsonToken token) throws IOException {
        if (parser.isCurrentAlias()) {
            throw new ConfigException(
                    "",
                    "line " + parser.currentTokenLocation().getLineNr() + " uses the YAML alias *" + parser.getText()
                            + ", which is not supported: write the value itself");
        }
        return switch (token) {
            case START_OBJECT -> map(parser);
            case START_ARRAY -> list(parser);
            case VALUE_NULL -> NODES.nullNode();
            default -> NODES.textNode(parser.getText());
        };
    }

    private static ObjectNode map(YAMLParser parser) throws IOException {
        ObjectNode map = NODES.objectNode();
        for (@Nullable String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
            map.set(key, node(parser, parser.nextToken()));
        }
        return map;
    }

    private static ArrayNode list(YAMLParser parser) throws IOException {
        ArrayNode list = NODES.arrayNode();
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            list.add(node(parser, token));
        }
        return list;
    }
}
