package io.sluice.node.edge.resource;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.message.MessageText;
import io.sluice.node.model.Limits;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The limits of tags, equal in all services: at most 50, with keys of 1 to 128 and values of up to 256 characters. */
public final class TagRules {
    private static final int KEY_CHARS_MAX = 128;
    private static final int VALUE_CHARS_MAX = 256;

    private TagRules() {}

    /** What can be wrong with tags. */
    public enum Problem {
        COUNT,
        KEY_LENGTH,
        VALUE_LENGTH,
        CHARACTERS
    }

    /** Validates tags; {@code errors} words the first problem as the service does. */
    public static Validated<SortedMap<String, String>> check(
            Map<String, String> tags, Function<Problem, ApiError> errors) {
        if (tags.size() > Limits.TAGS_MAX) {
            return Validated.bad(errors.apply(Problem.COUNT));
        }
        for (Map.Entry<String, String> tag : tags.entrySet()) {
            if (!isKey(tag.getKey())) {
                return Validated.bad(errors.apply(Problem.KEY_LENGTH));
            }
            if (chars(tag.getValue()) > VALUE_CHARS_MAX) {
                return Validated.bad(errors.apply(Problem.VALUE_LENGTH));
            }
            if (!MessageText.isLegal(tag.getKey()) || !MessageText.isLegal(tag.getValue())) {
                return Validated.bad(errors.apply(Problem.CHARACTERS));
            }
        }
        return Validated.good(new TreeMap<>(tags));
    }

    public static boolean areValid(Map<String, String> tags) {
        return check(tags, problem -> new ApiError(ErrorShape.VALIDATION, problem.name())) instanceof Validated.Good;
    }

    public static boolean isKey(String key) {
        return !key.isEmpty() && chars(key) <= KEY_CHARS_MAX;
    }

    private static int chars(String text) {
        return text.codePointCount(0, text.length());
    }
}
