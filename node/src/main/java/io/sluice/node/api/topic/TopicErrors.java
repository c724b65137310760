package io.sluice.node.api.topic;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Limits;
import java.util.Optional;
import java.util.function.Supplier;

/** Errors of topics in the words of SNS. */
public final class TopicErrors {
    private static final String INVALID = "Invalid parameter: ";

    private TopicErrors() {}

    public static ApiFailure invalid(String what) {
        return new ApiFailure(ErrorShape.INVALID_PARAMETER, INVALID + what);
    }

    public static void require(boolean condition, String what) {
        if (!condition) {
            throw invalid(what);
        }
    }

    /** Refuses a parameter if there is a problem. */
    public static void requireNone(Optional<String> problem, String parameter) {
        require(problem.isEmpty(), parameter + " Reason: " + problem.orElse(""));
    }

    /** Runs the check of an attribute that came in a map, and words its error accordingly. */
    public static String inAttributes(Supplier<String> check) {
        try {
            return check.get();
        } catch (ApiFailure failure) {
            throw invalid("Attributes Reason: " + failure.error().text().substring(INVALID.length()));
        }
    }

    public static ApiFailure missingTopic() {
        return new ApiFailure(ErrorShape.NOT_FOUND, "Topic does not exist");
    }

    public static ApiFailure missingSubscription() {
        return new ApiFailure(ErrorShape.NOT_FOUND, "Subscription does not exist");
    }

    public static ApiFailure tooManyTags() {
        return new ApiFailure(
                ErrorShape.TAG_LIMIT_EXCEEDED, "Could not complete request: tag quota of per resource exceeded");
    }

    /** The reply as the given type, or throws its rejection. */
    public static <R extends Reply> R expect(Class<R> type, Reply reply) {
        if (!(reply instanceof Reply.Rejected rejected)) {
            return type.cast(reply);
        }
        throw switch (rejected.code()) {
            case RESOURCE_MISSING -> missingTopic();
            case SUBSCRIPTION_MISSING -> missingSubscription();
            case ATTRIBUTES_DIFFER ->
                invalid("Attributes Reason: " + rejected.detail() + " already exists with different attributes");
            case TAGS_DIFFER -> invalid("Tags Reason: Topic already exists with different tags");
            case ATTRIBUTE_INVALID ->
                invalid("Modifying FifoThroughputScope from MessageGroup to Topic is not supported");
            case DEDUPLICATION_REQUIRED ->
                invalid("The topic should either have ContentBasedDeduplication enabled or"
                        + " MessageDeduplicationId provided explicitly");
            case MESSAGE_TOO_LONG -> invalid("Message too long");
            case KEY_REUSED ->
                new ApiFailure(
                        ErrorShape.IDEMPOTENT_PARAMETER_MISMATCH,
                        "Nothing was published: the topic remembers the idempotency key " + rejected.detail()
                                + " with another content.");
            case BYTES_QUOTA_REACHED -> new ApiFailure(ErrorShape.OVER_LIMIT, rejected.detail());
            case LIMIT_REACHED, RESOURCES_QUOTA_REACHED ->
                new ApiFailure(ErrorShape.TOPIC_LIMIT_EXCEEDED, rejected.detail());
            case TOO_MANY_TAGS -> tooManyTags();
            case TOO_MANY ->
                new ApiFailure(ErrorShape.TOPIC_LIMIT_EXCEEDED, "The cluster has no room for more topics.");
            case TOO_MANY_SUBSCRIPTIONS ->
                new ApiFailure(
                        ErrorShape.SUBSCRIPTION_LIMIT_EXCEEDED,
                        "A topic can have at most " + Limits.SUBSCRIPTIONS_MAX + " subscriptions.");
            case TOO_MANY_FILTERS ->
                new ApiFailure(
                        ErrorShape.FILTER_POLICY_LIMIT_EXCEEDED,
                        "Could not complete request: filter policy quota exceeded");
            case BACKLOG_FULL ->
                new ApiFailure(
                        ErrorShape.REQUEST_THROTTLED,
                        "Request is throttled: too many messages of the topic wait for delivery"
                                + (rejected.detail().isEmpty() ? "." : ", because " + rejected.detail() + "."));
            case ARCHIVE_MISSING -> invalid("ReplayPolicy: the topic has no ArchivePolicy");
            case RESOURCE_BUSY ->
                invalid("ArchivePolicy Reason: a replay still reads the archive; wait for it, or clear its"
                        + " ReplayPolicy");
            case TOO_MANY_REPLAYS ->
                new ApiFailure(
                        ErrorShape.REPLAY_LIMIT_EXCEEDED,
                        "A topic runs at most " + Limits.REPLAYS_MAX + " replays at a time.");
            case ALREADY_CONFIRMED -> new ApiFailure(ErrorShape.ACCESS_DENIED, "Subscription already confirmed");
            case ENTRY_CHANGED, POLICY_CHANGED ->
                new ApiFailure(ErrorShape.SERVICE_UNAVAILABLE, "Other calls keep changing this; try again.");
            case NOT_READY -> new ApiFailure(ErrorShape.SERVICE_UNAVAILABLE, "No tablet is ready to take a topic yet.");
            default -> new IllegalStateException("not a rejection of topics: " + rejected);
        };
    }

    public static boolean is(Reply reply, RejectionCode code) {
        return reply instanceof Reply.Rejected rejected && rejected.code() == code;
    }
}
