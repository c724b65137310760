package io.sluice.client.cli.support;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The attributes that limit the size of a queue. The cluster takes only plain numbers for them, and 0 for no limit. */
public final class QueueLimits {
    public static final String BYTES = "MaximumBytes";
    public static final String MESSAGES = "MaximumMessages";
    public static final List<String> ALL = List.of(BYTES, MESSAGES);

    private QueueLimits() {}

    /**
     * Turns {@code none}, and a size such as {@code 10G}, into a number. Other attributes stay as they are.
     *
     * @throws IllegalArgumentException if a limit on bytes is not a size
     */
    public static String plain(String attribute, String value) {
        if (ALL.contains(attribute) && value.equals("none")) {
            return "0";
        }
        return attribute.equals(BYTES) && !value.isEmpty() ? Long.toString(Sizes.parse(value)) : value;
    }

    /** Does that for each attribute. */
    public static Map<String, String> plain(Map<String, String> attributes) {
        Map<String, String> plain = new TreeMap<>(attributes);
        plain.replaceAll(QueueLimits::plain);
        return plain;
    }
}
