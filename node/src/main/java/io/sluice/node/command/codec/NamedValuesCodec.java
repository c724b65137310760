package io.sluice.node.command.codec;

import io.sluice.record.v1.NamedValueRecord;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts the attributes and tags of topics and streams to and from protobuf, in the order of their names. */
public final class NamedValuesCodec {
    private static final int ENTRY_BYTES = 128;

    private NamedValuesCodec() {}

    public static List<NamedValueRecord> toRecords(SortedMap<String, String> values) {
        return values.entrySet().stream()
                .map(entry -> NamedValueRecord.newBuilder()
                        .setName(entry.getKey())
                        .setValue(entry.getValue())
                        .build())
                .toList();
    }

    public static SortedMap<String, String> fromRecords(List<NamedValueRecord> records) {
        SortedMap<String, String> values = new TreeMap<>();
        records.forEach(record -> values.put(record.getName(), record.getValue()));
        return values;
    }

    /** Approximate size on the heap in bytes. */
    public static int weight(SortedMap<String, String> values) {
        return values.values().stream()
                .mapToInt(value -> ENTRY_BYTES + value.length())
                .sum();
    }
}
