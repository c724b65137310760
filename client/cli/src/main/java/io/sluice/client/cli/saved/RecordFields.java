package io.sluice.client.cli.saved;

import static com.google.common.base.Preconditions.checkArgument;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.primitives.Longs;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The fields of one JSON object. A null counts as absent. A wrong field throws an IllegalArgumentException. */
record RecordFields(JsonNode object) {
    /** Refuses any other field, because a misspelt one would be lost. */
    void allowOnly(Set<String> known, String expectation) {
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            checkArgument(
                    known.contains(field.getKey()), "the field \"%s\" is unknown; %s", field.getKey(), expectation);
        }
    }

    boolean has(String name) {
        return object.hasNonNull(name);
    }

    /** Empty if it is absent. Whole numbers count as text. */
    String text(String name) {
        JsonNode value = object.path(name);
        checkArgument(!has(name) || value.isTextual() || value.isIntegralNumber(), "%s must be a string", name);
        String text = value.asText("");
        for (int i = 0; i < text.length(); ) {
            int character = text.codePointAt(i);
            // UTF-8 would store a question mark.
            checkArgument(!isSurrogate(character), "%s has half of a surrogate pair", name);
            i += Character.charCount(character);
        }
        return text;
    }

    private static boolean isSurrogate(int character) {
        return character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE;
    }

    Optional<Long> number(String name) {
        if (!has(name)) {
            return Optional.empty();
        }
        Long number = Longs.tryParse(object.path(name).asText());
        if (number == null || number < 0) {
            throw new IllegalArgumentException(name + " must be a whole number, and not negative");
        }
        return Optional.of(number);
    }

    /** In epoch milliseconds. */
    Optional<Long> time(String name) {
        try {
            return has(name) ? Optional.of(Instant.parse(text(name)).toEpochMilli()) : Optional.empty();
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException(name + " must be a time such as 2030-01-31T09:00:00Z", e);
        }
    }

    byte[] base64(String name) {
        String text = text(name);
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + " must be base64", e);
        }
    }

    /** Without fields if it is absent. */
    RecordFields member(String name) {
        checkArgument(!has(name) || object.path(name).isObject(), "%s must be an object", name);
        return new RecordFields(object.path(name));
    }
}
