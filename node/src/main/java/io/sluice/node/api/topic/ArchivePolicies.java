package io.sluice.node.api.topic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.message.Notifications;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.model.topic.WrittenPolicies;
import java.time.DateTimeException;
import java.time.OffsetDateTime;

/** Converts ArchivePolicy and ReplayPolicy between SNS's JSON and the numbers that the rules read. */
public final class ArchivePolicies {
    private static final String PERIOD = "MessageRetentionPeriod";
    private static final String START = "StartingPoint";
    private static final String END = "EndingPoint";
    private static final int DAYS_MAX = 365;

    private ArchivePolicies() {}

    static String storedArchive(String value) {
        JsonNode policy = object(value, TopicSettings.ARCHIVE, PERIOD);
        String days = policy.path(PERIOD).asText();
        TopicErrors.require(
                policy.isEmpty() || (days.matches("[1-9][0-9]{0,2}") && Integer.parseInt(days) <= DAYS_MAX),
                "ArchivePolicy: " + PERIOD + " must be between 1 and " + DAYS_MAX + " days");
        return policy.isEmpty() ? "" : days + policy;
    }

    static String shownArchive(TopicSettings settings) {
        String stored = settings.attribute(TopicSettings.ARCHIVE);
        return WrittenPolicies.text(stored)
                .orElseGet(() -> JsonNodeFactory.instance
                        .objectNode()
                        .put(PERIOD, stored)
                        .toString());
    }

    public static String storedReplay(String value) {
        JsonNode policy = object(value, SubscriptionVersion.REPLAY_POLICY, "PointType", START, END);
        if (policy.isEmpty()) {
            return "";
        }
        TopicErrors.require(
                policy.path("PointType").asText().equals("Timestamp"), "ReplayPolicy: PointType must be Timestamp");
        long from = millis(policy, START);
        long until = policy.has(END) ? millis(policy, END) : Long.MAX_VALUE;
        TopicErrors.require(from <= until, "ReplayPolicy: " + END + " is before " + START);
        return from + " " + until + policy;
    }

    public static String shownReplay(SubscriptionVersion subscription) {
        ObjectNode policy = JsonNodeFactory.instance
                .objectNode()
                .put("PointType", "Timestamp")
                .put(START, Notifications.timestamp(subscription.replayFromMillis()));
        if (subscription.replayUntilMillis() != Long.MAX_VALUE) {
            policy.put(END, Notifications.timestamp(subscription.replayUntilMillis()));
        }
        return WrittenPolicies.text(subscription.attribute(SubscriptionVersion.REPLAY_POLICY))
                .orElseGet(policy::toString);
    }

    private static long millis(JsonNode policy, String name) {
        try {
            return OffsetDateTime.parse(policy.path(name).asText()).toInstant().toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw TopicErrors.invalid("ReplayPolicy: " + name + " must be a time such as 2027-01-31T09:30:00Z");
        }
    }

    private static JsonNode object(String value, String attribute, String... members) {
        return PolicyObjects.of(JsonObjects.parseValue(value.isEmpty() ? "{}" : value), attribute, members);
    }
}
