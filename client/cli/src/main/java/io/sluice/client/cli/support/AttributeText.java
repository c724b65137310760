package io.sluice.client.cli.support;

import io.sluice.client.MessageAttribute;
import java.nio.ByteBuffer;
import java.util.Base64;

/** Reads the TYPE:VALUE of a message attribute. */
public final class AttributeText {
    private AttributeText() {}

    public static MessageAttribute parse(String text) {
        int colon = text.indexOf(':');
        if (colon < 1) {
            throw new IllegalArgumentException("an attribute has the form NAME=TYPE:VALUE, such as color=String:red");
        }
        String type = text.substring(0, colon);
        String value = text.substring(colon + 1);
        return type.startsWith("Binary")
                ? new MessageAttribute.Binary(
                        type, ByteBuffer.wrap(Base64.getDecoder().decode(value)))
                : new MessageAttribute.Text(type, value);
    }
}
