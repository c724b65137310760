package io.sluice.cluster.harness;

import com.google.protobuf.ByteString;
import com.google.protobuf.MapEntry;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes answers as lines of {@code path = value}. A later release may add lines, and must keep all earlier ones. */
public final class Facts {
    private final List<String> lines = new ArrayList<>();

    private Facts() {}

    public static List<String> of(Map<String, Object> answers) {
        Facts facts = new Facts();
        answers.forEach(facts::add);
        return facts.lines;
    }

    private void add(String path, Object value) {
        if (value instanceof Message message) {
            message.getAllFields()
                    .forEach((field, each) ->
                            add(path + "." + field.getName(), field.isMapField() ? asMap((List<?>) each) : each));
        } else if (value instanceof Map<?, ?> map) {
            new TreeMap<Object, Object>(map).forEach((key, each) -> add(path + "." + key, each));
        } else if (value instanceof List<?> list) {
            lines.add(path + " has " + list.size());
            IntStream.range(0, list.size()).forEach(i -> add(path + "[" + i + "]", list.get(i)));
        } else if (value instanceof Record record) {
            Stream.of(record.getClass().getRecordComponents())
                    .forEach(component -> add(path + "." + component.getName(), valueOf(component, record)));
        } else {
            lines.add(path + " = " + (value instanceof ByteString bytes ? TextFormat.escapeBytes(bytes) : value));
        }
    }

    private static Map<Object, Object> asMap(List<?> entries) {
        return entries.stream()
                .map(entry -> (MapEntry<?, ?>) entry)
                .collect(Collectors.toMap(MapEntry::getKey, MapEntry::getValue));
    }

    private static Object valueOf(RecordComponent component, Record record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read " + component, e);
        }
    }
}
