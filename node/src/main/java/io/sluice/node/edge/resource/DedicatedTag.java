package io.sluice.node.edge.resource;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import java.util.Locale;
import java.util.Map;

/** The tag by which the creator of a resource asks for tablets of its own. Every SDK can send a tag. */
public final class DedicatedTag {
    private static final String KEY = "sluice:dedicated";

    private DedicatedTag() {}

    /** The number of tablets that the tags ask for. Throws an error of the given shape for a bad value. */
    public static int tablets(Map<String, String> tags, int max, ErrorShape invalid) {
        String value = value(tags);
        int count = switch (value) {
            case "false" -> 0;
            case "true" -> 1;
            default -> value.matches("\\d{1,9}") ? Integer.parseInt(value) : Integer.MAX_VALUE;
        };
        if (count > max) {
            throw new ApiFailure(
                    invalid, "The tag " + KEY + " must be true, false, or a number of tablets up to " + max + ".");
        }
        return count;
    }

    /** Whether the tags ask for a tablet. A bad value, which a resource may get after its creation, does not. */
    public static boolean isAsking(Map<String, String> tags) {
        return value(tags).matches("true|0*[1-9]\\d*");
    }

    private static String value(Map<String, String> tags) {
        return tags.getOrDefault(KEY, "false").toLowerCase(Locale.ROOT);
    }
}
