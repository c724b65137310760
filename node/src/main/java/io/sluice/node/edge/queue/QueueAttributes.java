package io.sluice.node.edge.queue;

import static io.sluice.node.model.QueueAttribute.KMS_MASTER_KEY_ID;
import static io.sluice.node.model.QueueAttribute.SQS_MANAGED_SSE_ENABLED;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.message.MessageText;
import io.sluice.node.api.resource.CanonicalPolicy;
import io.sluice.node.api.resource.PolicySyntax;
import io.sluice.node.edge.protection.Protections;
import io.sluice.node.edge.queue.policy.QueueDocuments;
import io.sluice.node.edge.queue.policy.RedrivePolicy;
import io.sluice.node.edge.queue.policy.RetryPolicies;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.Format;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates and normalizes the attributes that users set, so that equal settings are equal strings. Defaults are not
 * stored but added when attributes are read.
 */
final class QueueAttributes {
    /** More digits than any range needs, few enough to parse as a long. */
    private static final int NUMBER_CHARS_MAX = 18;

    private static final int KEY_ID_CHARS_MAX = 2048;

    private QueueAttributes() {}

    /** Validates the attributes of CreateQueue. An empty document counts as not set. */
    static Validated<SortedMap<String, String>> forCreate(Map<String, String> given, boolean fifo) {
        return check(given, true, fifo);
    }

    /** Validates the attributes of SetQueueAttributes. An empty document removes the attribute. */
    static Validated<SortedMap<String, String>> forSet(Map<String, String> given, boolean fifo) {
        return check(given, false, fifo);
    }

    private static Validated<SortedMap<String, String>> check(
            Map<String, String> given, boolean creating, boolean fifo) {
        SortedMap<String, String> checked = new TreeMap<>();
        // Sorted, so that the same one of several invalid attributes is always reported.
        for (Map.Entry<String, String> entry : new TreeMap<>(given).entrySet()) {
            String name = entry.getKey();
            QueueAttribute attribute = QueueAttribute.named(name).orElse(null);
            if (attribute == null) {
                return Validated.bad(QueueErrors.unknownAttribute(name));
            }
            String text = withoutMark(entry.getValue());
            ApiError error = problem(attribute, text, fifo);
            if (error != null) {
                return Validated.bad(error);
            }
            String value = canonical(attribute, text);
            if (!creating || !value.isEmpty()) {
                checked.put(name, value);
            }
        }
        return oneEncryption(checked, creating);
    }

    /** Refuses valid attributes that some node would ignore, or that promise a protection which would not exist. */
    static void requireEffect(ApiCall call, Map<String, String> given, QueueRouting routing) {
        int needed = given.keySet().stream()
                .flatMap(name -> QueueAttribute.named(name).stream())
                .mapToInt(QueueAttribute::formatMin)
                .max()
                .orElse(Format.LOWEST_SERVED);
        if (needed > Math.max(Format.LOWEST_SERVED, routing.format(TabletId.CATALOG))) {
            throw ProposeFailure.laterFormat(TabletId.CATALOG, needed, routing.format(TabletId.CATALOG));
        }
        Protections.requireEnforced(
                call, ErrorShape.INVALID_ATTRIBUTE_VALUE, withoutMark(QueueAttribute.POLICY.in(given)));
    }

    /** Removes a byte-order mark, which some tools leave when they read a policy from a file. */
    private static String withoutMark(String value) {
        return value.startsWith("\uFEFF") ? value.substring(1) : value;
    }

    private static @Nullable ApiError problem(QueueAttribute attribute, String value, boolean fifo) {
        return switch (attribute.kind()) {
            case NUMBER ->
                isNumber(value) && attribute.holds(Long.parseLong(value))
                        ? null
                        : QueueErrors.attributeValue(attribute.awsName());
            case FLAG ->
                value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false")
                        ? null
                        : QueueErrors.attributeValue(attribute.awsName());
            case TEXT -> text(attribute, value);
            case FIFO -> fifo ? FifoAttributes.problem(attribute, value) : FifoAttributes.elsewhere(attribute);
            // Computed attributes cannot be set; the error is the same as for an unknown name.
            case COMPUTED -> QueueErrors.unknownAttribute(attribute.awsName());
        };
    }

    private static @Nullable ApiError text(QueueAttribute attribute, String value) {
        if (value.isEmpty()) {
            return null;
        }
        if (!MessageText.isLegal(value)) {
            return QueueErrors.attributeValue(attribute.awsName());
        }
        return switch (attribute) {
            case POLICY -> QueueDocuments.policy(value);
            case REDRIVE_ALLOW_POLICY -> QueueDocuments.redriveAllowPolicy(value);
            case REDRIVE_POLICY ->
                RedrivePolicy.parse(value)
                        .<Optional<ApiError>>match(policy -> Optional.empty(), Optional::of)
                        .orElse(null);
            case RETRY_POLICY ->
                RetryPolicies.parse(value)
                        .<Optional<ApiError>>match(policy -> Optional.empty(), Optional::of)
                        .orElse(null);
            default -> value.length() <= KEY_ID_CHARS_MAX ? null : QueueErrors.attributeValue(attribute.awsName());
        };
    }

    private static boolean isNumber(String value) {
        if (value.isEmpty() || value.length() > NUMBER_CHARS_MAX) {
            return false;
        }
        for (int i = 0; i < value.length(); i++) {
            if (value.charAt(i) < '0' || value.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    private static String canonical(QueueAttribute attribute, String value) {
        return switch (attribute.kind()) {
            case NUMBER -> Long.toString(Long.parseLong(value));
            case FLAG -> value.toLowerCase(Locale.ROOT);
            case FIFO -> FifoAttributes.canonical(attribute, value);
            default -> value.isEmpty() ? value : document(attribute, value);
        };
    }

    /** Normalizes a validated JSON document to the form that AWS returns. Other texts stay as they are. */
    private static String document(QueueAttribute attribute, String value) {
        return switch (attribute) {
            case POLICY -> CanonicalPolicy.of(value);
            case REDRIVE_ALLOW_POLICY -> QueueDocuments.redriveAllowPolicyCanonical(value);
            case REDRIVE_POLICY -> RedrivePolicy.parse(value).match(RedrivePolicy::text, error -> value);
            case RETRY_POLICY -> RetryPolicies.parse(value).orThrow().text();
            default -> value;
        };
    }

    /** A queue has one type of encryption: choosing one turns off the other. */
    private static Validated<SortedMap<String, String>> oneEncryption(
            SortedMap<String, String> checked, boolean creating) {
        String key = checked.getOrDefault(KMS_MASTER_KEY_ID.awsName(), "");
        String managed = checked.getOrDefault(SQS_MANAGED_SSE_ENABLED.awsName(), "");
        if (!key.isEmpty() && managed.equals("true")) {
            return Validated.bad(QueueErrors.attributeName("You can use one type of server-side encryption (SSE) at one"
                    + " time. You can either enable KMS SSE or SQS SSE."));
        }
        if (!key.isEmpty()) {
            checked.put(SQS_MANAGED_SSE_ENABLED.awsName(), "false");
        } else if (managed.equals("true") && !creating) {
            checked.put(KMS_MASTER_KEY_ID.awsName(), "");
        }
        return Validated.good(checked);
    }

    /** Adds the cause to AWS's "Invalid value", which names none. */
    static ApiError explained(ApiError error, Map<String, String> given) {
        return Stream.of(QueueAttribute.values())
                .filter(attribute -> error.equals(QueueErrors.attributeValue(attribute.awsName())))
                .findFirst()
                .flatMap(attribute -> attribute == QueueAttribute.POLICY
                        ? PolicySyntax.problem(JsonObjects.parseValue(attribute.in(given)), false)
                        : Optional.of(attribute.expectation())
                                .filter(text -> !text.isEmpty())
                                .map(text -> "it must be " + text))
                .map(cause -> new ApiError(error.shape(), error.text() + " Reason: " + cause + "."))
                .orElse(error);
    }
}
