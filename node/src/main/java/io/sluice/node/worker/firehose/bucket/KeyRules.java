package io.sluice.node.worker.firehose.bucket;

import com.google.common.base.Utf8;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Keys come from tenants and records. These rules hold in every bucket, so a delivery can move to a directory. */
public final class KeyRules {
    static final String STAGING = ".sluice-staging";
    private static final int KEY_BYTES_MAX = 800;
    private static final int NAME_BYTES_MAX = 255;

    /** A folder with the name of an object would block one of the two for ever. */
    private static final Pattern OBJECT_NAME =
            Pattern.compile("\\d{4}(-\\d\\d){4,5}-\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private KeyRules() {}

    /** Why a key may not be written. The text does not quote it. */
    public static Optional<String> problem(String key) {
        if (key.codePoints().anyMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE)) {
            return Optional.of("has a control character");
        }
        if (Utf8.encodedLength(key) > KEY_BYTES_MAX) {
            return Optional.of("is longer than " + KEY_BYTES_MAX + " bytes");
        }
        List<String> names = List.of(key.split("[/\\\\]", -1));
        if (names.contains("") || names.contains(".") || names.contains("..")) {
            return Optional.of("has a leading or double slash, or a folder named . or ..");
        }
        if (Arrays.stream(key.split("/")).anyMatch(name -> Utf8.encodedLength(name) > NAME_BYTES_MAX)) {
            return Optional.of("has a name of more than " + NAME_BYTES_MAX + " bytes");
        }
        boolean reserved = names.get(0).equalsIgnoreCase(STAGING)
                || OBJECT_NAME
                        .matcher(key.substring(0, key.lastIndexOf('/') + 1))
                        .find();
        return reserved ? Optional.of("has a folder with a reserved name") : Optional.empty();
    }
}
