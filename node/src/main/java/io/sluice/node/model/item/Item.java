package io.sluice.node.model.item;

import io.sluice.node.model.Limits;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An item of a table, or a part of one. Each value is a letter for its type and a canonical text, so equal values have
 * equal texts.
 */
public record Item(SortedMap<String, String> attributes) {
    public Item {
        attributes = PackedAttributes.of(attributes);
    }

    /** Stands for an item that does not exist: every other has its key. */
    public static final Item NONE = new Item(new TreeMap<>());

    public static final String STRING = "S";
    public static final String NUMBER = "N";

    /** Two bytes for each character, and eight for each attribute, of which the smallest have three characters. */
    public static final int HEAP_BYTES_MAX = 5 * Limits.ITEM_BYTES_MAX;

    private static final int DIGITS_MAX = 38;
    private static final int EXPONENT_MIN = -130;
    private static final int EXPONENT_MAX = 125;

    /** The value of a number; empty if DynamoDB cannot store it. */
    public static Optional<String> number(BigDecimal given) {
        BigDecimal number = given.stripTrailingZeros();
        long exponent = number.precision() - 1L - number.scale();
        return number.precision() <= DIGITS_MAX && exponent >= EXPONENT_MIN && exponent <= EXPONENT_MAX
                ? Optional.of(NUMBER + number.toPlainString())
                : Optional.empty();
    }

    public boolean exists() {
        return !attributes.isEmpty();
    }

    /** Empty if it has no such attribute. */
    public String value(String attribute) {
        return attributes.getOrDefault(attribute, "");
    }

    public int sizeBytes() {
        return attributes.entrySet().stream()
                .mapToInt(one -> (one.getKey() + one.getValue()).getBytes(StandardCharsets.UTF_8).length)
                .sum();
    }

    /** At most {@link #HEAP_BYTES_MAX} for an item that may be stored. */
    public int heapBytes() {
        return 128 + PackedAttributes.of(attributes).heapBytes();
    }

    public Item only(List<String> names) {
        SortedMap<String, String> kept = new TreeMap<>(attributes);
        kept.keySet().retainAll(names);
        return new Item(kept);
    }

    public boolean meets(List<ItemCondition> conditions) {
        return conditions.stream().allMatch(one -> value(one.attribute()).equals(one.value()) == one.equal());
    }
}
