package io.sluice.node.machine.part;

import io.sluice.node.model.Limits;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Edits and compares attributes and tags. */
public final class NamedValues {
    private NamedValues() {}

    /** The tags after a change; empty if they would be too many. */
    public static Optional<SortedMap<String, String>> changeTags(
            SortedMap<String, String> tags, SortedMap<String, String> added, List<String> removed) {
        SortedMap<String, String> changed = new TreeMap<>(tags);
        removed.forEach(key -> changed.remove(key));
        changed.putAll(added);
        return changed.size() > Limits.TAGS_MAX ? Optional.empty() : Optional.of(changed);
    }

    /** The attributes with one of them set; an empty value removes it. */
    public static SortedMap<String, String> with(SortedMap<String, String> attributes, String name, String value) {
        SortedMap<String, String> changed = new TreeMap<>(attributes);
        changed.put(name, value);
        return withoutEmpty(changed);
    }

    public static SortedMap<String, String> withoutEmpty(SortedMap<String, String> attributes) {
        SortedMap<String, String> stored = new TreeMap<>(attributes);
        stored.values().removeIf(String::isEmpty);
        return stored;
    }

    /** Whether each given attribute has the stored value; an empty value equals an absent one. */
    public static boolean agree(SortedMap<String, String> given, SortedMap<String, String> stored) {
        return given.entrySet().stream()
                .allMatch(entry -> entry.getValue().equals(stored.getOrDefault(entry.getKey(), "")));
    }
}
