package io.sluice.node.model.topic;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A subscription as it applies to a range of a topic's messages.
 *
 * @param id unique within the topic, and never 0
 * @param subscriber who subscribed what
 * @param attributes those that differ from their defaults
 * @param from number of the first message that it applies to
 * @param until number of the first message that it no longer applies to; the greatest long while it is current
 */
public record SubscriptionVersion(
        long id, Subscriber subscriber, SortedMap<String, String> attributes, long from, long until) {
    public static final String FILTER_POLICY = "FilterPolicy";
    public static final String FILTER_SCOPE = "FilterPolicyScope";
    public static final String RAW = "RawMessageDelivery";

    /** Stored as two log times with a blank between; the second is the largest long if live messages follow. */
    public static final String REPLAY_POLICY = WrittenPolicies.REPLAY;

    /** Set by the rules while the subscription is unconfirmed: the log time at which it expires. */
    public static final String EXPIRY = "ExpiryMillis";

    /** Set by the rules: when the token that confirmed the subscription was issued. */
    public static final String TOKEN = "TokenMillis";

    /** Set by the rules, to false, if a link may end the subscription. */
    public static final String AUTHENTICATED = "ConfirmationWasAuthenticated";

    /** Set by the rules if the replay has failed: why. */
    public static final String REPLAY_ERROR = "ReplayError";

    public SubscriptionVersion {
        attributes = new TreeMap<>(attributes);
    }

    /** The value of an attribute; empty if it has its default. */
    public String attribute(String name) {
        return attributes.getOrDefault(name, "");
    }

    public boolean appliesTo(long number) {
        return from <= number && number < until;
    }

    /** See {@link WrittenPolicies#TARGETS_BY_POLICY}. */
    public boolean needsPolicyAt(String targetArn) {
        return (" " + attribute(WrittenPolicies.TARGETS_BY_POLICY) + " ").contains(" " + targetArn + " ");
    }

    public boolean isConfirmed() {
        return !attributes.containsKey(EXPIRY);
    }

    /** Where its replay begins; only if it has a replay policy. */
    public long replayFromMillis() {
        return Long.parseLong(attribute(REPLAY_POLICY).replaceFirst(" .*", ""));
    }

    /** The time after which it wants no messages. */
    public long replayUntilMillis() {
        String policy = WrittenPolicies.withoutText(REPLAY_POLICY, attribute(REPLAY_POLICY));
        return policy.isEmpty() ? Long.MAX_VALUE : Long.parseLong(policy.substring(policy.indexOf(' ') + 1));
    }

    /** A copy with one attribute changed; an empty value removes it. */
    public SubscriptionVersion with(String name, String value) {
        SortedMap<String, String> changed = new TreeMap<>(attributes);
        changed.compute(name, (key, before) -> value.isEmpty() ? null : value);
        return new SubscriptionVersion(id, subscriber, changed, from, until);
    }

    public SubscriptionVersion applying(long first, long end) {
        return new SubscriptionVersion(id, subscriber, attributes, first, end);
    }
}
