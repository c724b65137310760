package io.sluice.node.api.message;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A validated message attribute.
 *
 * @param dataType the type, including a custom suffix
 * @param value the bytes, or the text in UTF-8
 */
public record UserAttribute(String name, String dataType, ByteString value, boolean binary) {
    /** The part of the message size that the attributes account for. */
    public static int sizeBytes(List<UserAttribute> attributes) {
        int size = 0;
        for (UserAttribute attribute : attributes) {
            size += attribute.name().getBytes(StandardCharsets.UTF_8).length
                    + attribute.dataType().getBytes(StandardCharsets.UTF_8).length
                    + attribute.value().size();
        }
        return size;
    }

    /** Whether the type is the base type, alone or with a suffix after a dot. */
    public static boolean isOf(String base, String type) {
        return type.startsWith(base)
                && (type.length() == base.length()
                        || (type.charAt(base.length()) == '.' && type.length() > base.length() + 1));
    }
}
