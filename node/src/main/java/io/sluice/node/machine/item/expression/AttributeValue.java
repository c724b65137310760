package io.sluice.node.machine.item.expression;

import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ValueType;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A value of any type, unpacked for expressions. An item is a map. Equal values are equal records.
 *
 * @param text of a string, a canonical number or a boolean; of binary data one character for each byte
 * @param elements of a list, or of a set in the order of their texts
 * @param bytesMin a lower bound of its stored size
 */
public record AttributeValue(
        ValueType type,
        int bytesMin,
        String text,
        List<AttributeValue> elements,
        SortedMap<String, AttributeValue> members) {
    static AttributeValue scalar(ValueType type, String text) {
        return new AttributeValue(type, 1 + text.length(), text, List.of(), Collections.emptySortedMap());
    }

    static AttributeValue number(BigDecimal number) {
        String stored = Item.number(number)
                .orElseThrow(() -> new ExpressionException(
                        "The result has more than 38 significant digits, or an exponent beyond -130 to 125"));
        return scalar(ValueType.N, stored.substring(1));
    }

    /** A list or a set. */
    static AttributeValue collection(ValueType type, Stream<AttributeValue> given) {
        List<AttributeValue> elements = type.isSet()
                ? List.copyOf(given.collect(
                        Collectors.toCollection(() -> new TreeSet<>(Comparator.comparing(AttributeValue::text)))))
                : given.toList();
        return new AttributeValue(type, bytesOf(elements), "", elements, Collections.emptySortedMap());
    }

    static AttributeValue map(SortedMap<String, AttributeValue> members) {
        return new AttributeValue(ValueType.M, bytesOf(members.values()), "", List.of(), members);
    }

    private static int bytesOf(Collection<AttributeValue> values) {
        return 1 + values.stream().mapToInt(AttributeValue::bytesMin).sum();
    }

    BigDecimal decimal() {
        ExpressionException.requireType(type == ValueType.N);
        return new BigDecimal(text);
    }

    boolean isComparableTo(AttributeValue other) {
        return type == other.type && type.isOrdered();
    }

    /** For two values of one ordered type. Strings are ordered by their UTF-8 bytes. */
    public static int compare(AttributeValue one, AttributeValue other) {
        return one.type == ValueType.N
                ? one.decimal().compareTo(other.decimal())
                : Arrays.compareUnsigned(one.bytes(), other.bytes());
    }

    /** Of a string, a number or binary data. */
    public byte[] bytes() {
        return text.getBytes(type == ValueType.B ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
    }
}
