package io.sluice.node.edge.queue.policy;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.queue.RetryPolicy;

/** Reads the attribute RetryPolicy as users write it. */
public final class RetryPolicies {
    private static final int CHARS_MAX = 256;
    private static final String MIN = "minSeconds";
    private static final String MAX = "maxSeconds";

    private RetryPolicies() {}

    public static Validated<RetryPolicy> parse(String value) {
        JsonNode policy = JsonObjects.parseValue(value.length() <= CHARS_MAX ? value : "");
        if (!policy.isObject() || policy.size() != 2 || !policy.has(MIN) || !policy.has(MAX)) {
            return bad("It must be a JSON object with exactly two members, such as " + new RetryPolicy(5, 900).text());
        }
        return seconds(policy, MIN, 1)
                .then(min -> seconds(policy, MAX, min).then(max -> Validated.good(new RetryPolicy(min, max))));
    }

    /** Templates often write numbers as strings. */
    private static Validated<Integer> seconds(JsonNode policy, String name, int least) {
        String text = policy.path(name).asText();
        int seconds = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
        return seconds >= least && seconds <= RetryPolicy.SECONDS_MAX
                ? Validated.good(seconds)
                : bad(name + " must be a whole number from " + least + " to " + RetryPolicy.SECONDS_MAX);
    }

    private static <T> Validated<T> bad(String reason) {
        return Validated.bad(new ApiError(
                ErrorShape.INVALID_ATTRIBUTE_VALUE,
                "Invalid value for the parameter " + QueueAttribute.RETRY_POLICY.awsName() + ". Reason: " + reason
                        + "."));
    }
}
