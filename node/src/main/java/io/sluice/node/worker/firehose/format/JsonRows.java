package io.sluice.node.worker.firehose.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.Preconditions;
import io.sluice.api.v1.JsonDeserializer;
import io.sluice.api.v1.OpenXJsonOptions;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;

/**
 * Converts JSON to rows of Parquet. A writer cannot take half a row back, so a conversion checks everything and returns
 * what writes it. Keys without a column are dropped, and missing ones are null.
 */
final class JsonRows {
    /** Rounding 1e999999999 would take hours. */
    private static final int DIGITS_MAX = 400;

    private final OpenXJsonOptions options;
    private final JsonTimes times;

    JsonRows(JsonDeserializer deserializer) {
        this.options = deserializer.getOpenXJsonSerDe();
        this.times = JsonTimes.of(deserializer.getHiveJsonSerDe().getTimestampFormatsList());
    }

    /** Throws {@link BadRecord} with the column that does not fit. */
    Consumer<RecordConsumer> fields(JsonNode object, GroupType type) {
        Map<String, JsonNode> values = new HashMap<>();
        object.properties().forEach(member -> values.put(normalized(member.getKey()), member.getValue()));
        List<Consumer<RecordConsumer>> fields = new ArrayList<>();
        for (int i = 0; i < type.getFieldCount(); i++) {
            String name = type.getFieldName(i);
            JsonNode value = values.get(normalized(options.getColumnToJsonKeyMappingsOrDefault(name, name)));
            try {
                if (value != null) {
                    fields.add(nullable(type, i, value));
                }
            } catch (IllegalArgumentException | ArithmeticException | DateTimeException unfit) {
                throw new BadRecord("The value of " + name + " does not fit the type of that column.");
            }
        }
        return out -> fields.forEach(field -> field.accept(out));
    }

    private String normalized(String key) {
        String name = options.getConvertDotsInJsonKeysToUnderscores() ? key.replace('.', '_') : key;
        return options.hasCaseInsensitive() && !options.getCaseInsensitive() ? name : name.toLowerCase(Locale.ROOT);
    }

    private Consumer<RecordConsumer> nullable(GroupType parent, int index, JsonNode value) {
        return field(parent, index, value.isNull() ? List.of() : List.of(convert(value, parent.getType(index))));
    }

    private Consumer<RecordConsumer> convert(JsonNode value, Type type) {
        if (type.isPrimitive()) {
            return primitive(value.isContainerNode() ? value.toString() : value.asText(), type.asPrimitiveType());
        }
        boolean list = LogicalTypeAnnotation.listType().equals(type.getLogicalTypeAnnotation());
        Preconditions.checkArgument(list ? value.isArray() : value.isObject());
        if (type.getLogicalTypeAnnotation() == null) {
            return group(fields(value, type.asGroupType()));
        }
        GroupType entry = type.asGroupType().getType(0).asGroupType();
        Stream<Consumer<RecordConsumer>> entries = list
                ? value.valueStream().map(element -> nullable(entry, 0, element))
                : value.propertyStream()
                        .map(member -> nullable(entry, 0, TextNode.valueOf(member.getKey()))
                                .andThen(nullable(entry, 1, member.getValue())));
        return group(field(type.asGroupType(), 0, entries.map(JsonRows::group).toList()));
    }

    /** As on AWS, a number may be in quotes, and a string takes any value as its JSON. */
    private Consumer<RecordConsumer> primitive(String text, PrimitiveType type) {
        LogicalTypeAnnotation meaning = type.getLogicalTypeAnnotation();
        return switch (type.getPrimitiveTypeName()) {
            case BOOLEAN -> write(RecordConsumer::addBoolean, flag(text));
            case INT32 ->
                write(
                        RecordConsumer::addInteger,
                        meaning instanceof IntLogicalTypeAnnotation sized
                                ? integer(text, sized.getBitWidth())
                                : Math.toIntExact(LocalDate.ofInstant(times.read(text), ZoneOffset.UTC)
                                        .toEpochDay()));
            case INT64 ->
                write(
                        RecordConsumer::addLong,
                        meaning == null ? number(text).longValueExact() : micros(times.read(text)));
            case FLOAT -> write(RecordConsumer::addFloat, finite(number(text).floatValue()));
            case DOUBLE -> write(RecordConsumer::addDouble, finite(number(text).doubleValue()));
            default ->
                write(
                        RecordConsumer::addBinary,
                        meaning instanceof DecimalLogicalTypeAnnotation decimal
                                ? decimal(text, decimal)
                                : Binary.fromString(text));
        };
    }

    private static <N extends Number> N finite(N number) {
        Preconditions.checkArgument(Double.isFinite(number.doubleValue()));
        return number;
    }

    private static boolean flag(String text) {
        Preconditions.checkArgument(text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false"));
        return Boolean.parseBoolean(text);
    }

    private static int integer(String text, int bits) {
        BigInteger whole = number(text).toBigIntegerExact();
        Preconditions.checkArgument(whole.bitLength() < bits);
        return whole.intValue();
    }

    private static long micros(Instant time) {
        return Math.addExact(Math.multiplyExact(time.getEpochSecond(), 1_000_000), time.getNano() / 1_000);
    }

    private static Binary decimal(String text, DecimalLogicalTypeAnnotation type) {
        BigDecimal rounded = number(text).setScale(type.getScale(), RoundingMode.HALF_UP);
        Preconditions.checkArgument(rounded.precision() <= type.getPrecision());
        byte[] digits = rounded.unscaledValue().toByteArray();
        byte[] padded = new byte[HiveSchema.DECIMAL_BYTES];
        Arrays.fill(padded, (byte) (rounded.signum() < 0 ? -1 : 0));
        System.arraycopy(digits, 0, padded, padded.length - digits.length, digits.length);
        return Binary.fromConstantByteArray(padded);
    }

    private static BigDecimal number(String text) {
        Preconditions.checkArgument(text.length() <= DIGITS_MAX);
        BigDecimal number = new BigDecimal(text);
        Preconditions.checkArgument(number.scale() >= -DIGITS_MAX && number.scale() <= DIGITS_MAX);
        return number;
    }

    private static <T> Consumer<RecordConsumer> write(BiConsumer<RecordConsumer, T> method, T value) {
        return out -> method.accept(out, value);
    }

    private static Consumer<RecordConsumer> group(Consumer<RecordConsumer> fields) {
        return out -> {
            out.startGroup();
            fields.accept(out);
            out.endGroup();
        };
    }

    private static Consumer<RecordConsumer> field(GroupType parent, int index, List<Consumer<RecordConsumer>> values) {
        return out -> {
            if (!values.isEmpty()) {
                out.startField(parent.getFieldName(index), index);
                values.forEach(value -> value.accept(out));
                out.endField(parent.getFieldName(index), index);
            }
        };
    }
}
