package io.sluice.client;

import java.time.Duration;
import java.time.Instant;

/** The settings of a stream; its status is ACTIVE or UPDATING. */
public record StreamInfo(String name, String arn, String status, int shards, Duration retention, Instant created) {}
