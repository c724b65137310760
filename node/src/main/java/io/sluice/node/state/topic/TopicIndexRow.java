package io.sluice.node.state.topic;

/**
 * What a text stands for in an index of a topic.
 *
 * @param number id of a subscription, or number of a message
 */
public record TopicIndexRow(long number) {}
