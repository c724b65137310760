package io.sluice.node.state.sendkey;

import io.sluice.node.model.Bytes;

/**
 * An idempotency key and the reply to its send.
 *
 * @param untilMillis log time at which the key expires
 * @param content SHA-256 of the request
 * @param sequence sequence of the message; 0 if it was scheduled
 * @param scheduleId id of the schedule; empty if the message was sent at once
 * @param dueMillis due time in the reply for a schedule
 */
public record SendKeyRow(long untilMillis, Bytes content, long sequence, String scheduleId, long dueMillis) {}
