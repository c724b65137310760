package io.sluice.node.command;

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
}
