package io.sluice.node.state.queue;

import io.sluice.node.model.Bytes;
import java.util.OptionalLong;

/**
 * The message that a schedule sends.
 *
 * @param deduplicationId empty if the sender gave none
 * @param ttlMillis lifetime of each message from its send; absent if the queue's retention applies
 */
public record ScheduledMessageRow(Bytes payload, String deduplicationId, OptionalLong ttlMillis) {}
