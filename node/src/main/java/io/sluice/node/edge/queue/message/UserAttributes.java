package io.sluice.node.edge.queue.message;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.message.AttributeNumbers;
import io.sluice.node.api.message.UserAttribute;
import io.sluice.node.edge.queue.routing.QueueErrors;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates the attributes of sent messages by the rules of AWS. */
final class UserAttributes {
    /** Maximum number of attributes per message. */
    static final int ATTRIBUTES_MAX = 10;

    private static final int NAME_CHARS_MAX = 256;
    private static final int TYPE_CHARS_MAX = 256;
    private static final char ACCENTED_FIRST = '\u00C0';
    private static final char ACCENTED_LAST = '\u017F';

    private UserAttributes() {}

    /**
     * Returns the validated attributes, sorted by name.
     *
     * @param counted how many of them count towards the limit
     * @param copy whether the message is a copy; its original may have reserved names, which topics allow
     */
    static Validated<List<UserAttribute>> check(Map<String, MessageAttributeValue> given, int counted, boolean copy) {
        if (given.isEmpty()) {
            return Validated.good(List.of());
        }

        if (counted > ATTRIBUTES_MAX) {
            return Validated.bad(QueueErrors.invalid("Number of message attributes [" + counted
                    + "] exceeds the allowed maximum [" + ATTRIBUTES_MAX + "]."));
        }
        List<UserAttribute> checked = new ArrayList<>(given.size());
        for (Map.Entry<String, MessageAttributeValue> entry : given.entrySet()) {
            String name = entry.getKey();
            MessageAttributeValue value = entry.getValue();
            ApiError error = problem(name, value, copy);
            if (error != null) {
                return Validated.bad(error);
            }
            boolean binary = UserAttribute.isOf("Binary", value.getDataType());
            ByteString bytes = binary ? value.getBinaryValue() : value.getStringValueBytes();
            checked.add(new UserAttribute(name, value.getDataType(), bytes, binary));
        }
        checked.sort(Comparator.comparing(UserAttribute::name));
        return Validated.good(checked);
    }

    private static @Nullable ApiError problem(String name, MessageAttributeValue value, boolean copy) {
        ApiError error = name(name, copy);
        if (error == null) {
            error = type(name, value.getDataType());
        }
        return error == null ? value(name, value) : error;
    }

    private static @Nullable ApiError name(String name, boolean copy) {
        if (name.isEmpty()) {
            return QueueErrors.invalid("The request must contain non-empty message (user) attribute names.");
        }
        if (name.length() > NAME_CHARS_MAX) {
            return QueueErrors.invalid("Message (user) attribute name must be shorter than 256 bytes.");
        }
        for (int i = 0; i < name.length(); i++) {
            if (!isNameCharacter(name.charAt(i))) {
                return QueueErrors.invalid("Message (user) attributes name can only contain upper and lower score"
                        + " characters, digits, periods, hyphens and underscores. ");
            }
        }
        String lower = name.toLowerCase(Locale.ROOT);
        if ((!copy && (lower.startsWith("aws.") || lower.startsWith("amazon.")))
                || name.startsWith(".")
                || name.endsWith(".")) {
            return QueueErrors.invalid("You can't use message attribute names beginning with 'AWS.' or 'Amazon.'."
                    + " These strings are reserved for internal use. Additionally, they cannot start or end with"
                    + " '.'.");
        }
        return null;
    }

    private static boolean isNameCharacter(char c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '.'
                || c == '-'
                || c == '_'
                || (c >= ACCENTED_FIRST && c <= ACCENTED_LAST);
    }

    private static @Nullable ApiError type(String name, String type) {
        if (type.isEmpty()) {
            return QueueErrors.invalid(
                    "The message (user) attribute '" + name + "' must contain a non-empty message attribute type.");
        }
        if (!UserAttribute.isOf("String", type)
                && !UserAttribute.isOf("Number", type)
                && !UserAttribute.isOf("Binary", type)) {
            return QueueErrors.invalid("The type of message (user) attribute '" + name + "' is invalid. You must use"
                    + " only the following supported type prefixes: Binary, Number, String.");
        }
        if (type.length() > TYPE_CHARS_MAX) {
            return QueueErrors.invalid("Message (user) attribute type must be shorter than 256 bytes.");
        }
        return QueueErrors.illegal(type);
    }

    /** Whether the value uses the list members that AWS reserves for future use. */
    static boolean isList(MessageAttributeValue value) {
        return value.getStringListValuesCount() > 0 || value.getBinaryListValuesCount() > 0;
    }

    private static @Nullable ApiError value(String name, MessageAttributeValue value) {
        String type = value.getDataType();
        boolean binary = UserAttribute.isOf("Binary", type);
        if (isList(value)) {
            return QueueErrors.listValues();
        }
        if (value.hasStringValue() && value.hasBinaryValue()) {
            return QueueErrors.invalid("Message (user) attribute '" + name + "' must have a single value.");
        }
        if (binary ? value.hasStringValue() : value.hasBinaryValue()) {
            return QueueErrors.invalid("Message (user) attribute '" + name + "' with type '" + type
                    + "' must use field '" + (binary ? "Binary" : "String") + "'.");
        }
        if (binary ? value.getBinaryValue().isEmpty() : value.getStringValue().isEmpty()) {
            return QueueErrors.invalid(
                    "Message (user) attribute '" + name + "' must contain a non-empty value of type '" + type + "'.");
        }
        if (binary) {
            return null;
        }
        if (UserAttribute.isOf("Number", type)) {
            return AttributeNumbers.isNumber(value.getStringValue())
                    ? null
                    : QueueErrors.invalid(
                            "Can't cast the value of message (user) attribute '" + name + "' to a number.");
        }
        return QueueErrors.illegal(value.getStringValue());
    }

    /** Numbers lose the zeros at both ends. The digest for the sender is of what it sent, because SDKs compare it. */
    static List<UserAttribute> stored(List<UserAttribute> attributes) {
        return attributes.isEmpty()
                ? attributes
                : attributes.stream()
                        .map(one -> UserAttribute.isOf("Number", one.dataType())
                                ? new UserAttribute(
                                        one.name(),
                                        one.dataType(),
                                        ByteString.copyFromUtf8(
                                                trimmed(one.value().toStringUtf8())),
                                        false)
                                : one)
                        .toList();
    }

    private static String trimmed(String number) {
        return number.contains("e") || number.contains("E")
                ? number
                : new BigDecimal(number).stripTrailingZeros().toPlainString();
    }
}
