package io.sluice.node.worker.firehose.format;

import io.sluice.node.api.stream.StreamErrors;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Types;

/** Parses columns as Hive and Glue write them, such as {@code id bigint, user struct<name:string>}. */
public final class HiveSchema {
    static final int DECIMAL_BYTES = 16;
    private static final int BYTES_MAX = 16 << 10;
    private static final int DEPTH_MAX = 16;
    private static final int COLUMNS_MAX = 500;
    private static final Pattern TOKEN = Pattern.compile("`[^`]+`|[\\p{L}\\p{N}_]+|\\S");

    private final Deque<String> tokens = new ArrayDeque<>();
    private int columns;

    private HiveSchema(String text) {
        TOKEN.matcher(text).results().forEach(token -> tokens.add(token.group()));
    }

    /** Throws an {@link io.sluice.node.api.call.ApiFailure} that says what is wrong. Every column may be null. */
    public static MessageType parse(String text) {
        require(text.getBytes(StandardCharsets.UTF_8).length <= BYTES_MAX, "it is longer than 16 KiB");
        HiveSchema parser = new HiveSchema(text);
        List<Type> fields = parser.fields(0);
        require(parser.tokens.isEmpty(), "expected a comma before " + parser.tokens.peek());
        return new MessageType("record", fields);
    }

    private List<Type> fields(int depth) {
        Map<String, Type> fields = new LinkedHashMap<>();
        do {
            String token = next();
            require(token.matches("`[^`]+`|[\\p{L}\\p{N}_]+"), "expected a column's name instead of " + token);
            String name = token.replace("`", "");
            skip(":");
            require(fields.put(name.toLowerCase(Locale.ROOT), type(name, depth)) == null, name + " appears twice");
        } while (skip(",") && !tokens.isEmpty());
        return List.copyOf(fields.values());
    }

    private Type type(String name, int depth) {
        require(depth < DEPTH_MAX, "it has more than " + DEPTH_MAX + " levels");
        String kind = next().toLowerCase(Locale.ROOT);
        if (!List.of("array", "map", "struct").contains(kind)) {
            require(++columns <= COLUMNS_MAX, "it has more than " + COLUMNS_MAX + " columns");
            return primitive(kind).named(name);
        }
        expect("<");
        Type nested = switch (kind) {
            case "array" ->
                Types.optionalList().element(type("element", depth + 1)).named(name);
            case "map" -> map(name, depth);
            default ->
                Types.optionalGroup()
                        .addFields(fields(depth + 1).toArray(Type[]::new))
                        .named(name);
        };
        expect(">");
        return nested;
    }

    private Type map(String name, int depth) {
        expect("string");
        expect(",");
        Type key = Types.required(PrimitiveTypeName.BINARY)
                .as(LogicalTypeAnnotation.stringType())
                .named("key");
        return Types.optionalMap().key(key).value(type("value", depth + 1)).named(name);
    }

    private Types.PrimitiveBuilder<? extends Type> primitive(String kind) {
        if (kind.endsWith("char") && skip("(")) {
            number(1, 65_535);
            expect(")");
        }
        return switch (kind) {
            case "boolean" -> Types.optional(PrimitiveTypeName.BOOLEAN);
            case "tinyint" -> Types.optional(PrimitiveTypeName.INT32).as(LogicalTypeAnnotation.intType(8));
            case "smallint" -> Types.optional(PrimitiveTypeName.INT32).as(LogicalTypeAnnotation.intType(16));
            case "int", "integer" -> Types.optional(PrimitiveTypeName.INT32).as(LogicalTypeAnnotation.intType(32));
            case "bigint" -> Types.optional(PrimitiveTypeName.INT64);
            case "float" -> Types.optional(PrimitiveTypeName.FLOAT);
            case "double" -> Types.optional(PrimitiveTypeName.DOUBLE);
            case "decimal" ->
                Types.optional(PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY)
                        .length(DECIMAL_BYTES)
                        .as(decimal());
            case "string", "varchar", "char" ->
                Types.optional(PrimitiveTypeName.BINARY).as(LogicalTypeAnnotation.stringType());
            case "date" -> Types.optional(PrimitiveTypeName.INT32).as(LogicalTypeAnnotation.dateType());
            case "timestamp" ->
                Types.optional(PrimitiveTypeName.INT64)
                        .as(LogicalTypeAnnotation.timestampType(true, LogicalTypeAnnotation.TimeUnit.MICROS));
            default -> throw StreamErrors.invalid("The schema is invalid: Sluice has no type " + kind + ".");
        };
    }

    private LogicalTypeAnnotation decimal() {
        if (!skip("(")) {
            return LogicalTypeAnnotation.decimalType(0, 10);
        }
        int precision = number(1, 38);
        int scale = skip(",") ? number(0, precision) : 0;
        expect(")");
        return LogicalTypeAnnotation.decimalType(scale, precision);
    }

    private int number(int min, int max) {
        String token = next();
        int number = token.matches("[0-9]{1,5}") ? Integer.parseInt(token) : -1;
        require(number >= min && number <= max, "expected " + min + " to " + max + " instead of " + token);
        return number;
    }

    private String next() {
        require(!tokens.isEmpty(), "it ends too early");
        return tokens.remove();
    }

    private boolean skip(String token) {
        return token.equalsIgnoreCase(tokens.peek()) && tokens.poll() != null;
    }

    private void expect(String wanted) {
        String token = next();
        require(token.equalsIgnoreCase(wanted), "expected " + wanted + " instead of " + token);
    }

    private static void require(boolean condition, String problem) {
        StreamErrors.require(condition, "The schema is invalid: " + problem + ".");
    }
}
