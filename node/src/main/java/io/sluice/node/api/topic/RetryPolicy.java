package io.sluice.node.api.topic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * The four phases of retries: at once, at the minimum delay, backing off, and at the maximum delay. Delays are in
 * seconds.
 */
public record RetryPolicy(int minDelay, int maxDelay, int retries, int atOnce, int atMin, int atMax, String function) {
    static final RetryPolicy HTTP = new RetryPolicy(20, 20, 3, 0, 0, 0, "linear");

    /** AWS's policy for email, SMS and push: 50 retries in over six hours. */
    public static final RetryPolicy PROVIDERS = new RetryPolicy(10, 600, 50, 0, 2, 38, "exponential");

    private static final String ATTRIBUTE = "DeliveryPolicy";
    private static final int RETRIES_MAX = 100;
    private static final int SECONDS_MAX = 3600;

    /** Reads and checks the member of a delivery policy that has this name. */
    public static RetryPolicy parse(JsonNode given, String name) {
        String path = ATTRIBUTE + ": " + name;
        PolicyObjects.of(
                given,
                ATTRIBUTE,
                "minDelayTarget",
                "maxDelayTarget",
                "numRetries",
                "numNoDelayRetries",
                "numMinDelayRetries",
                "numMaxDelayRetries",
                "backoffFunction");
        ToIntFunction<String> phase =
                member -> given.hasNonNull(member) ? PolicyObjects.integer(given, path, member, 0, RETRIES_MAX) : 0;
        int retries = PolicyObjects.integer(given, path, "numRetries", 0, RETRIES_MAX);
        int min = PolicyObjects.integer(given, path, "minDelayTarget", 1, SECONDS_MAX);
        String function = given.path("backoffFunction").asText("linear");
        TopicErrors.require(
                function.matches("linear|arithmetic|geometric|exponential"),
                ATTRIBUTE + ": Invalid JSON member value [" + name + ".backoffFunction]: the value [" + function
                        + "] is not a valid backoff function");
        RetryPolicy policy = new RetryPolicy(
                min,
                PolicyObjects.integer(given, path, "maxDelayTarget", min, SECONDS_MAX),
                retries,
                phase.applyAsInt("numNoDelayRetries"),
                phase.applyAsInt("numMinDelayRetries"),
                phase.applyAsInt("numMaxDelayRetries"),
                function);
        TopicErrors.require(
                policy.atOnce + policy.atMin + policy.atMax <= retries,
                path + ": the retries of the phases cannot be more than numRetries");
        TopicErrors.require(
                IntStream.rangeClosed(1, retries).mapToLong(policy::pauseMillis).sum() <= SECONDS_MAX * 1000L,
                path + ": Total policy retry time cannot be greater than 3600 seconds");
        return policy;
    }

    /** The pause before a retry, which is counted from 1. */
    public long pauseMillis(int retry) {
        int step = retry - atOnce - atMin - 1;
        int lastStep = retries - atOnce - atMin - atMax - 1;
        if (retry <= atOnce) {
            return 0;
        }
        if (step > lastStep || step <= 0) {
            return 1000L * (step > lastStep ? maxDelay : minDelay);
        }
        double share = (double) step / lastStep;
        double span = maxDelay - minDelay;
        double seconds = switch (function) {
            case "arithmetic" -> minDelay + span * share * (step + 1) / (lastStep + 1);
            case "geometric" -> minDelay + span * share * share;
            case "exponential" -> minDelay - 1 + Math.pow(span + 1, share);
            default -> minDelay + span * share;
        };
        return Math.round(1000 * seconds);
    }

    ObjectNode json() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("minDelayTarget", minDelay)
                .put("maxDelayTarget", maxDelay)
                .put("numRetries", retries)
                .put("numMaxDelayRetries", atMax)
                .put("numNoDelayRetries", atOnce)
                .put("numMinDelayRetries", atMin)
                .put("backoffFunction", function);
    }
}
