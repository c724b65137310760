package io.sluice.node.machine.item;

import io.sluice.node.command.Reply;
import io.sluice.node.machine.item.expression.AttributeCodec;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.TableSettings;
import io.sluice.node.model.item.ValueType;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The key of a table, and the rows that its values lead to. */
record KeySchema(String table, List<String> attributes, TableSettings settings) {
    private static final int HASH_BYTES_MAX = 2_048;
    private static final int RANGE_BYTES_MAX = 1_024;

    static KeySchema of(View view, String name, ItemTable table) {
        TableSettings settings = ItemRows.settings(view, name);
        return new KeySchema(name, settings.keyOf(table), settings);
    }

    /** Empty unless {@code key} has the table's key attributes and no other. */
    Optional<Keys.Text> row(Item key) {
        if (key.attributes().size() != attributes.size() || !fits(key, attributes)) {
            return Optional.empty();
        }
        String range = attributes.size() == 1 ? "" : '.' + hex(key.value(attributes.get(1)));
        return Optional.of(new Keys.Text(partition(key.value(attributes.get(0))) + range));
    }

    /** The rows with this hash key are those from the result up to the result followed by a slash. */
    String partition(String hashValue) {
        return table + '/' + hex(hashValue);
    }

    /** Whether an item has valid values for the key of the table or of an index. */
    boolean fits(Item item, List<String> key) {
        return IntStream.range(0, key.size())
                .allMatch(i -> fits(item, key.get(i), i == 0 ? HASH_BYTES_MAX : RANGE_BYTES_MAX));
    }

    private boolean fits(Item item, String attribute, int bytesMax) {
        return Optional.of(item.value(attribute))
                .filter(text -> !text.isEmpty())
                .map(AttributeCodec::decode)
                .filter(value -> value.type() == settings.keyType(attribute)
                        && !value.text().isEmpty()
                        && value.bytes().length <= bytesMax)
                .isPresent();
    }

    Reply mismatch() {
        List<String> typed = attributes.stream()
                .map(attribute -> attribute + " of type " + settings.keyType(attribute))
                .toList();
        boolean oneString = attributes.size() == 1 && settings.keyType(attributes.get(0)) == ValueType.S;
        return ItemRows.invalid("The provided key element does not match the schema: it is "
                + (oneString ? "one string" : typed.get(0) + ",") + " of 1 to " + HASH_BYTES_MAX + " bytes"
                + (typed.size() == 1 ? "" : ", and " + typed.get(1) + ", of 1 to " + RANGE_BYTES_MAX + " bytes"));
    }

    private static String hex(String value) {
        return HexFormat.of().formatHex(value.getBytes(StandardCharsets.UTF_8));
    }
}
