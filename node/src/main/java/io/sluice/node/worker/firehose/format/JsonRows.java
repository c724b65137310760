package io.sluice.node.worker.firehose.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.Preconditions;
import com.google.common.base.Utf8;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.sluice.api.v1.JsonDeserializer;
import io.sluice.api.v1.OpenXJsonOptions;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;

/**
 * Converts JSON to rows of Parquet. A writer cannot take half a row back, so a conversion checks everything and returns
 * what writes it. Keys without a column are dropped, and missing ones are null.
 */
final class JsonRows {
    /** Rounding 1e999999999 would take hours. */
    private static final int DIGITS_MAX = 400;

    /** Each is held as a few objects until its row is written. No record has so many, unless columns share a key. */
    private static final int VALUES_MAX = 300_000;

    /** About what a null takes in the levels of its column. */
    private static final int NULL_BITS = 4;

    private static final JsonNode AMBIGUOUS = MissingNode.getInstance();

    private final MessageType schema;
    private final OpenXJsonOptions options;
    private final JsonTimes times;
    private final RecordRules rules;

    /** The primitive columns within each field, which all get a null if it is missing. */
    private final IdentityHashMap<Type, Integer> columnCounts = new IdentityHashMap<>();

    /** For each struct, the fields that a normalized key fills. So a record's work follows its keys, not the schema. */
    private final IdentityHashMap<Type, ListMultimap<String, Integer>> fieldsByKey = new IdentityHashMap<>();

    /** @param bytes what its values and nulls take before they are compressed */
    record Row(Consumer<RecordConsumer> writer, long bytes) {}

    /** A row would take more memory than it may. */
    static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private TooLarge() {
            super(null, null, false, false);
        }
    }

    JsonRows(MessageType schema, JsonDeserializer deserializer, RecordRules rules) {
        this.schema = schema;
        this.options = deserializer.getOpenXJsonSerDe();
        this.times = rules.times(deserializer.getHiveJsonSerDe().getTimestampFormatsList());
        this.rules = rules;
        index(schema);
    }

    private int index(Type type) {
        int count = type.isPrimitive()
                ? 1
                : type.asGroupType().getFields().stream().mapToInt(this::index).sum();
        columnCounts.put(type, count);
        if (!type.isPrimitive()) {
            GroupType group = type.asGroupType();
            fieldsByKey.put(
                    type,
                    Multimaps.index(
                            IntStream.range(0, group.getFieldCount()).iterator(),
                            field -> normalized(keyOf(group.getFieldName(field)))));
        }
        return count;
    }

    /** Throws {@link BadRecord} with the column that does not fit, or {@link TooLarge}. */
    Row convert(JsonNode object, long bytesMax) {
        Conversion conversion = new Conversion(bytesMax);
        return new Row(conversion.fields(object, schema), conversion.bits / Byte.SIZE);
    }

    private String keyOf(String column) {
        return options.getColumnToJsonKeyMappingsOrDefault(column, column);
    }

    private String normalized(String key) {
        String name = options.getConvertDotsInJsonKeysToUnderscores() ? key.replace('.', '_') : key;
        return options.hasCaseInsensitive() && !options.getCaseInsensitive() ? name : name.toLowerCase(Locale.ROOT);
    }

    /** Of one record. It counts each value as it makes it, because several columns can take the same one. */
    private final class Conversion {
        private final long bytesMax;
        private long bits;
        private long values;

        Conversion(long bytesMax) {
            this.bytesMax = bytesMax;
        }

        private void count(long moreBits) {
            bits += moreBits;
            if (bits / Byte.SIZE > bytesMax || values > VALUES_MAX) {
                throw new TooLarge();
            }
        }

        Consumer<RecordConsumer> fields(JsonNode object, GroupType type) {
            ListMultimap<String, Integer> byKey = Objects.requireNonNull(fieldsByKey.get(type));
            SortedMap<Integer, JsonNode> similar = new TreeMap<>();
            object.properties()
                    .forEach(member -> byKey.get(normalized(member.getKey()))
                            .forEach(index -> similar.merge(
                                    index,
                                    member.getValue(),
                                    (earlier, later) -> rules == RecordRules.LOOSE ? later : AMBIGUOUS)));
            List<Consumer<RecordConsumer>> fields = new ArrayList<>();
            int missingColumns = columnsIn(type);
            for (Map.Entry<Integer, JsonNode> found : similar.entrySet()) {
                String key = keyOf(type.getFieldName(found.getKey()));
                fields.add(column(
                        type,
                        found.getKey(),
                        rules != RecordRules.LOOSE && object.has(key) ? object.get(key) : found.getValue()));
                missingColumns -= columnsIn(type.getType(found.getKey()));
            }
            count((long) NULL_BITS * missingColumns);
            return out -> fields.forEach(field -> field.accept(out));
        }

        private Consumer<RecordConsumer> column(GroupType parent, int index, JsonNode value) {
            String name = parent.getFieldName(index);
            if (value.isMissingNode()) {
                throw new BadRecord("Several keys match the column " + name + ", and none has its spelling.");
            }
            try {
                return nullable(parent, index, value);
            } catch (DateTimeException unfit) {
                throw new BadRecord("The value of " + name + " is no time: " + unfit.getMessage() + ".");
            } catch (IllegalArgumentException | ArithmeticException unfit) {
                throw new BadRecord("The value of " + name + " does not fit the type of that column.");
            }
        }

        private int columnsIn(Type type) {
            return columnCounts.getOrDefault(type, 1);
        }

        private Consumer<RecordConsumer> nullable(GroupType parent, int index, JsonNode value) {
            values++;
            Type type = parent.getType(index);
            // A struct counts its own missing fields.
            if (value.isNull()
                    || (value.isContainerNode() && value.isEmpty() && type.getLogicalTypeAnnotation() != null)) {
                count((long) NULL_BITS * columnsIn(type));
            }
            return field(parent, index, value.isNull() ? List.of() : List.of(convert(value, type)));
        }

        private Consumer<RecordConsumer> convert(JsonNode value, Type type) {
            if (type.isPrimitive()) {
                return primitive(value, type.asPrimitiveType());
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
            return group(
                    field(type.asGroupType(), 0, entries.map(JsonRows::group).toList()));
        }

        /** As on AWS, a number may be in quotes, and a string takes any value as its JSON. */
        private Consumer<RecordConsumer> primitive(JsonNode value, PrimitiveType type) {
            String text = value.isContainerNode() ? value.toString() : value.asText();
            LogicalTypeAnnotation meaning = type.getLogicalTypeAnnotation();
            count(Long.SIZE);
            return switch (type.getPrimitiveTypeName()) {
                case BOOLEAN -> write(RecordConsumer::addBoolean, flag(text));
                case INT32 ->
                    write(
                            RecordConsumer::addInteger,
                            meaning instanceof IntLogicalTypeAnnotation sized
                                    ? integer(text, sized.getBitWidth())
                                    : Math.toIntExact(times.date(value).toEpochDay()));
                case INT64 ->
                    write(
                            RecordConsumer::addLong,
                            meaning == null ? number(text).longValueExact() : micros(times.time(value)));
                case FLOAT ->
                    write(RecordConsumer::addFloat, finite(number(text).floatValue()));
                case DOUBLE ->
                    write(RecordConsumer::addDouble, finite(number(text).doubleValue()));
                default ->
                    binary(
                            meaning instanceof DecimalLogicalTypeAnnotation decimal
                                    ? decimal(text, decimal)
                                    : string(text));
            };
        }

        /** Half of a surrogate pair would become a question mark. */
        private Binary string(String text) {
            if (rules != RecordRules.LOOSE) {
                var unused = Utf8.encodedLength(text);
            }
            return Binary.fromString(text);
        }

        private Consumer<RecordConsumer> binary(Binary value) {
            count((long) Byte.SIZE * value.length());
            return write(RecordConsumer::addBinary, value);
        }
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
