package io.sluice.node.model.item;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a table has beyond a string as its key. The rules read the names below, and only store all others. */
public record TableSettings(SortedMap<String, String> values) {
    public static final TableSettings NONE = new TableSettings(new TreeMap<>());

    public static final String RANGE_KEY = "range-key";
    public static final String EXPIRY_ATTRIBUTE = "expiry-attribute";

    /** Followed by a key attribute of the table or an index. The default is a string. */
    public static final String KEY_TYPE = "key-type:";

    /** Followed by the name of an index. */
    public static final String INDEX = "index:";

    /** Followed by the tag's key. */
    public static final String TAG = "tag:";

    public TableSettings {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    public Optional<String> find(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /** The hash key, and the range key if there is one. */
    public List<String> keyOf(ItemTable table) {
        return Stream.concat(Stream.of(table.key()), find(RANGE_KEY).stream()).toList();
    }

    /** Those of the table and of all its indexes. */
    public List<String> keyAttributesOf(ItemTable table) {
        return Stream.concat(keyOf(table).stream(), table.indexes().stream().flatMap(index -> index.key().stream()))
                .distinct()
                .sorted()
                .toList();
    }

    /** Without what belongs to indexes that the table does not have. */
    public TableSettings withoutUnused(ItemTable table) {
        List<String> used = Stream.concat(
                        keyAttributesOf(table).stream().map(KEY_TYPE::concat),
                        table.indexes().stream().map(index -> INDEX + index.name()))
                .toList();
        SortedMap<String, String> kept = new TreeMap<>(values);
        kept.keySet().removeIf(name -> (name.startsWith(KEY_TYPE) || name.startsWith(INDEX)) && !used.contains(name));
        return new TableSettings(kept);
    }

    public ValueType keyType(String attribute) {
        return find(KEY_TYPE + attribute).map(ValueType::valueOf).orElse(ValueType.S);
    }

    public SortedMap<String, String> tags() {
        SortedMap<String, String> tags = new TreeMap<>();
        values.forEach((name, value) -> {
            if (name.startsWith(TAG)) {
                tags.put(name.substring(TAG.length()), value);
            }
        });
        return tags;
    }

    public int heapBytes() {
        return 64
                + values.entrySet().stream()
                        .mapToInt(one -> 128
                                + 2 * (one.getKey().length() + one.getValue().length()))
                        .sum();
    }
}
