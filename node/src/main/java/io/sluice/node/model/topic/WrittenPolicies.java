package io.sluice.node.model.topic;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The stored form of ArchivePolicy and ReplayPolicy: the numbers that the rules read, and from the seventh format on
 * the JSON object that the user wrote, because tools compare it with what they read back.
 */
public final class WrittenPolicies {
    static final String ARCHIVE = "ArchivePolicy";
    static final String REPLAY = "ReplayPolicy";

    private WrittenPolicies() {}

    public static Optional<String> text(String stored) {
        return Optional.of(stored.indexOf('{')).filter(at -> at >= 0).map(stored::substring);
    }

    /** Returns the value of any other attribute as it is. */
    public static String withoutText(String name, String stored) {
        return (name.equals(ARCHIVE) || name.equals(REPLAY)) && stored.contains("{")
                ? stored.substring(0, stored.indexOf('{'))
                : stored;
    }

    public static SortedMap<String, String> withoutTexts(SortedMap<String, String> attributes) {
        SortedMap<String, String> plain = new TreeMap<>(attributes);
        plain.replaceAll(WrittenPolicies::withoutText);
        return plain;
    }
}
