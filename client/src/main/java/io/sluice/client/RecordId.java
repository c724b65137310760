package io.sluice.client;

/** Where a record is stored. */
public record RecordId(String shardId, String sequenceNumber) {}
