package io.sluice.node.model.item;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of an item in one string. An item of 64 KiB may have ten thousand, and as a tree of strings it would
 * take megabytes of heap. Immutable.
 */
@SuppressWarnings("JdkObsolete") // nobody needs the further methods of a NavigableMap
final class PackedAttributes extends AbstractMap<String, String> implements SortedMap<String, String> {
    private final String text;

    /** Where each name and each value begins, in turns, and where the last one ends. */
    private final int[] offsets;

    private PackedAttributes(SortedMap<String, String> attributes) {
        StringBuilder all = new StringBuilder();
        offsets = new int[2 * attributes.size() + 1];
        int part = 0;
        for (Map.Entry<String, String> attribute : attributes.entrySet()) {
            offsets[++part] = all.append(attribute.getKey()).length();
            offsets[++part] = all.append(attribute.getValue()).length();
        }
        text = all.toString();
    }

    /** The map must be in the natural order of its names. */
    static PackedAttributes of(SortedMap<String, String> attributes) {
        return attributes instanceof PackedAttributes packed ? packed : new PackedAttributes(attributes);
    }

    int heapBytes() {
        return Character.BYTES * text.length() + Integer.BYTES * offsets.length;
    }

    private String part(int index) {
        return text.substring(offsets[index], offsets[index + 1]);
    }

    @Override
    public int size() {
        return offsets.length / 2;
    }

    @Override
    public @Nullable String get(Object name) {
        int low = 0;
        int high = size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = part(2 * middle).compareTo((String) name);
            if (order == 0) {
                return part(2 * middle + 1);
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return null;
    }

    @Override
    public boolean containsKey(Object name) {
        return get(name) != null;
    }

    @Override
    public Set<Map.Entry<String, String>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return PackedAttributes.this.size();
            }

            @Override
            public Iterator<Map.Entry<String, String>> iterator() {
                return IntStream.range(0, size())
                        .mapToObj(index -> Map.entry(part(2 * index), part(2 * index + 1)))
                        .iterator();
            }
        };
    }

    @Override
    public @Nullable Comparator<String> comparator() {
        return null;
    }

    @Override
    public SortedMap<String, String> subMap(String from, String to) {
        return unpacked().subMap(from, to);
    }

    @Override
    public SortedMap<String, String> headMap(String to) {
        return unpacked().headMap(to);
    }

    @Override
    public SortedMap<String, String> tailMap(String from) {
        return unpacked().tailMap(from);
    }

    @Override
    public String firstKey() {
        return unpacked().firstKey();
    }

    @Override
    public String lastKey() {
        return unpacked().lastKey();
    }

    private SortedMap<String, String> unpacked() {
        return Collections.unmodifiableSortedMap(new TreeMap<>(this));
    }
}
