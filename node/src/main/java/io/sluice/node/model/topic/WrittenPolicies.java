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

    /** Of a subscription: its canonical form, then optionally a line break and the text. */
    public static final String REDRIVE = "RedrivePolicy";

    /** Never shown or compared: the region with which the endpoint was written, if it was not the caller's. */
    public static final String ENDPOINT_REGION = "EndpointRegion";

    /** Never shown or compared: in development mode, the URL at which the subscriber called, for the links it gets. */
    public static final String LINK_ORIGIN = "LinkOrigin";

    /**
     * Never shown or compared: the ARNs, between blanks, of those targets of a subscription that the caller could name
     * only because their policies allowed it. They take its messages only while they have a policy.
     */
    public static final String TARGETS_BY_POLICY = "TargetsByPolicy";

    private WrittenPolicies() {}

    public static boolean isHidden(String name) {
        return name.equals(ENDPOINT_REGION) || name.equals(LINK_ORIGIN) || name.equals(TARGETS_BY_POLICY);
    }

    public static Optional<String> text(String stored) {
        return Optional.of(stored.indexOf('{')).filter(at -> at >= 0).map(stored::substring);
    }

    /** Returns the value of any other attribute as it is. */
    public static String withoutText(String name, String stored) {
        if (isHidden(name)) {
            return "";
        }
        if (name.equals(REDRIVE)) {
            return stored.split("\n", 2)[0];
        }
        return (name.equals(ARCHIVE) || name.equals(REPLAY)) && stored.contains("{")
                ? stored.substring(0, stored.indexOf('{'))
                : stored;
    }

    public static SortedMap<String, String> withoutTexts(SortedMap<String, String> attributes) {
        SortedMap<String, String> plain = new TreeMap<>(attributes);
        plain.replaceAll(WrittenPolicies::withoutText);
        return plain;
    }

    /** A JSON text without the white space between its tokens. */
    public static String compact(String json) {
        StringBuilder compact = new StringBuilder();
        boolean quoted = false;
        boolean escaped = false;
        for (int i = 0; i < json.length(); i++) {
            char next = json.charAt(i);
            if (quoted || next > ' ') {
                compact.append(next);
            }
            quoted ^= next == '"' && !escaped;
            escaped = next == '\\' && !escaped;
        }
        return compact.toString();
    }
}
