package io.sluice.client;

/** A subscription in a listing. */
public record SubscriptionInfo(String arn, String topicArn, String protocol, String endpoint) {}
