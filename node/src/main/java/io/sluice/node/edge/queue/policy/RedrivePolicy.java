package io.sluice.node.edge.queue.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.Validated;
import io.sluice.node.edge.queue.routing.QueueArn;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.Limits;
import io.sluice.node.model.QueueAttribute;
import java.util.Iterator;

/**
 * The validated document of the attribute RedrivePolicy.
 *
 * @param targetArn ARN of the dead-letter queue
 * @param receivesMax number of receives after which the next one moves the message to the dead-letter queue, 1 to 1000
 * @param text the normalized document, in which the count is always a number, even if it was sent as a string
 */
public record RedrivePolicy(String targetArn, int receivesMax, String text) {
    private static final int BYTES_MAX = 2048;
    private static final String TARGET = "deadLetterTargetArn";
    private static final String COUNT = "maxReceiveCount";

    /** Parses and validates a document. Does not check that the dead-letter queue exists. */
    public static Validated<RedrivePolicy> parse(String value) {
        JsonNode policy = QueueDocuments.parse(value, BYTES_MAX);
        if (policy == null) {
            return bad(value, "Redrive policy is not a valid JSON map.");
        }
        for (String name : new String[] {TARGET, COUNT}) {
            if (policy.path(name).isMissingNode() || policy.path(name).isNull()) {
                return bad(value, "Redrive policy does not contain mandatory attribute: " + name + ".");
            }
        }
        for (Iterator<String> names = policy.fieldNames(); names.hasNext(); ) {
            String name = names.next();
            if (!name.equals(TARGET) && !name.equals(COUNT)) {
                return bad(value, "Only following attributes are supported: [" + TARGET + ", " + COUNT + "].");
            }
        }
        JsonNode count = policy.path(COUNT);
        if (!isCount(count)) {
            return bad(
                    value,
                    "Invalid value for maxReceiveCount: " + count.asText()
                            + ", valid values are from 1 to 1000 both inclusive.");
        }
        String arn = policy.path(TARGET).asText();
        if (!policy.path(TARGET).isTextual() || QueueArn.parse(arn).isEmpty()) {
            return bad(value, "Invalid value for deadLetterTargetArn.");
        }
        int receivesMax = Integer.parseInt(count.asText());
        ObjectNode canonical =
                JsonNodeFactory.instance.objectNode().put(TARGET, arn).put(COUNT, receivesMax);
        return Validated.good(new RedrivePolicy(arn, receivesMax, canonical.toString()));
    }

    /**
     * Normalizes a stored document for display, because the first release stored counts as strings if they were sent
     * so.
     */
    public static String shown(String stored) {
        return stored.isEmpty() ? stored : parse(stored).match(RedrivePolicy::text, error -> stored);
    }

    /** The document with the count as a string, as the first release may have stored it. */
    public String textWithTextCount() {
        return JsonNodeFactory.instance
                .objectNode()
                .put(TARGET, targetArn)
                .put(COUNT, Integer.toString(receivesMax))
                .toString();
    }

    private static boolean isCount(JsonNode count) {
        boolean written = count.isIntegralNumber() || count.isTextual();
        String text = count.asText();
        return written
                && text.matches("[0-9]{1,9}")
                && Integer.parseInt(text) >= 1
                && Integer.parseInt(text) <= Limits.RECEIVES_MAX;
    }

    private static Validated<RedrivePolicy> bad(String value, String reason) {
        return Validated.bad(error(value, reason));
    }

    public static ApiError error(String value, String reason) {
        return QueueErrors.value(value, QueueAttribute.REDRIVE_POLICY.awsName(), reason);
    }
}
