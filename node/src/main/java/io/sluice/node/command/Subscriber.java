package io.sluice.node.command;

/** Who subscribes what to a topic. */
public record Subscriber(String owner, String principal, String protocol, String endpoint) {}
