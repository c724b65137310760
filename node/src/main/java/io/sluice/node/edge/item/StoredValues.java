package io.sluice.node.edge.item;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.sluice.api.v1.ItemAttributes;
import io.sluice.api.v1.ItemValue;
import io.sluice.node.machine.item.expression.AttributeCodec;
import io.sluice.node.model.Limits;
import io.sluice.node.model.item.Item;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts between the values of the API and the canonical texts of an {@link Item}. */
final class StoredValues {
    private static final int DEPTH_MAX = AttributeCodec.DEPTH_MAX;
    private static final int NAME_CHARS_MAX = 255;
    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(\\d{1,200}(\\.\\d{0,200})?|\\.\\d{1,200})([eE][+-]?\\d{1,4})?");

    private StoredValues() {}

    static Item item(ItemAttributes given) {
        ItemErrors.require(
                given.getSerializedSize() <= 2 * Limits.ITEM_BYTES_MAX,
                "Item size has exceeded the maximum allowed size of " + Limits.ITEM_BYTES_MAX + " bytes");
        SortedMap<String, String> attributes = new TreeMap<>();
        given.getAttributesMap().forEach((name, value) -> attributes.put(name(name), text(value)));
        return new Item(attributes);
    }

    static ItemAttributes shown(Item item) {
        ItemAttributes.Builder shown = ItemAttributes.newBuilder();
        item.attributes().forEach((name, text) -> shown.putAttributes(name, value(text)));
        return shown.build();
    }

    static String name(String name) {
        ItemErrors.require(
                !name.isEmpty() && name.length() <= NAME_CHARS_MAX,
                "An attribute name has 1 to " + NAME_CHARS_MAX + " characters.");
        return unicode(name);
    }

    static String text(ItemValue given) {
        ItemValue value = canonical(given, 1);
        if (value.hasS()) {
            return Item.STRING + value.getS();
        }
        return value.hasN()
                ? Item.NUMBER + value.getN()
                : AttributeCodec.MESSAGE + Base64.getEncoder().encodeToString(value.toByteArray());
    }

    private static ItemValue value(String text) {
        String content = text.substring(1);
        try {
            return switch (text.substring(0, 1)) {
                case Item.STRING -> ItemValue.newBuilder().setS(content).build();
                case Item.NUMBER -> ItemValue.newBuilder().setN(content).build();
                default -> ItemValue.parseFrom(Base64.getDecoder().decode(content));
            };
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("unreadable value", e);
        }
    }

    /** With sets and maps sorted, and numbers in their shortest form. */
    private static ItemValue canonical(ItemValue given, int depth) {
        ItemErrors.require(depth <= DEPTH_MAX, "Values can be nested at most " + DEPTH_MAX + " levels deep.");
        ItemErrors.require(
                given.getAllFields().size() == 1 && given.hasNull() == given.getNull(),
                "Supplied AttributeValue must contain exactly one of the supported datatypes, and a set may"
                        + " not be empty");
        ItemValue.Builder value = ItemValue.newBuilder();
        if (given.hasS()) {
            value.setS(unicode(given.getS()));
        } else if (given.hasN()) {
            value.setN(number(given.getN()));
        } else if (given.hasM()) {
            ItemAttributes.Builder map = value.getMBuilder();
            new TreeMap<>(given.getM().getAttributesMap())
                    .forEach((name, inner) -> map.putAttributes(name(name), canonical(inner, depth + 1)));
        } else if (given.hasL()) {
            value.getLBuilder()
                    .addAllValues(given.getL().getValuesList().stream()
                            .map(inner -> canonical(inner, depth + 1))
                            .toList());
        } else {
            value.mergeFrom(given)
                    .clearSs()
                    .addAllSs(set(given.getSsList().stream()
                            .map(StoredValues::unicode)
                            .sorted()))
                    .clearNs()
                    .addAllNs(set(
                            given.getNsList().stream().map(StoredValues::number).sorted()))
                    .clearBs()
                    .addAllBs(set(given.getBsList().stream().sorted(ByteString.unsignedLexicographicalComparator())));
        }
        return value.build();
    }

    private static <T> List<T> set(Stream<T> sorted) {
        List<T> elements = sorted.toList();
        ItemErrors.require(new HashSet<>(elements).size() == elements.size(), "Input collection contains duplicates.");
        return elements;
    }

    private static String number(String text) {
        return Optional.of(text)
                .filter(NUMBER.asMatchPredicate())
                .map(BigDecimal::new)
                .flatMap(Item::number)
                .orElseThrow(() -> ItemErrors.invalid(
                        "A number is decimal, with at most 38 significant digits and an exponent from -130 to 125."))
                .substring(1);
    }

    /** Half a surrogate pair would not survive the log. */
    static String unicode(String text) {
        ItemErrors.require(
                text.codePoints().noneMatch(point -> Character.getType(point) == Character.SURROGATE),
                "A text is not valid Unicode.");
        return text;
    }
}
