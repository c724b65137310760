package io.sluice.node.machine.item.expression;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ValueType;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Unpacks and packs the texts of an {@link Item}. Other types than strings and numbers are stored as the API's message
 * {@code ItemValue}. It is written field by field here, because generated code promises no order for maps.
 */
public final class AttributeCodec {
    /** Neither string nor number: its message follows in base64. */
    public static final String MESSAGE = "V";

    public static final int DEPTH_MAX = 16;

    private AttributeCodec() {}

    public static AttributeValue decode(Item item) {
        SortedMap<String, AttributeValue> members = new TreeMap<>();
        item.attributes().forEach((name, text) -> members.put(name, decode(text)));
        return AttributeValue.map(members);
    }

    public static AttributeValue decode(String text) {
        return text.startsWith(MESSAGE)
                ? read(ByteString.copyFrom(Base64.getDecoder().decode(text.substring(1))))
                : AttributeValue.scalar(ValueType.valueOf(text.substring(0, 1)), text.substring(1));
    }

    static Item encodeItem(AttributeValue item) {
        ExpressionException.requireSize(item.bytesMin());
        SortedMap<String, String> attributes = new TreeMap<>();
        item.members().forEach((name, value) -> attributes.put(name, encode(value)));
        return new Item(attributes);
    }

    public static String encode(AttributeValue value) {
        return value.type() == ValueType.S || value.type() == ValueType.N
                ? value.type() + value.text()
                : MESSAGE + Base64.getEncoder().encodeToString(write(value, 1).toByteArray());
    }

    private static AttributeValue read(ByteString message) {
        UnknownFieldSet fields = parse(message);
        ValueType type = Arrays.stream(ValueType.values())
                .filter(one -> fields.hasField(one.number()))
                .findFirst()
                .orElseThrow();
        Field field = fields.getField(type.number());
        List<ByteString> parts = field.getLengthDelimitedList();
        return switch (type) {
            case S, N, B -> scalar(type, parts.get(0));
            case NULL, BOOL ->
                AttributeValue.scalar(type, field.getVarintList().get(0).toString());
            case SS, NS, BS ->
                AttributeValue.collection(type, parts.stream().map(part -> scalar(type.elementType(), part)));
            case L ->
                AttributeValue.collection(
                        type, repeated(parts.get(0), 1).stream().map(AttributeCodec::read));
            case M -> {
                SortedMap<String, AttributeValue> members = new TreeMap<>();
                for (ByteString entry : repeated(parts.get(0), 1)) {
                    members.put(
                            repeated(entry, 1).get(0).toStringUtf8(),
                            read(repeated(entry, 2).get(0)));
                }
                yield AttributeValue.map(members);
            }
        };
    }

    private static AttributeValue scalar(ValueType type, ByteString bytes) {
        return AttributeValue.scalar(
                type, bytes.toString(type == ValueType.B ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8));
    }

    private static List<ByteString> repeated(ByteString message, int number) {
        return parse(message).getField(number).getLengthDelimitedList();
    }

    private static UnknownFieldSet parse(ByteString message) {
        try {
            return UnknownFieldSet.parseFrom(message);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("unreadable value", e);
        }
    }

    private static ByteString write(AttributeValue value, int depth) {
        ExpressionException.require(depth <= DEPTH_MAX, "Values can be nested at most " + DEPTH_MAX + " levels deep.");
        int number = value.type().number();
        return switch (value.type()) {
            case S, N, B -> field(number, ByteString.copyFrom(value.bytes()));
            case NULL, BOOL -> message(number, Field.newBuilder().addVarint(Long.parseLong(value.text())));
            case SS, NS, BS ->
                fields(number, value.elements().stream().map(element -> ByteString.copyFrom(element.bytes())));
            case L -> field(number, fields(1, value.elements().stream().map(element -> write(element, depth + 1))));
            case M ->
                field(number, fields(1, value.members().entrySet().stream().map(member -> entry(member, depth + 1))));
        };
    }

    private static ByteString entry(Map.Entry<String, AttributeValue> member, int depth) {
        return field(1, ByteString.copyFromUtf8(member.getKey())).concat(field(2, write(member.getValue(), depth)));
    }

    private static ByteString field(int number, ByteString content) {
        return fields(number, Stream.of(content));
    }

    private static ByteString fields(int number, Stream<ByteString> contents) {
        Field.Builder field = Field.newBuilder();
        contents.forEachOrdered(field::addLengthDelimited);
        return message(number, field);
    }

    private static ByteString message(int number, Field.Builder field) {
        return UnknownFieldSet.newBuilder()
                .addField(number, field.build())
                .build()
                .toByteString();
    }
}
