package io.sluice.node.edge.queue.message;

import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.message.ReservedAttributes;
import io.sluice.node.edge.queue.routing.QueueErrors;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The message attributes by which users of AWS's SDKs ask for Sluice's own features, on a queue with {@code
 * Extensions}. They stay on the message, except for the key.
 *
 * @param idempotencyKey empty if there is none
 */
public record ExtensionAttributes(
        OptionalInt priority, String idempotencyKey, OptionalInt ttlSeconds, OptionalLong deliverAtMillis) {
    private static final String PREFIX = ReservedAttributes.PREFIX;

    /** A time in 1973. A smaller number was meant as seconds, and would deliver the message at once. */
    private static final long EPOCH_MILLIS_MIN = 100_000_000_000L;

    /** Whether a message would be treated differently on a queue with extensions. */
    static boolean mayApply(Map<String, MessageAttributeValue> attributes, long delaySeconds, boolean fifo) {
        return needsSchedule(delaySeconds, fifo)
                || attributes.size() > UserAttributes.ATTRIBUTES_MAX
                || (!attributes.isEmpty() && attributes.keySet().stream().anyMatch(ExtensionAttributes::isOurs));
    }

    /** Whether a delay is more than the queue itself can hold a message for. */
    static boolean needsSchedule(long delaySeconds, boolean fifo) {
        return delaySeconds > (fifo ? 0 : MessageParameters.DELAY_SECONDS_MAX);
    }

    /** How many attributes count towards AWS's ten. */
    static int counted(Map<String, MessageAttributeValue> attributes) {
        return (int) attributes.keySet().stream()
                .filter(name -> !isOurs(name) && !isTraceContext(name))
                .count();
    }

    static boolean isTraceContext(String name) {
        return ReservedAttributes.TRACE_CONTEXT.contains(name);
    }

    private static boolean isOurs(String name) {
        return name.regionMatches(true, 0, PREFIX, 0, PREFIX.length());
    }

    /** The error if a queue without extensions would ignore one of these attributes; null if it would not. */
    static @Nullable ApiError withoutEffect(Map<String, MessageAttributeValue> attributes) {
        return attributes.isEmpty()
                ? null
                : ReservedAttributes.EXTENSIONS.stream()
                        .filter(attributes::containsKey)
                        .findFirst()
                        .map(name -> QueueErrors.invalid("The message attribute " + name + " would have no effect."
                                + " Give the queue the attribute Extensions=true, or leave it out."))
                        .orElse(null);
    }

    static Validated<ExtensionAttributes> read(Map<String, MessageAttributeValue> attributes) {
        try {
            for (String name : attributes.keySet()) {
                if (isOurs(name) && !ReservedAttributes.EXTENSIONS.contains(name)) {
                    throw invalid("The message attribute " + name + " is unknown; there are "
                            + ReservedAttributes.EXTENSIONS + ".");
                }
            }
            return Validated.good(new ExtensionAttributes(
                    number(attributes, ReservedAttributes.PRIORITY),
                    text(attributes, ReservedAttributes.IDEMPOTENCY_KEY).orElse(""),
                    number(attributes, ReservedAttributes.TIME_TO_LIVE),
                    text(attributes, ReservedAttributes.DELIVER_AT).stream()
                            .mapToLong(ExtensionAttributes::epochMillis)
                            .findFirst()));
        } catch (ApiFailure invalid) {
            return Validated.bad(invalid.error());
        }
    }

    private static Optional<String> text(Map<String, MessageAttributeValue> attributes, String name) {
        Optional<String> text = Optional.ofNullable(attributes.get(name)).map(MessageAttributeValue::getStringValue);
        if (text.filter(String::isEmpty).isPresent()) {
            throw invalid("The message attribute " + name + " needs a StringValue.");
        }
        return text;
    }

    private static OptionalInt number(Map<String, MessageAttributeValue> attributes, String name) {
        Optional<String> text = text(attributes, name);
        if (text.isPresent() && !text.get().matches("[0-9]{1,9}")) {
            throw invalid("The message attribute " + name + " must be a whole number of up to nine digits.");
        }
        return text.stream().mapToInt(Integer::parseInt).findFirst();
    }

    private static long epochMillis(String text) {
        long millis;
        try {
            millis = text.matches("[0-9]{1,15}")
                    ? Long.parseLong(text)
                    : OffsetDateTime.parse(text).toInstant().toEpochMilli();
        } catch (DateTimeException | ArithmeticException malformed) {
            millis = 0;
        }
        if (millis < EPOCH_MILLIS_MIN) {
            throw invalid("The message attribute " + ReservedAttributes.DELIVER_AT
                    + " must be epoch milliseconds, or a time with its" + " offset such as 2030-01-31T09:00:00Z.");
        }
        return millis;
    }

    private static ApiFailure invalid(String text) {
        return new ApiFailure(QueueErrors.invalid(text));
    }
}
