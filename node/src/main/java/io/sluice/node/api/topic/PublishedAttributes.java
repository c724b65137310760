package io.sluice.node.api.topic;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.message.AttributeNumbers;
import io.sluice.node.api.message.MessageText;
import io.sluice.node.api.message.UserAttribute;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates the attributes of a published message by the rules of SNS. */
public final class PublishedAttributes {
    private static final int NAME_CHARS_MAX = 256;
    private static final Pattern ILLEGAL = Pattern.compile("[^\\w.-]");
    private static final Pattern RESERVED =
            Pattern.compile("(?!AWS\\.(SNS\\.(SMS|MOBILE)|MM\\.SMS)\\.)(?i)(aws|amazon)\\.");

    private PublishedAttributes() {}

    /** Returns them ordered by name; {@code path} names the batch entry in errors. */
    public static List<UserAttribute> check(Map<String, MessageAttributeValue> given, String path) {
        List<UserAttribute> attributes = new ArrayList<>(given.size());
        new TreeMap<>(given).forEach((name, value) -> {
            checkName(name);
            if (value.getDataType().isEmpty()) {
                throw new ApiFailure(
                        ErrorShape.VALIDATION,
                        "1 validation error detected: Value null at '" + path + "messageAttributes." + name
                                + ".member.dataType' failed to satisfy constraint: Member must not be null");
            }
            attributes.add(checkValue(name, value));
        });
        return attributes;
    }

    private static void checkName(String name) {
        require(!name.isEmpty(), "The message attribute name must not be empty.");
        require(name.length() <= NAME_CHARS_MAX, "Length of message attribute name must be less than 256 bytes.");
        Matcher illegal = ILLEGAL.matcher(name);
        if (illegal.find()) {
            throw invalid(String.format(
                    "Invalid non-alphanumeric character '#x%X' was found in the message attribute name."
                            + " Can only include alphanumeric characters, hyphens, underscores, or dots.",
                    name.codePointAt(illegal.start())));
        }
        require(!name.startsWith("."), "Invalid message attribute name starting with character '.' was found.");
        require(!name.endsWith("."), "Invalid message attribute name ending with character '.' was found.");
        require(!name.contains(".."), "Message attribute name can not have successive '.' character.");
        require(
                !RESERVED.matcher(name).lookingAt(),
                "Message attribute names starting with 'AWS.' or 'Amazon.' are reserved for use by Amazon.");
    }

    private static UserAttribute checkValue(String name, MessageAttributeValue given) {
        String type = given.getDataType();
        boolean binary = UserAttribute.isOf("Binary", type);
        boolean number = UserAttribute.isOf("Number", type);
        if (!binary && !number && !UserAttribute.isOf("String", type)) {
            throw invalid(
                    name,
                    "has an invalid message attribute type, the set of supported type prefixes is"
                            + " Binary, Number, and String.");
        }
        ByteString value = binary ? given.getBinaryValue() : given.getStringValueBytes();
        if (!(binary ? given.getStringValueBytes() : given.getBinaryValue()).isEmpty()) {
            throw invalid(name, "with type '" + type + "' must use field '" + (binary ? "Binary" : "String") + "'.");
        }
        if (value.isEmpty()) {
            throw invalid(
                    name, "must contain non-empty message attribute value for message attribute type '" + type + "'.");
        }
        if (!MessageText.isLegal(type) || !MessageText.isLegal(given.getStringValue())) {
            throw invalid(name, "contains characters that a queue cannot carry.");
        }
        if (number && !AttributeNumbers.isNumber(given.getStringValue())) {
            throw invalid(whyNoNumber(name, given.getStringValue()));
        }
        return new UserAttribute(name, type, value, binary);
    }

    private static void require(boolean condition, String text) {
        if (!condition) {
            throw invalid(text);
        }
    }

    private static ApiFailure invalid(String name, String problem) {
        return invalid("The message attribute '" + name + "' " + problem);
    }

    private static ApiFailure invalid(String text) {
        return new ApiFailure(ErrorShape.INVALID_PARAMETER_VALUE, text);
    }

    private static String whyNoNumber(String name, String text) {
        if (!text.matches("[+-]?\\d{1,200}(\\.\\d{0,200})?([eE][+-]?\\d{1,6})?")) {
            return "Could not cast message attribute '" + name + "' value to number.";
        }
        return "Message attribute '" + name + "' number value [" + text + "] "
                + (new BigDecimal(text).stripTrailingZeros().precision() > AttributeNumbers.DIGITS_MAX
                        ? "must have less than 38 precision digits."
                        : "scale must be 10^-128 and 10^126.");
    }
}
